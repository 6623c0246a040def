/**
 * The formats of log files and snapshots, without I/O: framing, checksums, and the znode stream used both in snapshot files and on the
 * wire.
 *
 * <p>Source: DISK-2 and DISK-5, ZAB-9. Uses {@code io.matriarch.wire} only.
 */
@NullMarked
package io.matriarch.wire.disk;

import org.jspecify.annotations.NullMarked;

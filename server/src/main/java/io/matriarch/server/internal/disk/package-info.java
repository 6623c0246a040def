/**
 * The storage thread, which owns the disk, and the background work on the data directories: purge, scrub and disk checks.
 *
 * <p>May use: wire, core, storage, server.config, server.metrics.
 */
@NullMarked
package io.matriarch.server.internal.disk;

import org.jspecify.annotations.NullMarked;

/**
 * {@code matriarch backup}: copies a running ensemble's tree and transactions into a directory, and lists and verifies such directories.
 *
 * <p>Sources: ZAB-8, ZAB-15, ZAB-20; DISK-2, DISK-5. May use: cli.archive, cli.ensemble.discovery and observer, storage, core and wire.
 */
@NullMarked
package io.matriarch.backup.agent;

import org.jspecify.annotations.NullMarked;

/**
 * The {@code log}, {@code snapshot} and {@code purge} commands. The first two print and verify a server's data files without changing them.
 * Start at {@link io.matriarch.cli.disk.LogCommand}.
 *
 * <p>Source: DISK-2, DISK-5, DISK-7, DISK-9; SURFACE-10.2. May use: wire, core.tree, storage, server, backup.archive, picocli, Jackson.
 */
@NullMarked
package io.matriarch.cli.disk;

import org.jspecify.annotations.NullMarked;

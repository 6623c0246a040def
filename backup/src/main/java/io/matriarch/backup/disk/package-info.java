/**
 * The work of the {@code log}, {@code snapshot} and {@code purge} commands. {@link io.matriarch.backup.disk.LogInspection} and {@link
 * io.matriarch.backup.disk.SnapshotInspection} verify a server's data files without changing them.
 *
 * <p>Source: DISK-2, DISK-5, DISK-7, DISK-9; SURFACE-10.2. May use: wire, core.port, core.tree, storage, server, backup.archive, admin.report.
 */
@NullMarked
package io.matriarch.backup.disk;

import org.jspecify.annotations.NullMarked;

/**
 * A server's persistent state: the transaction log, snapshots and epoch files in ZooKeeper's formats, and their crash recovery. Start at
 * {@link io.matriarch.storage.StorageLane}, which runs on a {@link io.matriarch.storage.FileSystem}. {@link
 * io.matriarch.storage.StoredFile} and the scan classes serve read-only tools.
 *
 * <p>The package uses no clocks, threads or locks, and supports one caller at a time. All I/O goes through the file system interface, so
 * that the simulator can inject a crash at any operation.
 *
 * <p>Source: docs/internals/protocol/disk.md (DISK-R1 to DISK-R17), ZAB-7, ZAB-8, ZAB-14 and ZAB-16, SURFACE-2. May use: wire, {@code core.port} for
 * the effects that it performs, and {@code core.quorum} for the configuration that one effect carries.
 */
@NullMarked
package io.matriarch.storage;

import org.jspecify.annotations.NullMarked;

/**
 * A server's persistent state: the transaction log, snapshots and epoch files in ZooKeeper's formats, and their crash recovery. Start at
 * {@link io.matriarch.storage.StorageLane}, which runs on a {@link io.matriarch.storage.FileSystem}. {@link
 * io.matriarch.storage.StoredFile} and the scan classes serve read-only tools.
 *
 * <p>The package uses no clocks, threads or locks, and supports one caller at a time. All I/O goes through the file system interface, so
 * that the simulator can inject a crash at any operation.
 *
 * <p>Matriarch adds these files to ZooKeeper's in {@code version-2}. {@code contiguous} has the zxid from which the log has no gaps;
 * without it, followers that lag far behind receive a snapshot. {@code durable} records how far the log was fsynced. {@code ensembleId}
 * names the data's ensemble. {@code admissions} has the directory's identity and the voters that have joined. {@code standalone} marks
 * data that was written without other members. {@code keeperMembers} lists the servers that support Keeper's operations. {@code pending}
 * and {@code incoming.*} are a change in progress, which the next start completes or deletes.
 *
 * <p>Source: docs/internals/protocol/disk.md (DISK-R1 to DISK-R17), ZAB-7, ZAB-8, ZAB-14 and ZAB-16, SURFACE-2. May use: wire, {@code
 * core.port} for the effects that it performs, and {@code core.quorum} for the configuration that one effect carries.
 */
@NullMarked
package io.matriarch.storage;

import org.jspecify.annotations.NullMarked;

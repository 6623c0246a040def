/**
 * Copies a subtree between a running ensemble and a file, for the shell's {@code export} and {@code import} commands. Start at {@link
 * io.matriarch.backup.transfer.SubtreeExport} or {@link io.matriarch.backup.transfer.SubtreeImport}.
 *
 * <p>May use: wire, core.isolation, backup.subtree, admin.batch, admin.connection, admin.report, admin.znode, the ZooKeeper client.
 */
@NullMarked
package io.matriarch.backup.transfer;

import org.jspecify.annotations.NullMarked;

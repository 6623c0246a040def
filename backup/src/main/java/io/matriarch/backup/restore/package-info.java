/**
 * The {@code restore} command, which restores a past state: one subtree through client requests, or the whole database through the leader's
 * admin port or into a new data directory. Start at {@link io.matriarch.cli.restore.RestoreCommand}.
 *
 * <p>Source: CLIENT-6, CLIENT-9, DISK-1, DISK-5, ZAB-20. May use: wire, core, storage, the other cli packages, ZooKeeper's client, picocli,
 * Jackson.
 */
@NullMarked
package io.matriarch.backup.restore;

import org.jspecify.annotations.NullMarked;

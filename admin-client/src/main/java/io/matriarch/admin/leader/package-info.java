/**
 * Shows and controls the elections and scheduled jobs of services, for the command line and the console. Start at {@code ElectionState}
 * and {@code LeaderControl}. May use: ZooKeeper's client, and the znode formats of the candidate library.
 */
@NullMarked
package io.matriarch.admin.leader;

import org.jspecify.annotations.NullMarked;

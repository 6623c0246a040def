/**
 * The client that the shell and the console share for ClickHouse Keeper's batch operations (docs/protocol/keeper.md).
 *
 * <p>May use: {@code wire}, the ZooKeeper client.
 */
@NullMarked
package io.matriarch.admin.batch;

import org.jspecify.annotations.NullMarked;

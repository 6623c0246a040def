/**
 * Reads and deletes many znodes at once, with ClickHouse Keeper's batch operations or with pipelined requests.
 *
 * <p>Source: docs/internals/protocol/keeper.md.
 */
@NullMarked
package io.matriarch.admin.batch;

import org.jspecify.annotations.NullMarked;

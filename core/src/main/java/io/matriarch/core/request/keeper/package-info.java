/**
 * ClickHouse Keeper's extensions: feature flags, reads, checks and responses. Their transactions are prepared by
 * {@code write.KeeperChanges}, because the pending tree is private to that package.
 *
 * <p>Source: KEEPER-2 to KEEPER-7. May use the siblings {@code flow} and {@code read}.
 */
@NullMarked
package io.matriarch.core.request.keeper;

import org.jspecify.annotations.NullMarked;

/**
 * Zab: discovery, synchronization and broadcast. This package contains the settings. {@code log} contains the replicated history, {@code
 * leader} and {@code learner} the two sides of the protocol, and {@code role} the code that they share.
 *
 * <p>Specification: ZAB-5 to ZAB-14, rules ZAB-R1 to ZAB-R28. May depend on: wire, {@code core.port}, {@code core.quorum}, {@code
 * core.tree}, {@code core.database}, {@code core.session}, {@code core.table}, {@code core.request}.
 */
package io.matriarch.core.zab;

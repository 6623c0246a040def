/**
 * Client request processing. On every server, {@link io.matriarch.core.request.ClientService} receives frames, answers reads from the tree
 * and forwards writes to an {@link io.matriarch.core.request.Upstream}. On the leader, {@link io.matriarch.core.request.TxnPreparation}
 * turns each write into one transaction.
 *
 * <p>Source: docs/protocol/client.md, ZAB-12 and ZAB-13. May use: wire, {@code core.port}, {@code core.quorum}, {@code core.tree}, {@code
 * core.database}, {@code core.watch}, {@code core.session}, {@code core.table}.
 */
@NullMarked
package io.matriarch.core.request;

import org.jspecify.annotations.NullMarked;

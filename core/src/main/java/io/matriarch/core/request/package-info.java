/**
 * The settings, ACL schemes and status values of client request processing, and its channel to the leader. The server's public API
 * exposes many of these types, so they keep their names. The processing is in the subpackages, each of which may use only those before
 * it:
 *
 * <ol>
 *   <li>{@code acl}: identities and permissions
 *   <li>{@code flow}: flow control for requests and output
 *   <li>{@code read}: reads
 *   <li>{@code keeper}: ClickHouse Keeper's extensions
 *   <li>{@code write}: the preparation of transactions on the leader
 *   <li>{@code connection}: connections and their sessions
 *   <li>{@code service}: the path of a request through all of these; start with {@code ClientService}
 * </ol>
 *
 * <p>Source: docs/internals/protocol/client.md. This package and its subpackages may use: wire, {@code core.port}, {@code core.quorum},
 * {@code core.tree}, {@code core.database}, {@code core.watch}, {@code core.session}, {@code core.table}.
 */
@NullMarked
package io.matriarch.core.request;

import org.jspecify.annotations.NullMarked;

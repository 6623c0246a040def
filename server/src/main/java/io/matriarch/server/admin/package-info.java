/**
 * The admin port: ZooKeeper's AdminServer commands under {@code /commands}, and health probes (SURFACE-4). The {@code *Reports} classes
 * build the fields of the responses.
 *
 * <p>Commands access the server only through {@link AskedServer}. May use: core, server.client, server.config, server.history, server.http,
 * server.metrics, server.internal.inspection, server.internal.log, server.tls.
 */
@NullMarked
package io.matriarch.server.admin;

import org.jspecify.annotations.NullMarked;

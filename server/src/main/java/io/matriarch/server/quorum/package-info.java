/**
 * The quorum port: the connections between a leader and its learners, framed as packets and snapshot pieces.
 *
 * <p>Source: ZAB-2, ZAB-3 and ZAB-9. May use: wire, core.port, server.link, server.config, Netty.
 */
@NullMarked
package io.matriarch.server.quorum;

import org.jspecify.annotations.NullMarked;

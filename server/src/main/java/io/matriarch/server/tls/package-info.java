/**
 * TLS for all ports: key stores, plaintext detection, handshakes and certificate verification. {@link PeerTls} handles other servers, and
 * {@link ClientTls} handles clients.
 *
 * <p>Source: ELECTION-1.9, ZAB-2.2, CLIENT-18, SURFACE-9. May use: wire, core.quorum, server.config, server.link, server.metrics,
 * server.internal.log, Netty.
 */
@NullMarked
package io.matriarch.server.tls;

import org.jspecify.annotations.NullMarked;

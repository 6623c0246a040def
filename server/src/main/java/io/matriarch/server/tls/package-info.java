/**
 * TLS for all ports: plaintext detection, handshakes and certificate verification. {@link io.matriarch.server.tls.PeerTls} handles other
 * servers, and {@link io.matriarch.server.tls.ClientTls} handles clients.
 *
 * <p>Source: ELECTION-1.9, ZAB-2.2, CLIENT-18, SURFACE-9. May use: server.config, server.link, server.metrics, server.internal.certificate,
 * Netty, the JDK's TLS.
 */
@NullMarked
package io.matriarch.server.tls;

import org.jspecify.annotations.NullMarked;

/**
 * SASL authentication with passwords (DIGEST-MD5) or Kerberos. Between servers, the connecting side authenticates before any frame or
 * packet is exchanged; start reading at {@link PeerSasl}. For clients, see {@link ClientProofs}.
 *
 * <p>Source: ELECTION-1.10, ZAB-2.3. May use: wire, core, server.auth, server.config, server.link, Netty.
 */
@NullMarked
package io.matriarch.server.sasl;

import org.jspecify.annotations.NullMarked;

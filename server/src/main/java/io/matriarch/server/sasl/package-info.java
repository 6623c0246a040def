/**
 * SASL authentication with passwords or Kerberos. Between servers, the connecting side authenticates before any frame or packet is
 * exchanged; start reading at {@link io.matriarch.server.sasl.PeerSasl}. For clients, see {@link io.matriarch.server.sasl.ClientProofs}.
 *
 * <p>Source: ELECTION-1.10, ZAB-2.3. May use: wire, server.config, server.link, server.internal.sasl, Netty.
 */
@NullMarked
package io.matriarch.server.sasl;

import org.jspecify.annotations.NullMarked;

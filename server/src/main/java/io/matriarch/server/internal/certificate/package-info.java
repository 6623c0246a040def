/**
 * Loads keys and certificates, checks host names and revocation, and explains failed TLS handshakes.
 *
 * <p>Source: SURFACE-9. May use: wire, core.quorum, server.config, Netty, the JDK's TLS.
 */
@NullMarked
package io.matriarch.server.internal.certificate;

import org.jspecify.annotations.NullMarked;

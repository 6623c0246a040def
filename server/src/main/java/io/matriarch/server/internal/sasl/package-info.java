/**
 * The SASL mechanisms, DIGEST-MD5 and Kerberos, and the exchanges that run them on a connection.
 *
 * <p>Source: ELECTION-1.10, ZAB-2.3. May use: wire, server.config, server.link, Netty, the JDK's SASL.
 */
@NullMarked
package io.matriarch.server.internal.sasl;

import org.jspecify.annotations.NullMarked;

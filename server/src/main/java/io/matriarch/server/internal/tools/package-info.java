/**
 * Adapters that let the command-line tools reuse the server's code. The server does not use them.
 *
 * <p>May use: wire, server.config, server.tls, server.internal.certificate, Netty.
 */
@NullMarked
package io.matriarch.server.internal.tools;

import org.jspecify.annotations.NullMarked;

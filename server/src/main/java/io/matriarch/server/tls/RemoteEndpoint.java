package io.matriarch.server.tls;

import java.security.cert.X509Certificate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The remote end of a new connection and the requirements for its certificate.
 *
 * @param name a description for log messages, such as "a server at 10.0.0.1"
 * @param isUnnamed whether only its IP address is known, so that verification may need a reverse DNS lookup
 * @param clearTextRemedy the fix to suggest if it uses plaintext
 * @param objection returns null to accept a certificate, or a one-line reason to reject it; must not block
 */
record RemoteEndpoint(
        String name,
        boolean isUnnamed,
        String clearTextRemedy,
        Function<X509Certificate, @Nullable String> objection) {}

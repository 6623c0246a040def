package io.matriarch.server.tls;

import io.matriarch.server.config.QuorumTls;
import io.netty.handler.ssl.NotSslRecordException;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Turns a failed TLS handshake into a one-line message with a suggested fix. */
final class HandshakeFailure {
    private static final int MAX_CAUSES = 10;

    private HandshakeFailure() {}

    /** Returns whether either side closed the connection before the handshake completed. */
    static boolean isHangUp(@Nullable Throwable failure) {
        Throwable cause = failure;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            if (isHangUpItself(cause)) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }

    private static boolean isHangUpItself(Throwable cause) {
        return cause instanceof ClosedChannelException
                || cause instanceof SocketException
                // Netty's message when it writes a response to a closed socket.
                || String.valueOf(cause.getMessage()).contains("writing TLS control frames")
                // The JDK's message for an alert that the connecting side sent before it had keys.
                || String.valueOf(cause.getMessage()).contains("Insufficient buffer remaining for AEAD");
    }

    static String explain(@Nullable Throwable failure, RemoteEndpoint other, QuorumTls config) {
        String prefix = "no TLS with " + other.name() + ": ";
        String certificate = "its certificate";
        Throwable cause = failure;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            if (cause instanceof SubjectReportingTrustManager.RejectedCertificateException refusal) {
                certificate += " " + refusal.subject();
            }
            // Check expiry first: the JDK wraps it in the same exception that it uses for an untrusted certificate.
            if (cause instanceof CertificateExpiredException || cause instanceof CertificateNotYetValidException) {
                return prefix + certificate + " is expired or not yet valid (" + cause.getMessage()
                        + "); issue a new certificate, or correct the clock";
            }
            cause = cause.getCause();
        }
        cause = failure;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            if (cause instanceof CertPathBuilderException || cause instanceof CertPathValidatorException) {
                return prefix + certificate + " is not signed by a CA in the trust store "
                        + config.trustStore().location()
                        + "; give it a certificate from such a CA or, if all certificates of its CA may use this port, add its issuer to the trust store";
            }
            String reason = reasonOf(cause, other, config);
            if (reason != null) {
                return prefix + reason;
            }
            cause = cause.getCause();
        }
        return prefix + (failure == null ? "unknown" : failure.getMessage());
    }

    private static @Nullable String reasonOf(Throwable cause, RemoteEndpoint other, QuorumTls config) {
        String text = String.valueOf(cause.getMessage());
        if (cause instanceof NotSslRecordException) {
            return "it uses plaintext; " + other.clearTextRemedy();
        }
        if (text.contains("Empty client certificate chain")) {
            return "it presented no certificate signed by a CA in the trust store "
                    + config.trustStore().location()
                    + "; configure one with " + config.use().key("keyStore.location")
                    + " or, if all certificates of its CA may use this port, add its issuer to the trust store";
        }
        if (isHangUpItself(cause)) {
            return "it closed the connection during the handshake; check its log, and that it accepts TLS"
                    + " (portUnification)";
        }
        if (cause instanceof SSLException && text.toLowerCase(Locale.ROOT).contains("fatal alert")) {
            return "it rejected the handshake (" + text + "), probably because of this server's certificate in "
                    + config.keyStore().location() + "; check its log";
        }
        return null;
    }
}

package io.matriarch.candidate.internal.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a client's TLS settings keep it from using a client port. Callers stop waiting after a finding, so a server that is only
 * slow, full or stopping must not cause one.
 */
public final class TlsDiagnosis {
    /** The start of every finding. */
    public static final String PREFIX = "TLS mismatch: ";

    /** The timeout for the connections of a diagnosis. The first TLS handshake of a process takes seconds on a busy CPU. */
    public static final int TIMEOUT_MILLIS = 5000;

    private static final String REFUSED = "the server refuses TLS with this client";
    private static final int ALERT_RECORD = 21;
    private static final int HANDSHAKE_RECORD = 22;

    /** Every server responds to this word. A TLS port reacts only to the fifth byte, which completes a record header. */
    private static final String REQUEST = "srvr\n";

    /** The JDK and ZooKeeper's trust manager have no exception type for a wrong host name. */
    private static final Pattern WRONG_NAME = Pattern.compile("subject alternative|No name matching|Certificate for <");

    private final Connector connector;
    private final ZKClientConfig settings;

    /** Opens a plaintext connection to the port, with a read timeout. */
    public interface Connector {
        Socket connect() throws IOException;
    }

    public TlsDiagnosis(Connector connector, ZKClientConfig settings) {
        this.connector = connector;
        this.settings = settings;
    }

    /**
     * Returns the mismatch for a client that expects {@code host} in the server's certificate; null if none was found.
     *
     * @throws IOException if the port refuses a connection or the settings are invalid
     */
    public @Nullable String mismatch(String host) throws IOException {
        try {
            String problem = TlsHandshake.isWanted(settings) ? withTls(host) : withoutTls();
            return problem == null ? null : PREFIX + problem;
        } catch (SocketTimeoutException e) {
            return null;
        }
    }

    /** Like {@link #mismatch}, for a session of ZooKeeper's client. */
    public @Nullable String sessionMismatch(String host) throws IOException {
        // Compat: the client looks up the name of an IP address for SASL, and then expects that name in the
        // certificate. From 3.10, it does so only on request.
        boolean usesLookup = TlsHandshake.isWanted(settings)
                && settings.isSaslClientEnabled()
                && settings.getBoolean(
                        "zookeeper.sasl.client.allowReverseDnsLookup",
                        !ClientFeature.SASL_WITHOUT_LOOKUP.isAvailable());
        String expected = usesLookup ? new InetSocketAddress(host, 0).getHostName() : host;
        String problem = mismatch(expected);
        if (problem == null
                || expected.equals(host)
                || !WRONG_NAME.matcher(problem).find()) {
            return problem;
        }
        return problem + ". ZooKeeper's client expects that name because " + host
                + " resolves to it; with zookeeper.sasl.client=false, it expects the address";
    }

    private @Nullable String withoutTls() throws IOException {
        return !respondsInPlaintext() && respondsToHello() && !respondsInPlaintext()
                ? "the port requires TLS, but this client uses plaintext; if it is the client port, set"
                        + " zookeeper.client.secure=true and the stores"
                : null;
    }

    private @Nullable String withTls(String host) throws IOException {
        TlsHandshake.check(settings);
        IOException failure = requestOverTls(host);
        if (failure == null) {
            return null;
        }
        String explicit = explain(failure, host, settings);
        if (explicit != null) {
            return explicit;
        } else if (respondsToHello()) {
            // The alert can be lost with the connection. The second attempt rules out a server that was full.
            return requestOverTls(host) == null ? null : refusal(settings);
        }
        return respondsInPlaintext() && requestOverTls(host) != null
                ? "the port does not use TLS, but this client does; use the secureClientPort, or remove zookeeper.client.secure"
                : null;
    }

    /** Describes a failure in which one side has explicitly rejected the other, with the fix. Returns null for any other failure. */
    public static @Nullable String explain(IOException failure, String host, ZKClientConfig settings) {
        String detail = String.valueOf(
                causes(failure).reduce(failure, (outer, inner) -> inner).getMessage());
        if (causes(failure).anyMatch(CertificateException.class::isInstance)) {
            return "the server's certificate is not accepted by this client: " + rejection(failure, detail, host);
        } else if (detail.matches(".*fatal alert: (\\w*certificate\\w*|unknown_ca|decrypt_error).*")) {
            return refusal(settings);
        } else if (detail.matches(".*fatal alert: (protocol_version|handshake_failure|insufficient_security).*")) {
            return REFUSED + " (" + detail + "); check the TLS versions, the cipher suites and the client certificate";
        }
        return null;
    }

    private static String rejection(IOException failure, String detail, String host) {
        if (WRONG_NAME.matcher(detail).find()) {
            return "it does not name the host " + host + " (" + detail + "); use a name that it has, or reissue it";
        }
        boolean isOutdated = causes(failure)
                .anyMatch(cause -> cause instanceof CertificateExpiredException
                        || cause instanceof CertificateNotYetValidException);
        return isOutdated
                ? "it is not valid now (" + detail + "); renew it, or correct the clock"
                : "it is not trusted (" + detail + "); zookeeper.ssl.trustStore.location must contain the servers' CA";
    }

    private static String refusal(ZKClientConfig settings) {
        String store = ClientConfigView.of(settings).getProperty("zookeeper.ssl.keyStore.location", "");
        return store.isEmpty()
                ? REFUSED + ": it requires a client certificate; set zookeeper.ssl.keyStore.location"
                : REFUSED + ": it does not trust the certificate in " + store
                        + "; use an unexpired certificate from a CA in the server's trust store";
    }

    private static Stream<Throwable> causes(Throwable failure) {
        Stream.Builder<Throwable> causes = Stream.builder();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            causes.add(cause);
        }
        return causes.build();
    }

    /** Returns null if the server responds. With TLS 1.3, it rejects the client's certificate only after the handshake. */
    private @Nullable IOException requestOverTls(String host) throws IOException {
        try (Socket plain = connector.connect()) {
            try {
                Socket socket = TlsHandshake.over(plain, host, settings);
                socket.getOutputStream().write(REQUEST.getBytes(StandardCharsets.US_ASCII));
                return socket.getInputStream().read() < 0 ? new SocketException("the connection was closed") : null;
            } catch (SocketTimeoutException e) {
                throw e;
            } catch (IOException e) {
                return e;
            }
        }
    }

    private boolean respondsInPlaintext() throws IOException {
        return firstResponseByte(StandardCharsets.US_ASCII.encode(REQUEST)) > HANDSHAKE_RECORD;
    }

    private boolean respondsToHello() throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[0], null);
            SSLEngine engine = context.createSSLEngine();
            engine.setUseClientMode(true);
            ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            engine.wrap(ByteBuffer.allocate(0), hello);
            int type = firstResponseByte(hello.flip());
            return type == HANDSHAKE_RECORD || type == ALERT_RECORD;
        } catch (GeneralSecurityException e) {
            throw new IOException("this JVM does not support TLS: " + e.getMessage(), e);
        }
    }

    /** Returns -1 if the server closes the connection. */
    private int firstResponseByte(ByteBuffer request) throws IOException {
        byte[] bytes = new byte[request.remaining()];
        request.get(bytes);
        try (Socket socket = connector.connect()) {
            try {
                socket.getOutputStream().write(bytes);
                return socket.getInputStream().read();
            } catch (SocketException reset) {
                return -1;
            }
        }
    }
}

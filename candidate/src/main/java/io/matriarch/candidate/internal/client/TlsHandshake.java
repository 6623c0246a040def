package io.matriarch.candidate.internal.client;

import io.matriarch.candidate.internal.FipsMode;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.jspecify.annotations.Nullable;

/** Starts TLS with the settings of ZooKeeper's client, and explains why a handshake failed. */
public final class TlsHandshake {
    private static final String REFUSED =
            "the server refuses TLS with this client, often because it lacks a trusted certificate: ";

    private TlsHandshake() {}

    /** The first TLS handshake of a process takes seconds on a busy CPU. */
    private static final int HANDSHAKE_MILLIS = 5000;

    /** The time to wait after the handshake for the server to reject the client's certificate. */
    private static final int REFUSAL_MILLIS = 3000;

    /** Returns whether the settings enable TLS. */
    public static boolean isWanted(ZKClientConfig settings) {
        return settings.getBoolean(ZKClientConfig.SECURE_CLIENT);
    }

    /** Starts TLS on a connected socket. */
    public static SSLSocket over(Socket connected, String host, ZKClientConfig settings) throws IOException {
        try {
            SSLSocket socket = (SSLSocket) ClientKeyStores.context(settings)
                    .getSocketFactory()
                    .createSocket(connected, host, connected.getPort(), true);
            try (ClientX509Util names = new ClientX509Util()) {
                String protocols = settings.getProperty(names.getSslEnabledProtocolsProperty());
                if (protocols != null) {
                    enable(socket, protocols);
                }
                // Otherwise the trust manager of ZooKeeper's client verifies the host name.
                boolean needsHostnameCheck = FipsMode.isEnabled(names, settings)
                        || settings.getProperty(names.getSslTruststoreLocationProperty(), "")
                                .isEmpty();
                if (needsHostnameCheck
                        && settings.getBoolean(names.getSslHostnameVerificationEnabledProperty(), true)) {
                    SSLParameters parameters = socket.getSSLParameters();
                    parameters.setEndpointIdentificationAlgorithm("HTTPS");
                    socket.setSSLParameters(parameters);
                }
            }
            socket.startHandshake();
            return socket;
        } catch (SSLException | EOFException e) {
            connected.close();
            throw new IOException(why(e), e);
        } catch (IOException e) {
            connected.close();
            throw e;
        }
    }

    private static void enable(SSLSocket socket, String protocols) throws IOException {
        try {
            socket.setEnabledProtocols(protocols.split(","));
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid TLS settings: " + e.getMessage(), e);
        }
    }

    /** Tries a TLS handshake, and returns why it failed or null if it succeeded. */
    public static @Nullable String whyNot(Socket connected, String host, ZKClientConfig settings) {
        return whyNot(connected, host, settings, HANDSHAKE_MILLIS);
    }

    /** As {@link #whyNot(Socket, String, ZKClientConfig)}, with a timeout. */
    public static @Nullable String whyNot(Socket connected, String host, ZKClientConfig settings, int timeoutMillis) {
        try {
            connected.setSoTimeout(timeoutMillis);
            try (SSLSocket socket = over(connected, host, settings)) {
                return refusal(socket);
            }
        } catch (SocketTimeoutException e) {
            return "no response to the TLS handshake within " + timeoutMillis + " ms";
        } catch (SSLException e) {
            return why(e);
        } catch (SocketException e) {
            return REFUSED + "it closed the connection during the handshake, as a port without TLS also does ("
                    + e.getMessage() + ")";
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    /** Reads once, because a server rejects the client's certificate only after the handshake. A timeout means that it was accepted. */
    private static @Nullable String refusal(SSLSocket socket) throws IOException {
        socket.setSoTimeout(REFUSAL_MILLIS);
        try {
            return socket.getInputStream().read() < 0 ? REFUSED + "it closed the connection after the handshake" : null;
        } catch (SocketTimeoutException e) {
            return null;
        } catch (SocketException e) {
            return REFUSED + e.getMessage(); // the server's alert was lost with the connection
        }
    }

    /** Checks that the key store and trust store can be loaded, without connecting. */
    public static void check(ZKClientConfig settings) throws IOException {
        ClientKeyStores.context(settings);
    }

    /** Describes a TLS failure. */
    public static String why(IOException failure) {
        String message = String.valueOf(root(failure).getMessage());
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return "the server's certificate is not accepted by this client: " + message;
            }
        }
        if (message.contains("fatal alert")) {
            return REFUSED + message;
        }
        return "the port does not use TLS, or no compatible version: " + message;
    }

    private static Throwable root(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }
}

package io.matriarch.server;

import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/** Sends single requests to a local port. A response is empty if the server rejects the connection. */
final class HttpsProbe {
    static final String SCRAPE = "GET /metrics HTTP/1.0\r\n\r\n";

    private HttpsProbe() {}

    static SSLSocket connect(int port, TestIdentity identity, TestIdentity trusted)
            throws GeneralSecurityException, IOException {
        SSLContext context = KeyStores.context(identity, trusted);
        return (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
    }

    static Certificate presentedOn(int port, TestIdentity identity, TestIdentity trusted)
            throws GeneralSecurityException, IOException {
        try (SSLSocket socket = connect(port, identity, trusted)) {
            socket.startHandshake();
            return socket.getSession().getPeerCertificates()[0];
        }
    }

    static String inPlaintext(int port, String request) throws IOException {
        return send(new Socket(InetAddress.getLoopbackAddress(), port), request);
    }

    static String send(Socket connected, String request) throws IOException {
        try (connected) {
            connected.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(connected.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (SSLException | SocketException rejected) {
            return "";
        }
    }
}

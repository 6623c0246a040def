package io.matriarch.bench.soak.endurance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.X509Exception;

/** Opens TLS connections with one version of a client's certificate. Resumes its TLS sessions where it can. */
final class TlsClient {
    static final String TLS_1_2 = "TLSv1.2";
    static final String TLS_1_3 = "TLSv1.3";

    private static final int TIMEOUT_MILLIS = 30_000;

    private final SSLContext context;
    private final String protocol;

    /** @param credentials a directory with client.pem and ca.pem */
    TlsClient(Path credentials, String protocol) throws IOException {
        this.protocol = protocol;
        ZKClientConfig settings = settings(credentials);
        settings.setProperty("zookeeper.ssl.protocol", protocol);
        try (ClientX509Util stores = new ClientX509Util()) {
            context = stores.createSSLContext(settings);
        } catch (X509Exception e) {
            throw new IOException("cannot load the credentials in " + credentials, e);
        }
    }

    /** Returns the settings for ZooKeeper's client. */
    static ZKClientConfig settings(Path credentials) {
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        settings.setProperty("zookeeper.client.secure", "true");
        settings.setProperty("zookeeper.sasl.client", "false");
        settings.setProperty(
                "zookeeper.ssl.keyStore.location",
                credentials.resolve("client.pem").toString());
        settings.setProperty(
                "zookeeper.ssl.trustStore.location",
                credentials.resolve("ca.pem").toString());
        return settings;
    }

    /** Connects from the address {@code source}, and completes the handshake. */
    SSLSocket connect(InetAddress source, InetSocketAddress server) throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.bind(new InetSocketAddress(source, 0));
            socket.connect(server, TIMEOUT_MILLIS);
            SSLSocket tls = (SSLSocket)
                    context.getSocketFactory().createSocket(socket, server.getHostString(), server.getPort(), true);
            tls.setEnabledProtocols(new String[] {protocol});
            tls.startHandshake();
            return tls;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Returns the body of an HTTP or HTTPS page. */
    String get(URI page) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) page.toURL().openConnection(Proxy.NO_PROXY);
        if (connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(context.getSocketFactory());
        }
        connection.setRequestProperty("Connection", "close");
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }
}

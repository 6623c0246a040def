package io.matriarch.admin.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import javax.net.ssl.SSLSocketFactory;

/**
 * Connects an HttpsURLConnection to one address of its host. The JDK starts TLS on the plain socket that this factory returns, and
 * verifies the certificate against the name in the URL.
 */
final class SelectedAddressSockets extends SSLSocketFactory {
    private final SSLSocketFactory tls;
    private final InetAddress selected;

    SelectedAddressSockets(SSLSocketFactory tls, InetAddress selected) {
        this.tls = tls;
        this.selected = selected;
    }

    @Override
    public Socket createSocket() {
        return new Socket() {
            @Override
            public void connect(SocketAddress endpoint, int timeoutMillis) throws IOException {
                super.connect(new InetSocketAddress(selected, ((InetSocketAddress) endpoint).getPort()), timeoutMillis);
            }
        };
    }

    @Override
    public Socket createSocket(Socket connected, String host, int port, boolean closes) throws IOException {
        return tls.createSocket(connected, host, port, closes);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return tls.createSocket(new Socket(selected, port), host, port, true);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return tls.createSocket(new Socket(selected, port, local, localPort), host, port, true);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return createSocket(host.getHostName(), port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return createSocket(host.getHostName(), port, local, localPort);
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return tls.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return tls.getSupportedCipherSuites();
    }
}

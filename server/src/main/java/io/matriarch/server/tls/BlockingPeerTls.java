package io.matriarch.server.tls;

import io.matriarch.server.config.QuorumTls;
import io.matriarch.wire.election.HostPort;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.JdkSslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** The outgoing side of {@code PeerTls} on a blocking socket, for tools that connect to a quorum port. It applies the same checks. */
public final class BlockingPeerTls {
    private final TlsContext context;
    private final QuorumTls config;

    /**
     * Loads the key store and the trust store.
     *
     * @throws TlsException if they cannot be used
     */
    public BlockingPeerTls(QuorumTls config) {
        this.context = new TlsContext(config);
        this.config = config;
    }

    /**
     * Runs the handshake on a socket that is connected to {@code address}, within the socket's read timeout for each step. With TLS 1.3, a
     * server that rejects this side's certificate fails the first read instead. The caller closes {@code connected} after a failure.
     *
     * @throws IOException if the handshake fails or the server's certificate is rejected; the message gives the cause and the fix
     */
    public SSLSocket start(Socket connected, HostPort address) throws IOException {
        InetSocketAddress remote = new InetSocketAddress(connected.getInetAddress(), connected.getPort());
        RemoteEndpoint server = new RemoteEndpoint(
                address.toString(),
                PeerHostnameVerifier.isAddress(address.host()),
                "set sslQuorum=false",
                shown -> PeerHostnameVerifier.verifyOutgoing(config, shown, address, remote));
        JdkSslContext client = (JdkSslContext) context.client();
        SSLSocket socket = (SSLSocket)
                client.context().getSocketFactory().createSocket(connected, address.host(), address.port(), true);
        // Netty applies the configured protocols and cipher suites only to its engines.
        socket.setSSLParameters(client.newEngine(ByteBufAllocator.DEFAULT, address.host(), address.port())
                .getSSLParameters());
        try {
            socket.startHandshake();
        } catch (SocketTimeoutException e) {
            throw new SSLException("no response to the TLS handshake; check that the server has sslQuorum=true", e);
        } catch (IOException e) {
            throw new SSLException(HandshakeFailure.explain(e, server, config), e);
        }
        List<X509Certificate> chain = Stream.of(socket.getSession().getPeerCertificates())
                .map(X509Certificate.class::cast)
                .toList();
        String objection = objection(chain, server, remote);
        if (objection != null) {
            throw new SSLPeerUnverifiedException(objection);
        }
        return socket;
    }

    private @Nullable String objection(List<X509Certificate> chain, RemoteEndpoint server, InetSocketAddress remote) {
        String mismatch = server.objection().apply(chain.get(0));
        boolean usesDns = server.isUnnamed() && config.allowsReverseLookup();
        if (mismatch != null && !(usesDns && PeerHostnameVerifier.isNamedByDns(chain.get(0), remote))) {
            return mismatch;
        }
        RevocationCheck revocation = context.revocation();
        return revocation == null ? null : revocation.objection(chain);
    }
}

package io.matriarch.server.tls;

import io.matriarch.server.internal.log.LogText;
import io.matriarch.server.link.PeerCertificate;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;

/**
 * Tracks the open connections of one {@link TlsContext}, and closes those whose CA a reload has removed. A certificate that has only
 * expired since the handshake keeps its connection. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the listeners' futures
final class TrustedConnections {
    /** The other side of a connection. */
    enum Remote {
        /** It connected to this server, and the handshake verifies its certificate with this trust store. */
        CLIENT,
        /** This server connected to it. */
        SERVER,
        /** It connected to an HTTP port, which may accept a certificate that this trust store never trusted. */
        CALLER
    }

    private record Connection(
            Remote remote, TlsMaterial atStart, CompletableFuture<SSLSession> session, Consumer<String> report) {}

    private final Function<Remote, TlsMaterial> current;
    private final Map<Channel, Connection> open = new ConcurrentHashMap<>();

    TrustedConnections(Function<Remote, TlsMaterial> current) {
        this.current = current;
    }

    /**
     * Tracks a connection, and only then creates its handler, so that no reload can fall between the two.
     *
     * @param report receives the reason for closing, on the channel's event loop
     */
    SslHandler add(Channel channel, Remote remote, Consumer<String> report, Supplier<SslHandler> handler) {
        CompletableFuture<SSLSession> session = new CompletableFuture<>();
        open.put(channel, new Connection(remote, current.apply(remote), session, report));
        channel.closeFuture().addListener(closed -> open.remove(channel));
        SslHandler tls = handler.get();
        tls.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                session.complete(tls.engine().getSession());
            }
        });
        return tls;
    }

    /** Verifies certificates on the calling thread. A handshake that is in progress is checked when it ends. */
    void closeUntrusted() {
        open.forEach((channel, connection) -> {
            TlsMaterial now = current.apply(connection.remote);
            if (!now.trusted().containsAll(connection.atStart.trusted())) {
                connection.session.thenAccept(session -> closeIfUntrusted(channel, connection, session, now));
            }
        });
    }

    private static void closeIfUntrusted(Channel channel, Connection connection, SSLSession session, TlsMaterial now) {
        List<X509Certificate> chain = PeerCertificate.chainOf(channel);
        boolean isServer = connection.remote == Remote.SERVER;
        long atMillis = session.getCreationTime();
        if (chain.isEmpty()
                || now.trusts(chain, isServer, atMillis)
                || (connection.remote == Remote.CALLER && !connection.atStart.trusts(chain, false, atMillis))) {
            return;
        }
        String why = "the reloaded trust store does not trust its certificate "
                + LogText.escape(PeerCertificate.identity(chain.get(0)));
        channel.close().addListener(closed -> connection.report.accept(why));
    }
}

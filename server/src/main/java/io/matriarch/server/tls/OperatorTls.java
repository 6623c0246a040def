package io.matriarch.server.tls;

import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.link.Gate;
import io.matriarch.server.tls.TrustedConnections.Remote;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * TLS on the admin and metrics ports (SURFACE-9). Their clients are users and tools, not servers, so host names in their certificates are
 * not verified.
 */
public final class OperatorTls implements Gate {
    private final TlsContext context;
    private final Runnable inClearText;
    private final @Nullable CallerCertificates callers;
    private volatile @Nullable Combined combined;

    /** A context for one version of each store. A reload replaces it, so that no session of a removed CA can be resumed. */
    private record Combined(TlsMaterial own, @Nullable TlsMaterial clients, SslContext server) {}

    /**
     * Creates the gate.
     *
     * @param inClearText called for each plaintext connection, if plaintext is allowed
     */
    public OperatorTls(TlsContext context, Runnable inClearText) {
        this(context, inClearText, null);
    }

    /** Creates a gate that also requests the certificates of clients, unless {@code callers} is null. */
    public OperatorTls(TlsContext context, Runnable inClearText, @Nullable CallerCertificates callers) {
        this.callers = callers;
        this.context = context;
        this.inClearText = inClearText;
    }

    @Override
    public void accepted(Channel channel, Passage passage) {
        if (!context.config().isUnified()) {
            beginTls(channel);
            passage.ready();
            return;
        }
        channel.pipeline().addLast(new TlsDetector(context.config().detectionTimeoutMillis(), isTls -> {
            if (isTls) {
                beginTls(channel);
            } else {
                inClearText.run();
            }
            passage.ready();
        }));
    }

    /** Adds the TLS handler. Later handlers receive no data until the handshake completes. */
    private void beginTls(Channel channel) {
        Supplier<SslHandler> tls = () -> context.connections()
                .add(channel, Remote.CALLER, why -> {}, () -> server().newHandler(channel.alloc()));
        channel.pipeline()
                .addLast(
                        callers == null
                                ? tls.get()
                                : callers.connections().add(channel, Remote.CALLER, why -> {}, tls));
    }

    private SslContext server() {
        boolean isRequired = context.config().clientAuth() == QuorumTls.ClientAuth.NEED;
        TlsMaterial own = context.material();
        TlsMaterial clients = callers == null || (isRequired && !callers.admitsClients()) ? null : callers.material();
        Combined known = combined;
        if (known == null || !known.own().equals(own) || !Objects.equals(known.clients(), clients)) {
            known = new Combined(own, clients, newServer(own, clients, isRequired));
            combined = known;
        }
        return known.server();
    }

    private static SslContext newServer(TlsMaterial own, @Nullable TlsMaterial clients, boolean isRequired) {
        if (clients == null) {
            return own.serverTrusting(own.httpTrust(), TlsMaterial.clientAuthOf(own.config()));
        }
        OperatorTrustManager trust =
                new OperatorTrustManager(isRequired ? List.of(own, clients) : List.of(clients), isRequired);
        return own.serverTrusting(trust, isRequired ? ClientAuth.REQUIRE : ClientAuth.OPTIONAL);
    }

    @Override
    public void dialled(Channel channel, HostPort address, Passage passage) {
        throw new UnsupportedOperationException("HTTP ports do not make outgoing connections");
    }
}

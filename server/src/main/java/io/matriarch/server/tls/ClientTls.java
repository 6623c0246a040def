package io.matriarch.server.tls;

import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.RepeatedWarnings;
import io.matriarch.server.link.SilentSoFar;
import io.matriarch.server.metrics.HandshakeMeter;
import io.matriarch.wire.Id;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * TLS on the ports for clients (CLIENT-18), and who they are by their certificates (CLIENT-11.4). The steps of handshakes run
 * beside the event loop, and leave it a processor of its own where there is more than one: those who are connected notice
 * nothing of those who come. For the core thread only.
 */
public final class ClientTls {
    private static final String SCHEME = "x509";
    private static final String SUPER = "super";
    private static final String UNIFIED_REMEDY =
            "set zookeeper.client.secure=true on the client before you disable client.portUnification";

    private final QuorumTls config;
    private final @Nullable String superUser;
    private final RepeatedWarnings warnings;
    private final Handshakes handshakes;
    /** What waits is bounded by the number of connections. */
    private final ThreadPoolExecutor steps;

    /**
     * With the keys of {@code context}.
     *
     * @param settings who may do everything, and how many may begin at a time
     * @param handshakeTimeoutMillis how long a client may take
     */
    public ClientTls(
            TlsContext context,
            ClientTlsSettings settings,
            EventLoop loop,
            RepeatedWarnings warnings,
            HandshakeMeter meter,
            int handshakeTimeoutMillis) {
        this.config = context.config();
        this.superUser = settings.superUser();
        this.warnings = warnings;
        this.handshakes = new Handshakes(context, loop, warnings, handshakeTimeoutMillis, meter, settings.handshakes());
        int threads = Math.max(1, Runtime.getRuntime().availableProcessors() - 1);
        this.steps = new ThreadPoolExecutor(
                threads,
                threads,
                5,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory("matriarch-client-tls", true));
        steps.allowCoreThreadTimeOut(true);
    }

    /** Ends what runs beside the event loop. */
    public void close() {
        handshakes.close();
        steps.shutdownNow();
    }

    /**
     * A client connected; what it goes through is put behind the handlers that its channel has.
     *
     * @param isUnified whether it may speak clear text
     * @param passage told before the first byte of its protocol comes
     */
    public void accepted(Channel channel, boolean isUnified, Gate.Passage passage) {
        channel.pipeline().addLast(new SilentSoFar());
        OtherSide client = new OtherSide(
                "a client at " + Handshakes.hostOf(channel),
                true,
                isUnified ? UNIFIED_REMEDY : "set zookeeper.client.secure=true on the client, or connect it to"
                        + " clientPort",
                shown -> objection(shown, channel));
        handshakes.accept(channel, isUnified, steps, client, passage);
    }

    /** Compat: by its address alone, since clients have no names here. */
    private @Nullable String objection(X509Certificate shown, Channel channel) {
        String address = Handshakes.hostOf(channel);
        CertificateNames names = CertificateNames.of(shown);
        return !config.verifiesClients() || names.include(address)
                ? null
                : "certificate of the client at " + address + " is for " + names + ", not for that address; issue a"
                        + " certificate that includes the address, set ssl.allowReverseDnsLookup=true if the"
                        + " address resolves to that name, or set ssl.clientHostnameVerification=false";
    }

    /** Whether the client speaks TLS. */
    public static boolean isSpokenOn(Channel channel) {
        return channel.pipeline().get(SslHandler.class) != null;
    }

    /** Who the client that begins to speak is by the certificate that it showed; empty if it showed none. */
    public List<Id> identities(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            if (config.isUnified()) {
                warnings.warn("a client at " + Handshakes.hostOf(channel) + " uses plaintext; " + UNIFIED_REMEDY);
            }
            return List.of();
        }
        try {
            X509Certificate shown = (X509Certificate) tls.engine().getSession().getPeerCertificates()[0];
            // Compat: the name in the form of RFC 2253.
            String subject = shown.getSubjectX500Principal().getName();
            Id id = new Id(SCHEME, subject);
            return subject.equals(superUser) ? List.of(new Id(SUPER, subject), id) : List.of(id);
        } catch (SSLPeerUnverifiedException e) {
            return List.of();
        }
    }
}

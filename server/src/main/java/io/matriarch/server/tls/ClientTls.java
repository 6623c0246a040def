package io.matriarch.server.tls;

import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.PeerCertificate;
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
import org.jspecify.annotations.Nullable;

/**
 * TLS on the client ports (CLIENT-18) and client identities from certificates (CLIENT-11.4). Handshakes run in a thread pool that leaves
 * one CPU for the event loop if there is more than one, so new connections do not slow down existing ones. Call its methods only on the
 * core thread.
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
    /** Runs handshake steps. Its queue is bounded by the number of connections. */
    private final ThreadPoolExecutor steps;

    /**
     * Creates the TLS handling for client ports, with the keys of {@code context}.
     *
     * @param settings the superuser and the limit on concurrent handshakes
     * @param handshakeTimeoutMillis the timeout for a client's handshake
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

    /** Returns the number of concurrent handshakes whose input always fits into {@code directBytes} of direct memory. */
    public static int maxHandshakes(long directBytes) {
        return (int) Math.min(Integer.MAX_VALUE, Math.max(1, directBytes / HandshakeInputLimiter.ENOUGH_BYTES));
    }

    /** Stops the background threads. */
    public void close() {
        handshakes.close();
        steps.shutdownNow();
    }

    /**
     * Appends the TLS handlers to the pipeline of a new client connection.
     *
     * @param isUnified whether plaintext is also accepted
     * @param passage notified before the first byte of the client protocol is delivered
     */
    public void accepted(Channel channel, boolean isUnified, Gate.Passage passage) {
        channel.pipeline().addLast(new SilentSoFar());
        RemoteEndpoint client = new RemoteEndpoint(
                "a client at " + Handshakes.hostOf(channel),
                true,
                isUnified
                        ? UNIFIED_REMEDY
                        : "set zookeeper.client.secure=true on the client, or use clientPort if this server has one",
                shown -> objection(shown, channel));
        handshakes.accept(channel, isUnified, steps, client, passage);
    }

    /** Verifies the client's host name. Compat: only its IP address is compared, because clients have no configured names. */
    private @Nullable String objection(X509Certificate shown, Channel channel) {
        String address = Handshakes.hostOf(channel);
        CertificateNames names = CertificateNames.of(shown);
        return !config.verifiesClients() || names.include(address)
                ? null
                : "certificate of the client at " + address + " is for " + names + ", not for that address; issue a"
                        + " certificate that includes the address, set ssl.allowReverseDnsLookup=true if the"
                        + " address resolves to that name, or set ssl.clientHostnameVerification=false";
    }

    /** Returns whether the client uses TLS. */
    public static boolean isSpokenOn(Channel channel) {
        return channel.pipeline().get(SslHandler.class) != null;
    }

    /**
     * Returns the identities from the client's certificate, or an empty list if it presented none. Call it when the client starts its
     * session. With {@code keepsEmptySubject}, all certificates without a subject have the empty identity.
     */
    public List<Id> identities(Channel channel, boolean keepsEmptySubject) {
        if (!isSpokenOn(channel)) {
            if (config.isUnified()) {
                warnings.warn("a client at " + Handshakes.hostOf(channel) + " uses plaintext; " + UNIFIED_REMEDY);
            }
            return List.of();
        }
        X509Certificate shown = PeerCertificate.of(channel);
        return shown == null ? List.of() : identities(shown, superUser, keepsEmptySubject);
    }

    /** Returns the identities of a trusted certificate. */
    static List<Id> identities(X509Certificate shown, @Nullable String superUser, boolean keepsEmptySubject) {
        String subject =
                keepsEmptySubject ? shown.getSubjectX500Principal().getName() : PeerCertificate.identity(shown);
        Id id = new Id(SCHEME, subject);
        return subject.equals(superUser) ? List.of(new Id(SUPER, subject), id) : List.of(id);
    }
}

package io.matriarch.server.tls;

import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.RepeatedWarnings;
import io.matriarch.server.link.SilentSoFar;
import io.matriarch.server.metrics.HandshakeMeter;
import io.matriarch.server.tls.TrustedConnections.Remote;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Runs the TLS handshakes of new client and server connections. It detects TLS or plaintext and verifies the other side's certificate. DNS
 * lookups and revocation checks run on dedicated threads. Call its methods only on the core thread.
 */
final class Handshakes {
    private static final int THREADS = 4;
    /** The capacity of the task queue. Additional steps fail, which closes their connections. */
    private static final int WAITING = 256;

    private static final String HELD = "held";

    private final TlsContext context;
    private final QuorumTls config;
    private final EventLoop loop;
    private final RepeatedWarnings warnings;
    private final int timeoutMillis;
    private final @Nullable HandshakeMeter meter;
    /** The maximum number of concurrent incoming handshakes; less than 1 for no limit. */
    private final int limit;

    private final ThreadPoolExecutor threads;

    /**
     * Creates the handshake handling, with the keys of {@code context}.
     *
     * @param timeoutMillis the handshake timeout
     * @param meter counts the handshakes; null to disable counting
     * @param limit the maximum number of concurrent handshakes, as counted by {@code meter}; less than 1 for no limit
     */
    Handshakes(
            TlsContext context,
            EventLoop loop,
            RepeatedWarnings warnings,
            int timeoutMillis,
            @Nullable HandshakeMeter meter,
            int limit) {
        this.context = context;
        this.config = context.config();
        this.loop = loop;
        this.warnings = warnings;
        this.timeoutMillis = timeoutMillis;
        this.meter = meter;
        this.limit = limit;
        this.threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                5,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING),
                new DefaultThreadFactory("matriarch-tls", true));
        threads.allowCoreThreadTimeOut(true);
    }

    /** Stops the background threads. */
    void close() {
        threads.shutdownNow();
    }

    /** Returns the executor for steps that may block. */
    Executor threads() {
        return threads;
    }

    /**
     * Starts the handshake on an incoming connection.
     *
     * @param isUnified whether plaintext is also accepted
     * @param steps runs the expensive steps of the handshake
     */
    void accept(Channel channel, boolean isUnified, Executor steps, RemoteEndpoint other, Gate.Passage passage) {
        // Only clients need this. Server connections are few, and either run on the event loop or are long-lived.
        HandshakeExecutor ofClient =
                config.use() == QuorumTls.Use.CLIENTS ? new HandshakeExecutor(channel, steps) : null;
        Executor worthwhile = ofClient == null ? steps : ofClient;
        channel.pipeline()
                .addLast(new HandshakeInputLimiter(ofClient == null ? () -> {} : ofClient::inputEnded))
                .addLast(HELD, new DecryptedInputBuffer());
        Runnable shaking = () -> {
            if (meter != null && limit > 0 && meter.underWay() >= limit) {
                rejectOverLimit(channel, meter, passage);
            } else {
                Supplier<SslHandler> tls = () -> newHandler(context.server().newEngine(channel.alloc()), worthwhile);
                startHandshake(channel, Remote.CLIENT, tls, other, passage);
            }
        };
        if (!isUnified) {
            shaking.run();
            return;
        }
        channel.pipeline().addBefore(HELD, null, new TlsDetector(config.detectionTimeoutMillis(), isTls -> {
            if (isTls) {
                shaking.run();
            } else {
                // Plaintext clients are logged only when they start a session, so that health probes cause no warnings.
                if (config.use() == QuorumTls.Use.SERVERS) {
                    warnings.warn(
                            "accepted a plaintext connection from " + other.name() + "; " + other.clearTextRemedy());
                }
                pass(channel, passage);
            }
        }));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the result of closing a rejected connection does not matter
    private void rejectOverLimit(Channel channel, HandshakeMeter counted, Gate.Passage passage) {
        counted.refused();
        warnings.warn(limit + " client TLS handshakes are in progress, the maximum that"
                + " netty.server.outstandingHandshake.limit allows; additional connections are closed, and"
                + " the clients retry");
        passage.refused("too many TLS handshakes are in progress");
        channel.close();
    }

    /** Starts the handshake on an outgoing connection to {@code host}. */
    void begin(Channel channel, String host, int port, RemoteEndpoint other, Gate.Passage passage) {
        channel.pipeline().addLast(HELD, new DecryptedInputBuffer());
        Supplier<SslHandler> tls = () -> newHandler(context.client().newEngine(channel.alloc(), host, port), threads);
        startHandshake(channel, Remote.SERVER, tls, other, passage);
    }

    private static SslHandler newHandler(SSLEngine engine, Executor steps) {
        return new SslHandler(engine, steps) {
            @Override
            public void exceptionCaught(ChannelHandlerContext handlerContext, Throwable cause) throws Exception {
                // A step can fail after the connection has closed. No handler is left then, so Netty would log it.
                if (!handlerContext.isRemoved()) {
                    super.exceptionCaught(handlerContext, cause);
                }
            }
        };
    }

    private void startHandshake(
            Channel channel, Remote remote, Supplier<SslHandler> handler, RemoteEndpoint other, Gate.Passage passage) {
        Consumer<String> report = why -> warnings.warn("closed the connection with " + other.name() + ": " + why);
        SslHandler tls = context.connections().add(channel, remote, report, handler);
        if (meter != null) {
            meter.began();
        }
        tls.setHandshakeTimeoutMillis(timeoutMillis);
        // Outgoing data is already in large buffers. Encrypt them directly, because coalescing would copy them.
        tls.setWrapDataSize(0);
        tls.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                verify(channel, tls, other, passage);
            } else if (HandshakeFailure.isHangUp(done.cause()) && SilentSoFar.is(channel)) {
                refuse(channel, passage, "it closed the connection without sending data");
            } else {
                String why = HandshakeFailure.explain(
                        done.cause(), other, materialOf(tls.engine()).config());
                if (HandshakeFailure.isHangUp(done.cause())) {
                    // This also happens normally when either side closes a connection that it no longer needs.
                    warnings.warnIfRepeated(why);
                } else {
                    warnings.warn(why);
                }
                refuse(channel, passage, why);
            }
        });
        channel.pipeline().addBefore(HELD, null, tls);
    }

    /** Verifies the certificate, synchronously if possible, because a server that only requests a connection back closes immediately. */
    private void verify(Channel channel, SslHandler tls, RemoteEndpoint other, Gate.Passage passage) {
        if (!(channel.remoteAddress() instanceof InetSocketAddress remote)) {
            conclude(channel, passage, "its remote address is unknown");
            return;
        }
        List<X509Certificate> chain = new ArrayList<>();
        try {
            for (Certificate each : tls.engine().getSession().getPeerCertificates()) {
                chain.add((X509Certificate) each);
            }
        } catch (SSLPeerUnverifiedException e) {
            // This happens only if clientAuth makes the certificate optional.
            conclude(channel, passage, null);
            return;
        }
        X509Certificate shown = chain.get(0);
        SSLSession session = tls.engine().getSession();
        X509Certificate expired = CertificateExpiry.expiredDuring(session, chain, Instant.now());
        if (expired != null && config.use() == QuorumTls.Use.SERVERS) {
            session.invalidate();
            conclude(
                    channel,
                    passage,
                    "cannot resume the TLS session with " + other.name() + ": " + CertificateNames.describe(expired)
                            + " has expired; renew it");
            return;
        }
        String objection = other.objection().apply(shown);
        boolean asksDns = objection != null && other.isUnnamed() && config.allowsReverseLookup();
        RevocationCheck revocation = materialOf(tls.engine()).revocation();
        if (!asksDns && (revocation == null || objection != null)) {
            conclude(channel, passage, objection);
            return;
        }
        channel.config().setAutoRead(false);
        boolean isBegun = inBackground(() -> {
            String verdict = asksDns && PeerHostnameVerifier.isNamedByDns(shown, remote) ? null : objection;
            if (verdict == null && revocation != null) {
                String why = revocation.objection(chain);
                verdict = why == null ? null : "no TLS with " + other.name() + ": " + why;
            }
            concludeOnEventLoop(channel, passage, verdict);
        });
        if (!isBegun) {
            conclude(channel, passage, "too many concurrent TLS handshakes; " + other.name() + " must retry");
        }
    }

    private TlsMaterial materialOf(SSLEngine engine) {
        return engine.getUseClientMode() ? context.outgoingMaterial() : context.material();
    }

    private void concludeOnEventLoop(Channel channel, Gate.Passage passage, @Nullable String verdict) {
        try {
            loop.execute(() -> conclude(channel, passage, verdict));
        } catch (RejectedExecutionException e) {
            // The server has stopped and closed its connections.
            return;
        }
    }

    private void conclude(Channel channel, Gate.Passage passage, @Nullable String objection) {
        if (objection != null) {
            warnings.warn(objection);
            refuse(channel, passage, objection);
        } else if (!channel.pipeline().names().contains(HELD)) {
            ended(false);
            passage.refused("it closed the connection");
        } else {
            ended(true);
            channel.config().setAutoRead(true);
            pass(channel, passage);
        }
    }

    private void pass(Channel channel, Gate.Passage passage) {
        passage.ready();
        channel.pipeline().remove(HELD);
        if (channel.pipeline().get(HandshakeInputLimiter.class) != null) {
            // Remove it later: the TLS handler must first process the bytes that followed the handshake.
            loop.execute(() -> {
                if (channel.pipeline().get(HandshakeInputLimiter.class) != null) {
                    channel.pipeline().remove(HandshakeInputLimiter.class);
                }
            });
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the result of closing a rejected connection does not matter
    private void refuse(Channel channel, Gate.Passage passage, String why) {
        ended(false);
        passage.refused(why);
        channel.close();
    }

    private void ended(boolean isSuccess) {
        if (meter != null) {
            meter.ended(isSuccess);
        }
    }

    /** Submits {@code task}. Returns false if all threads are busy and the queue is full. */
    private boolean inBackground(Runnable task) {
        try {
            threads.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /** Returns the remote IP address without the port. */
    static String hostOf(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                ? remote.getAddress().getHostAddress()
                : "an unknown address";
    }
}

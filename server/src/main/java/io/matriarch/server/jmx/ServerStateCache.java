package io.matriarch.server.jmx;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.server.admin.AskedServer;
import io.matriarch.server.client.ServerFigures;
import io.matriarch.server.metrics.Readings;
import io.matriarch.wire.election.HostPort;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Samples a server's state for its JMX beans and caches it briefly, so that attributes read together share one sample. Thread-safe. */
final class ServerStateCache {
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int TIMEOUT_MILLIS = 1_000;

    private final AskedServer server;
    private ServerSample seen = ServerSample.NOTHING;
    private long seenNanos;

    /**
     * The state of a server at one instant.
     *
     * @param status null if the server did not respond in time or its core has not started
     */
    record ServerSample(
            @Nullable PeerStatus status,
            @Nullable ServerFigures figures,
            @Nullable HostPort clientAddress,
            @Nullable Readings readings) {
        static final ServerSample NOTHING = new ServerSample(null, null, null, null);

        /** Returns a metric by its name in {@code mntr}, or null if it is missing. */
        @Nullable
        Number amount(String name) {
            return readings == null ? null : readings.amount(name);
        }
    }

    ServerStateCache(AskedServer server) {
        this.server = server;
    }

    synchronized ServerSample now() {
        long nowNanos = System.nanoTime();
        if (seen.status == null || nowNanos - seenNanos > FRESH_NANOS) {
            CompletableFuture<Readings> readings = server.measured().readings();
            CompletableFuture<ServerSample> told = new CompletableFuture<>();
            server.ask(now -> told.complete(new ServerSample(now.status(), now.figures(), now.clientAddress(), null)));
            ServerSample core = told.completeOnTimeout(ServerSample.NOTHING, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
            seen = new ServerSample(core.status, core.figures, core.clientAddress, readings.join());
            seenNanos = nowNanos;
        }
        return seen;
    }
}

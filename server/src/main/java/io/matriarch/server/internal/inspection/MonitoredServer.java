package io.matriarch.server.internal.inspection;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.metrics.MeasuredServer;
import io.matriarch.server.metrics.StatusSnapshot;
import io.matriarch.wire.election.HostPort;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A running server as admin commands and JMX beans read it. Thread-safe. */
public interface MonitoredServer extends GuardedServer {
    /** Returns the configuration that the server was started with. */
    ServerConfig config();

    /** Returns the server's metrics. */
    MeasuredServer measured();

    /** Runs {@code reader} on the event loop and returns its result. The future never completes if the server has stopped. */
    <T> CompletableFuture<T> query(Function<View, T> reader);

    /** The server's current state. Valid only on the event loop. */
    interface View extends GuardedServer {
        /** Takes a snapshot of the server's status. */
        StatusSnapshot statusSnapshot();

        /** Returns a detailed view of the core. Must not be called before the core has started. */
        PeerInspection inspection();

        /** Lists the client connections. */
        List<ConnectionStatus> clientConnections();

        /** Returns the plaintext client address with its bound port, or null if there is none. */
        @Nullable
        HostPort clientAddress();

        /** Returns the configuration that the server was started with. */
        ServerConfig config();
    }
}

package io.matriarch.server.admin;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.StoredZnodes;
import io.matriarch.core.tree.DataTree;
import io.matriarch.server.client.ConnectionLine;
import io.matriarch.server.client.ConsoleTickets;
import io.matriarch.server.client.ServerFigures;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.history.SessionEvent;
import io.matriarch.server.internal.Internal;
import io.matriarch.server.internal.inspection.ConnectionStatus;
import io.matriarch.server.internal.inspection.MonitoredServer;
import io.matriarch.server.metrics.MeasuredServer;
import io.matriarch.server.metrics.StatusSnapshot;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HostPort;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The server as the admin port sees it. */
public interface AskedServer extends MonitoredServer {
    /** Runs {@code task} on the server's event loop, where it may call the methods of {@link Now}. May be called from any thread. */
    void ask(Asking task);

    /** Returns the server's metrics. May be called from any thread. */
    @Override
    MeasuredServer measured();

    /** Returns the configuration that the server was started with. */
    @Override
    ServerConfig config();

    /** Returns the text of the configuration file at startup, with passwords masked, or null if there was no file. */
    @Nullable
    String initialConfiguration();

    @Override
    default <T> CompletableFuture<T> query(Function<View, T> reader) {
        CompletableFuture<T> result = new CompletableFuture<>();
        ask(now -> {
            try {
                result.complete(reader.apply(now));
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    /** A task that queries the server. */
    @FunctionalInterface
    interface Asking {
        /** Runs the task. Called on the server's event loop. */
        void to(Now now);
    }

    /** The server's current state. Valid only on the event loop. */
    interface Now extends View {
        /** Returns the core's status, or null during startup. */
        @Nullable
        PeerStatus status();

        @Override
        @SuppressWarnings("deprecation") // adapts implementations that provide only the deprecated method
        default StatusSnapshot statusSnapshot() {
            return figures().toSnapshot(status());
        }

        /**
         * Returns the statistics that four-letter words report.
         *
         * @deprecated implement and call {@link #statusSnapshot}
         */
        @Deprecated
        default ServerFigures figures() {
            throw new UnsupportedOperationException("use statusSnapshot()");
        }

        /** Returns a detailed view of the core. Must not be called before the core has started. */
        @Override
        PeerInspection inspection();

        @Override
        @SuppressWarnings("deprecation") // adapts implementations that provide only the deprecated method
        default List<ConnectionStatus> clientConnections() {
            return connections().stream().map(ConnectionLine::toStatus).toList();
        }

        /**
         * Returns the client connections.
         *
         * @deprecated implement and call {@link #clientConnections}
         */
        @Deprecated
        default List<ConnectionLine> connections() {
            throw new UnsupportedOperationException("use clientConnections()");
        }

        /** Returns the observers that replicate from this server. */
        List<ObserverLine> observers();

        /** Resets the traffic counters of the observers. */
        void resetObservers();

        /** Returns the plaintext client address with its bound port, or null if there is none. */
        @Override
        @Nullable
        HostPort clientAddress();

        /** Returns the configuration that the server was started with. */
        @Override
        ServerConfig config();

        /** Returns one line that explains why the server is not serving. Meaningful only while it is not. */
        String obstacle();

        /**
         * Requests a snapshot that includes everything that clients can currently see.
         *
         * @return the snapshot's zxid once it is written; fails with a descriptive message if no snapshot can be taken
         */
        CompletableFuture<Zxid> snapshot();

        /**
         * Replaces the database with {@code tree}, and takes ownership of the tree.
         *
         * @return the first zxid at which the tree is served; fails with a descriptive message otherwise
         */
        CompletableFuture<Zxid> restore(DataTree tree);

        /** Like {@link #restore}, but accepts new sessions at once, although leases of the former sessions may still be valid. */
        @Internal
        default CompletableFuture<Zxid> restoreWithoutWait(DataTree tree) {
            return restore(tree);
        }

        /** Restores a backup that does not fit next to the current tree. {@code reserved} has the znodes that {@code rest} lacks. */
        @Internal
        default CompletableFuture<Zxid> restoreFromDisk(DataTree reserved, StoredZnodes rest, boolean waitsForLeases) {
            return CompletableFuture.failedFuture(new IllegalStateException("this server has no room for both trees"));
        }

        /** Transfers this server's leadership. The future completes with a line that starts with "done: " or "refused: ". */
        @Internal
        default CompletableFuture<String> transferLeadership(ServerId successor) {
            return CompletableFuture.completedFuture("refused: this server cannot transfer leadership\n");
        }

        /** Returns the bound TLS-only client port, or -1 if there is none. */
        @Internal
        default int secureClientPort() {
            return -1;
        }

        /** Opens a loopback port for sessions with {@code tickets}, and returns its number. */
        @Internal
        default CompletableFuture<Integer> openConsolePort(ConsoleTickets tickets) {
            return CompletableFuture.failedFuture(
                    new UnsupportedOperationException("this server has no port for the console"));
        }

        /** Runs a four-letter word without a connection. */
        @Internal
        default CompletableFuture<String> answerWord(String word) {
            return CompletableFuture.failedFuture(
                    new UnsupportedOperationException("this server has no four-letter words"));
        }

        /** Closes {@code percentage} percent of the client connections, but not their sessions, and returns their number. */
        @Internal
        default CompletableFuture<Integer> shedConnections(int percentage) {
            return CompletableFuture.failedFuture(
                    new UnsupportedOperationException("this server cannot shed connections"));
        }

        /** Returns the recent events of a session on this server. */
        @Internal
        default List<SessionEvent> sessionEvents(long sessionId) {
            return List.of();
        }

        /** Closes a session and deletes its ephemeral znodes, whichever server its client is connected to. */
        void endSession(long sessionId);

        long traceMask();

        void traceMask(long mask);
    }
}

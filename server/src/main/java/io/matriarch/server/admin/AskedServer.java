package io.matriarch.server.admin;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.StoredZnodes;
import io.matriarch.core.tree.DataTree;
import io.matriarch.server.client.ConsoleTickets;
import io.matriarch.server.history.SessionEvent;
import io.matriarch.server.internal.inspection.MonitoredServer;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The server as the admin port sees it. */
public interface AskedServer extends MonitoredServer {
    /** Runs {@code task} on the server's event loop, where it may call the methods of {@link Now}. May be called from any thread. */
    void ask(Asking task);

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

        /** Returns the observers that replicate from this server. */
        List<ObserverLine> observers();

        /** Resets the traffic counters of the observers. */
        void resetObservers();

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
        CompletableFuture<Zxid> restoreWithoutWait(DataTree tree);

        /** Restores a backup that does not fit next to the current tree. {@code reserved} has the znodes that {@code rest} lacks. */
        CompletableFuture<Zxid> restoreFromDisk(DataTree reserved, StoredZnodes rest, boolean waitsForLeases);

        /** Transfers this server's leadership. The future completes with a line that starts with "done: " or "refused: ". */
        CompletableFuture<String> transferLeadership(ServerId successor);

        /** Returns the bound TLS-only client port, or -1 if there is none. */
        int secureClientPort();

        /** Opens a loopback port for sessions with {@code tickets}, and returns its number. */
        CompletableFuture<Integer> openConsolePort(ConsoleTickets tickets);

        /** Runs a four-letter word without a connection. */
        CompletableFuture<String> answerWord(String word);

        /** Closes {@code percentage} percent of the client connections, but not their sessions, and returns their number. */
        CompletableFuture<Integer> shedConnections(int percentage);

        /** Returns the recent events of a session on this server. */
        List<SessionEvent> sessionEvents(long sessionId);

        /** Closes a session and deletes its ephemeral znodes, whichever server its client is connected to. */
        void endSession(long sessionId);

        long traceMask();

        void traceMask(long mask);
    }
}

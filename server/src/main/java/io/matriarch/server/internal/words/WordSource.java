package io.matriarch.server.internal.words;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.server.internal.inspection.GuardedServer;
import io.matriarch.server.metrics.MeasuredServer;
import io.matriarch.server.metrics.StatusSnapshot;
import io.matriarch.server.metrics.VisibleNames;
import io.matriarch.wire.ServerId;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The server state and the operations that four-letter words use. Event loop only. */
public interface WordSource extends GuardedServer {
    /** Runs {@code work} as one measured step of the event loop. {@code cause} names it in the log if it is slow. */
    default void step(String cause, Runnable work) {
        work.run();
    }

    /** Completes on the event loop when {@code ruok} may be answered. */
    default CompletableFuture<Void> whenStarted() {
        return CompletableFuture.completedFuture(null);
    }

    /** Takes a snapshot of the server's status. */
    StatusSnapshot statusSnapshot();

    /** Returns a detailed view of the core, or null before the core has started. */
    @Nullable
    PeerInspection inspection();

    /** Returns the newest election journal entries, one per line. The future may complete on any thread. */
    CompletableFuture<String> journal();

    /** Returns the response to {@code peer}, with the paths that {@code caller} may learn. The future may complete on any thread. */
    CompletableFuture<String> standing(int clients, WordCaller caller);

    /** Returns the names that monitoring data may show to {@code caller}. */
    default VisibleNames visibleNames(WordCaller caller) {
        return VisibleNames.allIf(caller.access().mayMonitor());
    }

    /** Transfers leadership to {@code server} and returns the result. The future completes on the event loop. */
    CompletableFuture<String> lead(ServerId server);

    /** Returns the server's metrics, both for reporting and for registering more. */
    MeasuredServer measured();
}

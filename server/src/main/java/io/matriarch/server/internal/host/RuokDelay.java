package io.matriarch.server.internal.host;

import io.matriarch.core.peer.IntegrityStatus;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.TraceEvent;
import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Delays the response to {@code ruok} while a member that has started without data is getting it. Event loop only.
 *
 * <p>Deviation: ZooKeeper responds as soon as its port is open, but it starts more slowly, and first resolves the members' names. Rollouts
 * that replace each disk and wait for {@code ruok} depend on that time for the transfer.
 */
final class RuokDelay {
    /** Liveness probes use the same word, so a long transfer must not look like a hanging process. */
    private static final int MAX_MILLIS = 10_000;

    /** Covers the first contact with the other servers. The first server of a new ensemble waits only this long. */
    private static final int IDLE_MILLIS = 1_000;

    private static final int POLL_MILLIS = 50;

    /** The progress of a server toward having data. */
    enum Progress {
        /** No source of data is known. */
        IDLE,
        FETCHING,
        DONE;

        static Progress of(PeerStatus status, boolean isResolvingMembers) {
            // The members may list an added server only after the rollout that waits for this response.
            IntegrityStatus integrity = status.integrity();
            if (status.isStandalone() || status.currentEpoch() > 0 || integrity.isAdded()) {
                return DONE;
            }
            boolean hasSource = status.leader() != null || integrity.isEmptyMember();
            return hasSource || isResolvingMembers ? FETCHING : IDLE;
        }
    }

    private final EventLoop loop;
    private final Consumer<TraceEvent> log;
    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private int totalMillis;
    private int idleMillis;

    RuokDelay(EventLoop loop, Consumer<TraceEvent> log) {
        this.loop = loop;
        this.log = log;
    }

    /** Completes on the event loop when {@code ruok} may be answered. */
    CompletableFuture<Void> whenOver() {
        return over;
    }

    /** Polls until the delay is over. Call it once, when the core has started. */
    @SuppressWarnings("FutureReturnValueIgnored") // the task ends with the event loop
    void poll(Supplier<Progress> progress) {
        Progress current = progress.get();
        idleMillis = current == Progress.IDLE ? idleMillis + POLL_MILLIS : 0;
        totalMillis += POLL_MILLIS;
        if (current == Progress.DONE || idleMillis > IDLE_MILLIS || totalMillis > MAX_MILLIS) {
            over.complete(null);
            return;
        }
        if (totalMillis == IDLE_MILLIS + POLL_MILLIS) {
            log.accept(new TraceEvent.Notice(
                    TraceEvent.Topic.STORAGE,
                    "this server started without data, and delays its response to ruok until it has a copy, for at most "
                            + MAX_MILLIS / 1000 + " s"));
        }
        loop.schedule(() -> poll(progress), POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
}

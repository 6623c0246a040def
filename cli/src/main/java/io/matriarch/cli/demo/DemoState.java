package io.matriarch.cli.demo;

import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.core.port.TraceEvent;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the state of the demo from the events that servers and candidates report on their own threads. One thread can wait for a condition
 * on this state. Events are printed on a separate thread, so that a slow terminal cannot slow down an election.
 */
final class DemoState implements AutoCloseable {
    private static final long NARRATION_BOUND_SECONDS = 10;

    /** The last reported state of one server. */
    static final class ServerView {
        /** When the server last started an election. */
        long lookingSinceNanos;

        /** The id of the leader that the server chose, or 0. */
        long leader;

        boolean isServing;

        /** The epoch in which this server is the established leader, or 0. */
        long ledEpoch;

        long establishedNanos;
    }

    /** The last reported state of one candidate. */
    static final class CandidateView {
        long sessionId;
        boolean isConnected;
        int timesConnected;
        int sessionsLost;

        /** The path of the candidate's znode. */
        @Nullable
        String path;

        /** The znode that the candidate watches while it waits. */
        @Nullable
        String predecessor;

        boolean isLeading;
        long leadingSinceNanos;
        int timesSteppedDown;
        boolean isClosed;
    }

    private final Narrator narrator;
    private final long startNanos = System.nanoTime();
    private final ExecutorService narration = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "narration");
        thread.setDaemon(true);
        return thread;
    });
    private final Map<Long, ServerView> servers = new TreeMap<>();
    private final Map<String, CandidateView> candidates = new TreeMap<>();

    private boolean isOver;

    DemoState(Narrator narrator) {
        this.narrator = narrator;
    }

    /** Records an event and queues it for printing. Events after the demo has finished or failed are ignored. */
    synchronized void report(DemoEvent event) {
        if (isOver) {
            return;
        }
        isOver = event instanceof DemoEvent.Finished || event instanceof DemoEvent.StepFailed;
        long nanos = System.nanoTime() - startNanos;
        if (event instanceof DemoEvent.ServerTold e) {
            note(server(e.sid()), e.event());
        } else if (event instanceof DemoEvent.CandidateTold e) {
            note(candidate(e.name()), e.event());
        }
        narration.execute(() -> narrator.print(nanos, event));
        notifyAll();
    }

    /** Resets the state of a server that was killed. */
    synchronized void stopped(long sid) {
        servers.put(sid, new ServerView());
    }

    synchronized ServerView server(long sid) {
        return servers.computeIfAbsent(sid, key -> new ServerView());
    }

    synchronized CandidateView candidate(String name) {
        return candidates.computeIfAbsent(name, key -> new CandidateView());
    }

    /** Returns the established leader with the highest epoch, or null if there is none. */
    synchronized @Nullable Long leader() {
        Long best = null;
        for (Map.Entry<Long, ServerView> entry : servers.entrySet()) {
            long epoch = entry.getValue().ledEpoch;
            if (epoch > 0 && (best == null || epoch > server(best).ledEpoch)) {
                best = entry.getKey();
            }
        }
        return best;
    }

    /**
     * Waits until {@code condition} holds, or returns false at the deadline. The condition is evaluated under the lock after each event.
     */
    synchronized boolean await(long deadlineNanos, BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            long millis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
            if (millis <= 0) {
                return false;
            }
            wait(millis);
        }
        return true;
    }

    /** Waits until all queued events have been printed. */
    @Override
    public void close() {
        narration.shutdown();
        try {
            // A blocked standard output must not prevent the process from exiting.
            boolean isTold = narration.awaitTermination(NARRATION_BOUND_SECONDS, TimeUnit.SECONDS);
            assert isTold : "the demo output is not being read";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void note(ServerView server, TraceEvent event) {
        if (event instanceof TraceEvent.ElectionStarted) {
            server.lookingSinceNanos = System.nanoTime();
            server.leader = 0;
            server.isServing = false;
            server.ledEpoch = 0;
        } else if (event instanceof TraceEvent.LeaderDecided e) {
            server.leader = e.vote().leader().value();
        } else if (event instanceof TraceEvent.PhaseEntered e) {
            server.isServing = e.phase().equals("broadcast");
        } else if (event instanceof TraceEvent.LeaderEstablished e) {
            server.ledEpoch = e.epoch();
            server.establishedNanos = System.nanoTime();
            server.isServing = true;
        }
    }

    private static void note(CandidateView candidate, CandidacyEvent event) {
        if (event instanceof CandidacyEvent.Connected e) {
            candidate.sessionId = e.sessionId();
            candidate.isConnected = true;
            candidate.timesConnected++;
        } else if (event instanceof CandidacyEvent.Disconnected) {
            candidate.isConnected = false;
        } else if (event instanceof CandidacyEvent.SessionLost) {
            candidate.sessionsLost++;
        } else if (event instanceof CandidacyEvent.Entered e) {
            candidate.path = e.path();
        } else if (event instanceof CandidacyEvent.Waiting e) {
            candidate.predecessor = e.predecessor();
        } else if (event instanceof CandidacyEvent.Leading) {
            candidate.isLeading = true;
            candidate.predecessor = null;
            candidate.leadingSinceNanos = System.nanoTime();
        } else if (event instanceof CandidacyEvent.SteppedDown) {
            candidate.isLeading = false;
            candidate.timesSteppedDown++;
        } else if (event instanceof CandidacyEvent.Closed) {
            candidate.isClosed = true;
        }
    }
}

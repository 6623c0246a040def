package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.internal.cache.ContentCache;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Session;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tracks this instance's membership in the election of a scheduled job. Thread-safe. */
final class JobMembership implements Consumer<CandidacyEvent> {
    private static final int REMEMBERED_CHANGES = 64;
    /** A leader that cannot run the job resigns at once, so one that stays this long can run it. */
    private static final long PROVEN_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Session session;
    private final String path;
    private final InstantSource clock;
    private final Problems.Slot problem;
    private final AtomicLong terms = new AtomicLong();
    /** Whether the instance was connected from each time on. */
    private final NavigableMap<Instant, Boolean> connected = new TreeMap<>();

    private volatile boolean hasWaited;

    /** Follows the runs of the other leaders. Used by the listener. */
    private @Nullable ContentCache runs;

    /** @param problem this instance's failure to run the job, which ends when another instance runs it */
    JobMembership(Session session, String path, InstantSource clock, Problems.Slot problem) {
        this.problem = problem;
        this.session = session;
        this.path = path;
        this.clock = clock;
    }

    @Override
    public void accept(CandidacyEvent event) {
        if (event instanceof CandidacyEvent.Connected) {
            setConnected(true);
        } else if (event instanceof CandidacyEvent.Disconnected || event instanceof CandidacyEvent.SessionLost) {
            setConnected(false);
        } else if (event instanceof CandidacyEvent.Waiting) {
            hasWaited = true;
            followRuns();
            long before = terms.get();
            session.later(PROVEN_NANOS, () -> {
                if (terms.get() == before) {
                    problem.clear();
                }
            });
        } else if (event instanceof CandidacyEvent.Leading) {
            terms.incrementAndGet();
            stopFollowing();
        } else if (event instanceof CandidacyEvent.Closed) {
            stopFollowing();
            problem.clear();
        } else if (event instanceof CandidacyEvent.Warning warning) {
            session.warn(warning.message());
        }
    }

    /** Any instance may lead after a restore, so each one must know the latest runs. */
    private void followRuns() {
        try {
            if (runs == null) {
                runs = ContentCache.start(
                        session, JobHistory.runsPathOf(path), content -> content.ifPresent(this::remember));
            }
        } catch (IllegalStateException e) {
            // The session is closed.
        }
    }

    private void remember(byte[] content) {
        try {
            KnownRuns.of(session).remember(path, JobRuns.parse(new String(content, StandardCharsets.UTF_8)));
        } catch (IllegalStateException e) {
            // The leader reports an invalid history.
        }
    }

    private void stopFollowing() {
        if (runs != null) {
            runs.close();
            runs = null;
        }
    }

    private synchronized void setConnected(boolean isConnected) {
        Instant now = clock.instant();
        connected.tailMap(now, true).clear(); // the clock may have been set back
        connected.put(now, isConnected);
        if (connected.size() > REMEMBERED_CHANGES) {
            connected.pollFirstEntry();
        }
    }

    synchronized boolean wasConnectedAt(Instant time) {
        Map.Entry<Instant, Boolean> change = connected.floorEntry(time);
        return change != null && change.getValue();
    }

    /** Whether another instance has led while this one was a candidate. */
    boolean hasWaited() {
        return hasWaited;
    }
}

package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.internal.session.Session;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Watches the wall clock for all idle jobs of a session, with one timer. Thread-safe. */
final class JobAlarms {
    /** The wall clock can jump, and timers stop while the machine is suspended. The clock is therefore read at least this often. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Session session;
    private final IdentityHashMap<CompletableFuture<Void>, Span> alarms = new IdentityHashMap<>();
    private boolean isScheduled;

    private record Span(InstantSource clock, Instant from, Instant until) {
        boolean hasEnded() {
            Instant now = clock.instant();
            return now.isBefore(from) || !now.isBefore(until);
        }
    }

    private JobAlarms(Session session) {
        this.session = session;
    }

    static JobAlarms of(Session session) {
        return session.shared(JobAlarms.class, () -> new JobAlarms(session));
    }

    /** The result completes within an {@link #INTERVAL} after the clock reaches {@code until} or is set back before {@code from}. */
    synchronized CompletableFuture<Void> set(InstantSource clock, Instant from, Instant until) {
        CompletableFuture<Void> alarm = new CompletableFuture<>();
        alarms.put(alarm, new Span(clock, from, until));
        schedule();
        return alarm;
    }

    synchronized void remove(CompletableFuture<Void> alarm) {
        alarms.remove(alarm);
    }

    private synchronized void schedule() {
        if (!isScheduled && !alarms.isEmpty()) {
            isScheduled = true;
            session.later(INTERVAL.toNanos(), this::check);
        }
    }

    private void check() {
        List<CompletableFuture<Void>> due = takeDue();
        if (!due.isEmpty()) {
            // Many jobs are due at once, and starting their threads must not delay the renewal of a lease.
            session.userThreads().execute(() -> due.forEach(alarm -> alarm.complete(null)));
        }
    }

    private synchronized List<CompletableFuture<Void>> takeDue() {
        List<CompletableFuture<Void>> due = new ArrayList<>();
        alarms.forEach((alarm, span) -> {
            if (span.hasEnded()) {
                due.add(alarm);
            }
        });
        due.forEach(alarms::remove);
        isScheduled = false;
        schedule();
        return due;
    }
}

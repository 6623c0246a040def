package io.matriarch.bench.minority;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * The times at which writes are due, and their latencies in the current phase. A latency counts from the time at which the write was due,
 * so a stall also counts for the writes that it kept from being sent. Thread-safe.
 */
final class WriteSchedule {
    private final long intervalNanos;
    private final Map<Long, Long> acknowledgedByDueNanos = new HashMap<>();
    private long firstDueNanos;
    private long nextDueNanos;

    WriteSchedule(int writesPerSecond, long startNanos) {
        intervalNanos = 1_000_000_000L / writesPerSecond;
        firstDueNanos = startNanos;
        nextDueNanos = startNanos;
    }

    static void parkUntil(long nanos) {
        while (nanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
    }

    /** Discards the results so far, and skips the overdue writes. */
    synchronized void startPhase(long nowNanos) {
        firstDueNanos = nowNanos + Math.floorMod(nextDueNanos - nowNanos, intervalNanos);
        nextDueNanos = Math.max(nextDueNanos, firstDueNanos);
        acknowledgedByDueNanos.clear();
    }

    /** Assigns the next write to the caller, and returns when it is due. */
    synchronized long claim() {
        nextDueNanos += intervalNanos;
        return nextDueNanos - intervalNanos;
    }

    synchronized void acknowledge(long dueNanos, long nowNanos) {
        acknowledgedByDueNanos.put(dueNanos, nowNanos);
    }

    /** Returns the number of acknowledgments in this phase. */
    synchronized int acknowledged() {
        return acknowledgedByDueNanos.size();
    }

    /** Returns a latency for each write that was due in this phase. A failed or unfinished write counts as waiting until now. */
    synchronized List<Double> latenciesMillis(long nowNanos) {
        List<Double> millis = new ArrayList<>();
        for (long due = firstDueNanos; due < nowNanos; due += intervalNanos) {
            millis.add((acknowledgedByDueNanos.getOrDefault(due, nowNanos) - due) / 1e6);
        }
        return millis;
    }
}

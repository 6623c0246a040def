package io.matriarch.bench.soak;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks leader reports for safety violations, without trusting leases, servers or the library.
 * <p>A leader reports a past time at which it was leader. Times are {@link System#nanoTime} values, which all processes on one machine read
 * from the same clock. A violation means that two candidates were leader at the same time, so a delayed report cannot cause a false
 * violation.
 * <p>Each report is also a fenced write. It increments a counter, or is rejected if a higher token was seen before. This class is
 * thread-safe.
 */
public final class LeadershipChecker {
    private record Grant(String candidate, long grantedNanos) {}

    private final Map<Grant, LeadershipPeriod> leaderships = new LinkedHashMap<>();
    private final List<String> violations = new ArrayList<>();
    private long highestToken = Long.MIN_VALUE;
    private long counter;
    private long lateRefused;
    private long lateTaken;
    private long refused;

    /**
     * Records that a candidate, leader since {@code grantedNanos}, was still leader at {@code atNanos}, and applies its write.
     * @return whether the write was accepted
     */
    public synchronized boolean leads(String candidate, long token, long grantedNanos, long atNanos) {
        Grant grant = new Grant(candidate, grantedNanos);
        LeadershipPeriod leadership = leaderships.get(grant);
        if (leadership == null) {
            leadership = new LeadershipPeriod(candidate, token, grantedNanos);
            leaderships.put(grant, leadership);
        }
        leadership.lastsUntil(atNanos);
        for (LeadershipPeriod other : leaderships.values()) {
            if (other != leadership) {
                compare(other, leadership);
            }
        }
        boolean isTaken = write(token);
        refused += isTaken ? 0 : 1;
        return isTaken;
    }

    /** Applies a write by a former leader, which simulates a delayed request. Returns whether it was accepted. */
    public synchronized boolean writesLate(long token) {
        boolean isTaken = write(token);
        if (isTaken) {
            lateTaken++;
        } else {
            lateRefused++;
        }
        return isTaken;
    }

    /** Records that a candidate stepped down at {@code atNanos}. */
    public synchronized void ceased(String candidate, long grantedNanos, long atNanos, String reason) {
        LeadershipPeriod leadership = leaderships.get(new Grant(candidate, grantedNanos));
        if (leadership != null) {
            leadership.end(atNanos, reason);
        }
    }

    /** Records that the process of all candidates with this name prefix was killed. */
    public void killed(String prefix, long atNanos) {
        ended(prefix, atNanos, LeadershipPeriod.KILLED);
    }

    /** Records that the process of all candidates with this name prefix has ended. */
    synchronized void ended(String prefix, long atNanos, String reason) {
        for (LeadershipPeriod leadership : leaderships.values()) {
            if (leadership.candidate().startsWith(prefix)) {
                leadership.end(atNanos, reason);
            }
        }
    }

    /** Records a problem that makes the check unreliable. */
    synchronized void cannotJudge(String why) {
        violations.add("cannot check for violations: " + why);
    }

    /** Returns the latest leader, unless its leadership is known to have ended. */
    public synchronized Optional<String> leader() {
        return leaderships.values().stream()
                .max((a, b) -> Long.compare(a.fromNanos(), b.fromNanos()))
                .filter(leadership -> leadership.reason().isEmpty())
                .map(LeadershipPeriod::candidate);
    }

    /** Returns all leaderships so far, ordered by start time. */
    public synchronized List<LeadershipPeriod> leaderships() {
        return leaderships.values().stream()
                .sorted((a, b) -> Long.compare(a.fromNanos(), b.fromNanos()))
                .map(LeadershipPeriod::copy)
                .toList();
    }

    /** Returns the violations: two leaders at the same time, or a later leader with a lower token. */
    public synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    /** Returns the number of accepted writes. */
    public synchronized long counter() {
        return counter;
    }

    /** Returns the number of stale writes that were rejected because a later leader had written. */
    public synchronized long lateRefused() {
        return lateRefused;
    }

    /** Returns the number of stale writes that were accepted because no later leader had written yet. */
    public synchronized long lateTaken() {
        return lateTaken;
    }

    /** Returns the number of writes that a current leader sent but that arrived after a later leader's write. */
    public synchronized long overtaken() {
        return refused;
    }

    private boolean write(long token) {
        if (token < highestToken) {
            return false;
        }
        highestToken = token;
        counter++;
        return true;
    }

    private void compare(LeadershipPeriod one, LeadershipPeriod other) {
        if (one.overlaps(other)) {
            report("two leaders at the same time: " + one + " and " + other, one, other);
        } else {
            LeadershipPeriod earlier = one.fromNanos() < other.fromNanos() ? one : other;
            LeadershipPeriod later = earlier == one ? other : one;
            if (later.token() < earlier.token()) {
                report("a later leader has a lower token: " + earlier + ", then " + later, one, other);
            }
        }
    }

    private void report(String what, LeadershipPeriod one, LeadershipPeriod other) {
        // Report each pair only once.
        if (one.isFirstViolationWith(other)) {
            violations.add(what);
        }
    }
}

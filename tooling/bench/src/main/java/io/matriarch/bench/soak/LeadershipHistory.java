package io.matriarch.bench.soak;

import io.matriarch.bench.soak.framework.LeaseChecker;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects the reports of leaders, and passes them to a {@link LeaseChecker}. A leader reports a past time at which it was leader. Times
 * are {@link System#nanoTime} values, which all processes on one machine read from the same clock. Thread-safe.
 */
final class LeadershipHistory {
    private record Grant(String candidate, long grantedNanos) {}

    private final Map<Grant, LeadershipPeriod> leaderships = new LinkedHashMap<>();
    private final LeaseChecker leases = new LeaseChecker(System::nanoTime);
    private final Set<String> doubts = new LinkedHashSet<>();

    /** Records that a candidate, leader since {@code grantedNanos}, was still leader at {@code atNanos}. */
    synchronized void leads(String candidate, long token, long grantedNanos, long atNanos) {
        leaderships
                .computeIfAbsent(new Grant(candidate, grantedNanos), _ -> new LeadershipPeriod(candidate, grantedNanos))
                .lastsUntil(atNanos);
        leases.held(new LeaseChecker.Lease(Soak.PATH, candidate, 1, token), grantedNanos, atNanos);
    }

    /** Records that a candidate stepped down at {@code atNanos}. */
    synchronized void ceased(String candidate, long grantedNanos, long atNanos, String reason) {
        LeadershipPeriod leadership = leaderships.get(new Grant(candidate, grantedNanos));
        if (leadership != null) {
            leadership.end(atNanos, reason);
        }
    }

    /** Records that the process of all candidates with this name prefix was killed. */
    void killed(String prefix, long atNanos) {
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
        doubts.add("cannot check for violations: " + why);
    }

    /** Returns the latest leader, unless its leadership is known to have ended. */
    synchronized Optional<String> leader() {
        return leaderships.values().stream()
                .max((a, b) -> Long.compare(a.fromNanos(), b.fromNanos()))
                .filter(leadership -> leadership.reason().isEmpty())
                .map(LeadershipPeriod::candidate);
    }

    /** Returns all leaderships so far, ordered by start time. */
    synchronized List<LeadershipPeriod> leaderships() {
        return leaderships.values().stream()
                .sorted((a, b) -> Long.compare(a.fromNanos(), b.fromNanos()))
                .map(LeadershipPeriod::copy)
                .toList();
    }

    /** Returns the violations: two leaders at the same time, or a later leader with a lower token. */
    synchronized List<String> violations() {
        return Stream.concat(leases.violations().stream(), doubts.stream()).toList();
    }
}

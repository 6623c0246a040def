package io.matriarch.bench.soak.recipes;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Checks the invariant "no needless loss": a lease that is valid when a minority of the servers fails stays valid, during the fault and
 * while these servers return. A pass requires a holder that was connected to one of them. Not thread-safe.
 */
final class LossChecker {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /**
     * A lease that its holder never releases.
     *
     * @param isValid becomes false when the lease or the work under it ends, and stays false
     */
    record Hold(Deployment deployment, int instance, String resource, long sessionId, BooleanSupplier isValid) {}

    /** The end of a lease. {@code stalled} is the starvation since its last confirmation. */
    private record Loss(Hold hold, Duration at, Duration stalled) {}

    private final StallClock clock;
    private final Duration timeout;
    private final List<Hold> holds;
    private final Set<Long> sessionsOnVictims;
    private final StallClock.Reading start;
    private final Map<Hold, Loss> losses = new LinkedHashMap<>();

    /** The readings of the last half session timeout, which is the length of a lease. */
    private final Deque<StallClock.Reading> recent = new ArrayDeque<>();

    private StallClock.Reading beforeRecent;

    /** Call right before the fault. Leases that have already ended do not count. */
    LossChecker(StallClock clock, Duration timeout, List<Hold> holds, Set<Long> sessionsOnVictims) {
        this.clock = clock;
        this.timeout = timeout;
        this.holds =
                holds.stream().filter(hold -> hold.isValid().getAsBoolean()).toList();
        this.sessionsOnVictims = sessionsOnVictims;
        this.start = clock.read();
        this.beforeRecent = start;
    }

    /** Notes the leases that have ended, or end within this time. */
    void watch(Duration duration) throws InterruptedException {
        StallClock.Reading from = clock.read();
        do {
            clock.sleep(POLL_INTERVAL);
        } while (look().wallSince(from).compareTo(duration) < 0);
    }

    private StallClock.Reading look() {
        List<Hold> ended =
                holds.stream().filter(hold -> !hold.isValid().getAsBoolean()).toList();
        StallClock.Reading now = clock.read();
        recent.add(now);
        while (now.wallSince(recent.getFirst()).compareTo(timeout.dividedBy(2)) >= 0) {
            beforeRecent = recent.removeFirst();
        }
        for (Hold hold : ended) {
            losses.putIfAbsent(hold, new Loss(hold, now.wallSince(start), now.stalledSince(beforeRecent)));
        }
        return now;
    }

    LeaseCount count(Deployment deployment) {
        return holds.stream()
                .filter(hold -> hold.deployment().equals(deployment))
                .map(hold -> new LeaseCount(1, isOnVictim(hold) ? 1 : 0, losses.containsKey(hold) ? 1 : 0))
                .reduce(LeaseCount.NONE, LeaseCount::plus);
    }

    Outcome outcome(Deployment deployment) {
        LeaseCount count = count(deployment);
        Optional<Loss> clearest = losses.values().stream()
                .filter(loss -> loss.hold().deployment().equals(deployment))
                .min(Comparator.comparing(Loss::stalled));
        if (clearest.isEmpty()) {
            return count.onVictims() == 0
                    ? Outcome.inconclusive("no holder was connected to a victim")
                    : new Outcome(Outcome.Verdict.WORKS, Duration.ZERO, "");
        }
        Loss loss = clearest.get();
        // A session that has noticed a silent server has a quarter of its timeout to reach another one.
        boolean isStarved = loss.stalled().compareTo(timeout.dividedBy(4)) > 0;
        return new Outcome(
                isStarved ? Outcome.Verdict.INCONCLUSIVE : Outcome.Verdict.VIOLATION,
                loss.at(),
                count.lost() + " of " + count.held() + " leases ended; instance "
                        + loss.hold().instance()
                        + (isOnVictim(loss.hold()) ? " on a victim" : " on a healthy server") + " lost "
                        + loss.hold().resource() + " at " + Outcome.seconds(loss.at())
                        + " s, after threads had waited for a CPU for " + Outcome.seconds(loss.stalled()) + " s");
    }

    private boolean isOnVictim(Hold hold) {
        return sessionsOnVictims.contains(hold.sessionId());
    }
}

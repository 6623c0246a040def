package io.matriarch.bench.soak.recipes;

import io.matriarch.bench.soak.framework.LeaseChecker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Checks what one deployment must never do, except where the fault excuses it (docs/internals/testing.md). Thread-safe. */
final class SafetyChecker {
    private static final int MAX_VIOLATIONS = 3;

    final LeaseChecker leases = new LeaseChecker(System::nanoTime);

    private final Set<Object> happened = new HashSet<>();
    private final Map<Integer, Long> leftBarrierAt = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private long barrierEvents;

    private boolean isDataLossExcused;

    synchronized void excuseDataLoss() {
        isDataLossExcused = true;
    }

    synchronized boolean isDataLossExcused() {
        return isDataLossExcused;
    }

    /** Reports a new lease of an instance to {@link #leases}. */
    void granted(String resource, Instance instance, double share, long token, BooleanSupplier isValid) {
        leases.granted(new LeaseChecker.Lease(resource, instance.toString(), share, token), isValid);
    }

    /** Records something that may happen only once unless data is lost, such as the start of a scheduled time. */
    synchronized void once(String event) {
        if (!happened.add(event) && !isDataLossExcused) {
            violated(event + " twice");
        }
    }

    /** Records that a party starts to enter the barrier. Returns the ticket for {@link #passed}. */
    synchronized long entering(int party) {
        leftBarrierAt.put(party, Long.MAX_VALUE);
        return ++barrierEvents;
    }

    /** Checks that each of the parties, numbered from 1, was at the barrier at some time while this party waited. */
    synchronized void passed(int party, long ticket, int parties) {
        for (int other = 1; other <= parties; other++) {
            if (leftBarrierAt.getOrDefault(other, 0L) < ticket) {
                violated("the barrier opened for instance " + party + " without instance " + other);
            }
        }
    }

    synchronized void left(int party) {
        leftBarrierAt.put(party, ++barrierEvents);
    }

    synchronized void violated(String what) {
        if (violations.size() < MAX_VIOLATIONS) {
            violations.add(what);
        }
    }

    /** Returns the first few violations. */
    synchronized List<String> violations() {
        return Stream.concat(leases.violations().stream(), violations.stream())
                .limit(MAX_VIOLATIONS)
                .toList();
    }
}

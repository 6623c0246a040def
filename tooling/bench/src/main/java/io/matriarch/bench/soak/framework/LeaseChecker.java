package io.matriarch.bench.soak.framework;

import io.matriarch.wire.text.Hex;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Checks that the leases on a resource never overlap, and that their fencing tokens increase. Thread-safe.
 *
 * <p>The checker knows only the periods in which a holder was certain of its lease, so a delayed report cannot cause a false violation.
 * Holders in other processes report their periods with {@link #held}. For holders in this JVM, {@link #granted} observes them. These two
 * methods have different clocks, so a resource must use only one.
 */
public final class LeaseChecker {
    /** The token of a lease whose tokens have no order. */
    public static final long NO_TOKEN = -1;

    /** The whole of a resource, with room for the rounding of shares. */
    private static final double WHOLE = 1.000_001;

    /**
     * A lease on a resource. Its holder may be granted the same token again, as after a reconnection.
     * @param share the part of the resource that the holder takes: 1 for an exclusive lease
     */
    public record Lease(String resource, String holder, double share, long token) {}

    private record Period(Lease lease, long from) {}

    private final LongSupplier nanoTime;

    /** The exclusive end of each period, in the order of the first reports. */
    private final Map<Period, Long> ends = new LinkedHashMap<>();

    private final Map<Period, BooleanSupplier> observed = new HashMap<>();

    /** Holders that overlap can be granted in either order, so the tokens of these periods are not compared. */
    private final Set<Period> overlapping = new HashSet<>();

    private final Map<Set<Period>, String> violations = new LinkedHashMap<>();
    private long observations;
    private long overlapExcusedUntilNanos;
    private boolean areFallingTokensExcused;

    /** Creates a checker. The clock decides only when an excuse ends. */
    public LeaseChecker(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.overlapExcusedUntilNanos = nanoTime.getAsLong();
    }

    /** Allows overlapping leases from now on for this long, and no longer. */
    public synchronized void excuseOverlapFor(Duration duration) {
        overlapExcusedUntilNanos = nanoTime.getAsLong() + duration.toNanos();
    }

    public synchronized void excuseFallingTokens() {
        areFallingTokensExcused = true;
    }

    /** Records that a lease was valid from one time until another. A later call with the same start extends the period. */
    public synchronized void held(Lease lease, long from, long until) {
        Period period = new Period(lease, from);
        boolean isNew = !ends.containsKey(period);
        ends.merge(period, Math.max(from + 1, until), Math::max);
        checkOverlap(period);
        if (isNew && isOrdered(period) && !areFallingTokensExcused) {
            checkToken(period);
        }
    }

    /**
     * Records a new lease, and observes which others are still valid. The new one is asked last, so a pause of this thread cannot fake an
     * overlap: all of the leases were valid when the first was asked.
     * @param isValid becomes false when the lease ends, and stays false
     */
    public synchronized void granted(Lease lease, BooleanSupplier isValid) {
        long now = ++observations;
        observed.entrySet()
                .removeIf(other -> other.getKey().lease().equals(lease)
                        || !other.getValue().getAsBoolean());
        if (isValid.getAsBoolean()) {
            observed.keySet().forEach(other -> ends.put(other, now + 1));
            observed.put(new Period(lease, now), isValid);
            held(lease, now, now + 1);
        }
    }

    /** Records a token that has no lease. The tokens of a resource must arrive here in the order in which they were issued. */
    public synchronized void fenced(String resource, long token) {
        long now = ++observations;
        held(new Lease(resource, "no holder", 0, token), now, now + 1);
    }

    /** Returns each violation once. */
    public synchronized List<String> violations() {
        return List.copyOf(violations.values());
    }

    /** The sum of the shares is highest at the start of some period. */
    private void checkOverlap(Period period) {
        List<Period> concurrent = periodsOn(period.lease().resource())
                .filter(other -> covers(period, other.from()) || covers(other, period.from()))
                .toList();
        for (Period starting : concurrent) {
            List<Period> holders = concurrent.stream()
                    .filter(other -> covers(other, starting.from()))
                    .toList();
            if (holders.contains(period)
                    && holders.stream()
                                    .mapToDouble(each -> each.lease().share())
                                    .sum()
                            > WHOLE) {
                overlapping.add(period);
                if (nanoTime.getAsLong() - overlapExcusedUntilNanos >= 0) {
                    violations.putIfAbsent(
                            Set.copyOf(holders),
                            "overlapping leases on " + period.lease().resource() + ": "
                                    + holders.stream()
                                            .map(LeaseChecker::describe)
                                            .toList());
                }
            }
        }
    }

    /** Reports can arrive out of order, so the period is compared with both of its neighbors. */
    private void checkToken(Period period) {
        List<Period> ordered = periodsOn(period.lease().resource())
                .filter(this::isOrdered)
                .sorted(Comparator.comparingLong(Period::from))
                .toList();
        int index = ordered.indexOf(period);
        for (int i = Math.max(1, index); i <= Math.min(index + 1, ordered.size() - 1); i++) {
            Period earlier = ordered.get(i - 1);
            Period later = ordered.get(i);
            if (later.lease().token() <= earlier.lease().token()
                    && !later.lease().equals(earlier.lease())) {
                violations.putIfAbsent(
                        Set.of(earlier, later),
                        "the fencing token of " + period.lease().resource() + " went from " + describe(earlier) + " to "
                                + describe(later));
            }
        }
    }

    private Stream<Period> periodsOn(String resource) {
        return ends.keySet().stream().filter(period -> period.lease().resource().equals(resource));
    }

    private boolean covers(Period period, long time) {
        return period.from() <= time && time < Objects.requireNonNull(ends.get(period));
    }

    private boolean isOrdered(Period period) {
        return period.lease().token() != NO_TOKEN && !overlapping.contains(period);
    }

    private static String describe(Period period) {
        Lease lease = period.lease();
        return lease.token() == NO_TOKEN ? lease.holder() : Hex.of(lease.token()) + " (" + lease.holder() + ")";
    }
}

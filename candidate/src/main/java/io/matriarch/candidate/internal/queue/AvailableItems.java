package io.matriarch.candidate.internal.queue;

import io.matriarch.candidate.internal.znode.Limits;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * The items that were available when a consumer listed the head, oldest first. The list serves further takes as long as the queue's
 * {@link ClaimProgress} shows that no item has returned and which items other consumers have claimed. Thread-safe.
 */
final class AvailableItems {
    /** The time for which a consumer without competitors uses the list without reading the progress. */
    static final long TRUST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Limits the delay of an item that the progress misses, such as one that an operator restores with its old number. */
    static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** Beyond this many times the capacity of the head, claimed items go to the overflow. */
    private static final int CLAIMED_HEADS = 2;

    private final LongSupplier clock;
    private final long listedNanos;
    /** The progress as read before the list. */
    private final ClaimProgress before;

    private final boolean hasBacklog;
    private final int listedCount;
    private final Deque<Item> untried = new ArrayDeque<>();
    /** The items that a thread is trying or has failed to claim. They may still be available. */
    private final Deque<Item> unsettled = new ArrayDeque<>();

    private long confirmedNanos;
    private boolean hasCompetitors;

    /** @param isOverflow the head has no room for another claimed item */
    record Item(String name, boolean isOverflow) {}

    /**
     * @param before the progress as read before {@code items} and {@code taken}
     * @param items the items in the head, oldest first
     * @param taken the names of the marks
     */
    AvailableItems(
            LongSupplier clock, ClaimProgress before, List<String> items, Set<String> taken, boolean hasBacklog) {
        this.clock = clock;
        this.listedNanos = clock.getAsLong();
        this.confirmedNanos = listedNanos;
        this.before = items.isEmpty() || QueueLayout.isUnordered(items.getLast()) ? ClaimProgress.UNKNOWN : before;
        this.hasBacklog = hasBacklog;
        List<String> claimed = items.stream().filter(taken::contains).toList();
        int count = claimed.size();
        int bytes = Limits.listBytes(claimed);
        for (String name : items) {
            if (!taken.contains(name)) {
                // Assumes that each item is still claimed when the next one is taken.
                count++;
                bytes += Limits.bytes(name);
                untried.add(new Item(
                        name,
                        count > CLAIMED_HEADS * QueueBacklog.CAPACITY
                                || bytes > CLAIMED_HEADS * QueueBacklog.LIST_BYTES));
            }
        }
        this.listedCount = untried.size();
    }

    static AvailableItems none() {
        return new AvailableItems(() -> 0, ClaimProgress.UNKNOWN, List.of(), Set.of(), false);
    }

    /** The number of items that were available at first. */
    int listedCount() {
        return listedCount;
    }

    /** Empty if it is unknown. */
    String epoch() {
        return before.epoch();
    }

    boolean hasBacklog() {
        return hasBacklog;
    }

    /** Returns the next item to try, or null if there is none. */
    synchronized @Nullable Item next() {
        Item next = untried.poll();
        if (next != null) {
            unsettled.add(next);
        }
        return next;
    }

    /** As {@link #next}, but returns null if the progress should be read first. */
    synchronized @Nullable Item nextIfTrusted() {
        return hasCompetitors || clock.getAsLong() - confirmedNanos >= TRUST_NANOS ? null : next();
    }

    /**
     * As {@link #next}, after skipping the items that other consumers have claimed. Returns null if the head must be listed again.
     *
     * @param lost the item that the caller has just failed to claim, if any
     */
    synchronized @Nullable Item nextAfter(ClaimProgress progress, @Nullable Item lost) {
        boolean isCurrent = progress.isKnown()
                && progress.epoch().equals(epoch())
                && clock.getAsLong() - listedNanos < MAX_AGE_NANOS;
        // Not every claim publishes the progress.
        if (!isCurrent || (lost != null && !progress.covers(lost.name))) {
            discard();
            return null;
        }
        confirmedNanos = clock.getAsLong();
        unsettled.removeIf(item -> progress.covers(item.name));
        hasCompetitors = lost != null;
        while (!untried.isEmpty()
                && progress.covers(untried.getFirst().name)
                && !contradictsProgress(untried.getFirst())) {
            untried.removeFirst();
            hasCompetitors = true;
        }
        return next();
    }

    /** Such an item was completed during the list, or the progress is wrong. Only an attempt to claim it shows which. */
    private boolean contradictsProgress(Item item) {
        return before.covers(item.name);
    }

    /** The operations with which a claim of {@code item} updates the progress. None while an older item may be available. */
    synchronized List<Op> progressOps(Item item, QueueLayout layout, List<ACL> acl) {
        if (contradictsProgress(item)) {
            return ClaimProgress.endEpoch(layout, acl);
        }
        return before.isKnown() && item.equals(unsettled.peek()) ? before.advanceTo(layout, item.name) : List.of();
    }

    /** Returns the test of whether a completion of an item from this list may count itself. */
    HeadClaim.CompletionCheck completionCheck(QueueLayout layout) {
        // Captures no list, because a claim can outlive many of them.
        LongSupplier now = clock;
        boolean isKnown = before.isKnown();
        long claimedNanos = now.getAsLong();
        return calls -> isKnown
                && (now.getAsLong() - claimedNanos < TRUST_NANOS || ClaimProgress.mayCountCompletion(calls, layout));
    }

    synchronized void claimed(Item item) {
        unsettled.remove(item);
    }

    /** Makes the next take list the head. */
    synchronized void discard() {
        untried.clear();
    }
}

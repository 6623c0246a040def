package io.matriarch.candidate.internal.queue;

import io.matriarch.candidate.internal.znode.Limits;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The items that were available when a consumer listed the head, oldest first. The list serves further takes as long as the queue's
 * {@link ClaimProgress} shows that no item has returned and which items other consumers have claimed. Thread-safe.
 */
final class AvailableItems {
    /** The time for which a consumer without competitors uses the list without reading the progress. */
    private static final long TRUST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Beyond this many times the capacity of the head, claimed items go to the overflow. */
    private static final int CLAIMED_HEADS = 2;

    private final String epoch;
    private final boolean hasBacklog;
    private final int listedCount;
    private final Deque<Item> untried = new ArrayDeque<>();
    /** The items that a thread is trying or has failed to claim. They may still be available. */
    private final Deque<Item> unsettled = new ArrayDeque<>();

    private long confirmedNanos = System.nanoTime();
    private boolean hasCompetitors;

    /** @param isOverflow the head has no room for another claimed item */
    record Item(String name, boolean isOverflow) {}

    /**
     * @param before the progress as read before {@code items} and {@code taken}
     * @param items the items in the head, oldest first
     * @param taken the names of the marks
     */
    AvailableItems(ClaimProgress before, List<String> items, Set<String> taken, boolean hasBacklog) {
        this.epoch = items.isEmpty() || QueueLayout.isUnordered(items.getLast()) ? "" : before.epoch();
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
        return new AvailableItems(ClaimProgress.UNKNOWN, List.of(), Set.of(), false);
    }

    /** The number of items that were available at first. */
    int listedCount() {
        return listedCount;
    }

    /** Empty if it is unknown. */
    String epoch() {
        return epoch;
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
        return hasCompetitors || System.nanoTime() - confirmedNanos >= TRUST_NANOS ? null : next();
    }

    /**
     * As {@link #next}, after skipping the items that other consumers have claimed. Returns null if the head must be listed again.
     *
     * @param lost the item that the caller has just failed to claim, if any
     */
    synchronized @Nullable Item nextAfter(ClaimProgress progress, @Nullable Item lost) {
        // Not every claim publishes the progress, and a removal never does.
        if (!progress.isKnown() || !progress.epoch().equals(epoch) || (lost != null && !progress.covers(lost.name))) {
            discard();
            return null;
        }
        confirmedNanos = System.nanoTime();
        unsettled.removeIf(item -> progress.covers(item.name));
        hasCompetitors = lost != null;
        while (!untried.isEmpty() && progress.covers(untried.getFirst().name)) {
            untried.removeFirst();
            hasCompetitors = true;
        }
        return next();
    }

    /** The progress that a claim of {@code item} establishes. Unknown while an older item may be available. */
    synchronized ClaimProgress progressWith(Item item) {
        return item.equals(unsettled.peek())
                ? new ClaimProgress(epoch, QueueLayout.numberOf(item.name))
                : ClaimProgress.UNKNOWN;
    }

    synchronized void claimed(Item item) {
        unsettled.remove(item);
    }

    /** Makes the next take list the head. */
    synchronized void discard() {
        untried.clear();
    }
}

package io.matriarch.testkit.network;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * A FIFO queue for one direction of one connection. Each item is delivered when its delay has elapsed, unless the link is silenced. Use
 * only on the network thread.
 */
final class DeliveryQueue {
    private final Link link;
    private final Queue<InFlightItem> travelling = new ArrayDeque<>();
    private long heldBytes;
    private long lastDueNanos = System.nanoTime();
    private boolean isBlocked;
    private boolean isAwaited;
    private boolean isOver;

    private record InFlightItem(long dueNanos, int bytes, Runnable delivery) {}

    DeliveryQueue(Link link) {
        this.link = link;
        link.add(this);
    }

    /** Queues {@code delivery}, which runs when the item arrives at the other end. */
    void add(int bytes, Runnable delivery) {
        if (isOver) {
            return;
        }
        long due = link.dueNanos();
        // Preserve the order even if the delay has been reduced.
        lastDueNanos = due - lastDueNanos < 0 ? lastDueNanos : due;
        travelling.add(new InFlightItem(lastDueNanos, bytes, delivery));
        heldBytes += bytes;
        pump();
    }

    /** Returns the number of bytes in flight. */
    long heldBytes() {
        return heldBytes;
    }

    /** Suspends or resumes delivery. */
    void block(boolean isBlocked) {
        this.isBlocked = isBlocked;
        pump();
    }

    /** Delivers all items that are due. */
    void pump() {
        while (!travelling.isEmpty() && !isBlocked && !link.isSilent()) {
            InFlightItem first = travelling.element();
            if (first.dueNanos - System.nanoTime() > 0) {
                await(first.dueNanos);
                return;
            }
            travelling.remove();
            heldBytes -= first.bytes;
            first.delivery.run();
        }
    }

    private void await(long dueNanos) {
        if (!isAwaited) {
            isAwaited = true;
            link.schedule(dueNanos, () -> {
                isAwaited = false;
                pump();
            });
        }
    }

    /** Drops all items in flight. */
    void discard() {
        travelling.clear();
        heldBytes = 0;
    }

    /** Closes the flow and drops its items. */
    void end() {
        isOver = true;
        discard();
        link.remove(this);
    }
}

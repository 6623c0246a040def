package io.matriarch.admin.verify;

import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.Txn;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue of transactions that were received from the leader but not yet applied. It has one producer and one consumer. When the
 * queue is full, the producer blocks, which applies backpressure to the leader.
 */
final class UnappliedTransactions {
    private final long maxBytes;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private long bytes;
    private @Nullable String end;
    private boolean isConsumerClosed;

    /** Creates a queue that accepts entries while it holds fewer than {@code maxBytes} bytes. */
    UnappliedTransactions(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /**
     * One transaction.
     *
     * @param txn the transaction, or null if the entry only advances the zxid
     * @param sizeBytes the size on the wire
     */
    record Entry(Zxid zxid, @Nullable Txn txn, int sizeBytes) {}

    /** Appends an entry, blocking while the queue is full. Returns false if the consumer has left. */
    synchronized boolean put(Entry entry) throws InterruptedException {
        while (bytes >= maxBytes && !isConsumerClosed) {
            wait();
        }
        entries.addLast(entry);
        bytes += entry.sizeBytes();
        notifyAll();
        return !isConsumerClosed;
    }

    /** Marks the end of the stream and records the reason. */
    synchronized void end(String reason) {
        end = end == null ? reason : end;
        notifyAll();
    }

    /** Signals that the consumer has left. */
    synchronized void leave() {
        isConsumerClosed = true;
        notifyAll();
    }

    /**
     * Removes and returns the oldest entry, or returns null at the deadline.
     *
     * @param deadlineNanos the deadline, as a value of {@link System#nanoTime}
     * @throws CannotVerifyException if the queue is empty and the stream has ended
     */
    synchronized @Nullable Entry take(long deadlineNanos) throws CannotVerifyException, InterruptedException {
        while (entries.isEmpty()) {
            if (end != null) {
                throw new CannotVerifyException(end);
            }
            long leftNanos = deadlineNanos - System.nanoTime();
            if (leftNanos <= 0) {
                return null;
            }
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
        }
        Entry entry = entries.removeFirst();
        bytes -= entry.sizeBytes();
        notifyAll();
        return entry;
    }
}

package io.matriarch.admin.verify;

import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.core.port.LogEntry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue of transactions that were received from the leader but not yet applied. It has one producer and one consumer. When the
 * queue is full, the producer waits for a limited time.
 */
final class UnappliedTransactions {
    /** The heap that an entry needs in addition to its payload. */
    static final int OVERHEAD_BYTES = 96;

    private final long maxBytes;
    private final Deque<LogEntry> entries = new ArrayDeque<>();
    private long bytes;
    private @Nullable String end;
    private boolean isConsumerClosed;

    /** Creates a queue that accepts entries while it holds fewer than {@code maxBytes} bytes. */
    UnappliedTransactions(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Appends an entry. Returns false if the queue stays full until the deadline, or if the consumer has left. */
    synchronized boolean put(LogEntry entry, long deadlineNanos) throws InterruptedException {
        while (bytes >= maxBytes && !isConsumerClosed) {
            long leftNanos = deadlineNanos - System.nanoTime();
            if (leftNanos <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
        }
        if (isConsumerClosed) {
            return false;
        }
        entries.addLast(entry);
        bytes += sizeOf(entry);
        notifyAll();
        return true;
    }

    private static long sizeOf(LogEntry entry) {
        return (long) entry.payload().length() + OVERHEAD_BYTES;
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
    synchronized @Nullable LogEntry take(long deadlineNanos) throws CannotVerifyException, InterruptedException {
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
        LogEntry entry = entries.removeFirst();
        bytes -= sizeOf(entry);
        notifyAll();
        return entry;
    }
}

package io.matriarch.server.http;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Bounds the bytes that all connections have queued for clients that have not read them yet. When the budget is full, the connections
 * that have made no progress for the longest time are closed. Thread-safe.
 */
final class OutputBudget {
    /** A connection may always queue this much. The connection limit bounds the sum. */
    static final long EXEMPT_BYTES = 16 << 10;

    /** A client that leaves a write unfinished for this long counts as stalled. */
    static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(2);

    private long limitBytes;
    private final LongSupplier clock;
    /** The accounts above the exempt size, with the time of their last progress, oldest first. */
    private final Map<Account, Long> charged = new LinkedHashMap<>();

    private long usedBytes;

    /** @param clock monotonic, in nanoseconds */
    OutputBudget(long limitBytes, LongSupplier clock) {
        this.limitBytes = limitBytes;
        this.clock = clock;
    }

    synchronized void setLimit(long bytes) {
        limitBytes = bytes;
    }

    /** @param disconnect closes the connection; it runs under the budget's lock, so it must only schedule that */
    Account open(Runnable disconnect) {
        return new Account(disconnect);
    }

    /** The queued output of one connection. An account that is alone may exceed the budget. */
    final class Account {
        private final Runnable disconnect;
        private long queuedBytes;
        private boolean isEvicted;

        private Account(Runnable disconnect) {
            this.disconnect = disconnect;
        }

        /** Charges a write, at the expense of any other connection. Returns false if this connection was evicted. */
        boolean add(long bytes) {
            return charge(bytes, 0);
        }

        /** Charges a write, at the expense of stalled connections only. Returns false if that does not free enough. */
        boolean tryAdd(long bytes) {
            return charge(bytes, STALLED_NANOS);
        }

        private boolean charge(long bytes, long minStallNanos) {
            synchronized (OutputBudget.this) {
                if (isEvicted) {
                    return false;
                }
                long total = queuedBytes + bytes;
                if (total > EXEMPT_BYTES) {
                    long increase = total - chargedBytes();
                    if (!makeRoom(this, increase, minStallNanos)) {
                        return false;
                    }
                    usedBytes += increase;
                    charged.putIfAbsent(this, clock.getAsLong());
                }
                queuedBytes = total;
                return true;
            }
        }

        /** Records that a charged write has completed or failed. */
        void remove(long bytes) {
            synchronized (OutputBudget.this) {
                if (isEvicted) {
                    return;
                }
                usedBytes -= chargedBytes();
                queuedBytes -= bytes;
                usedBytes += chargedBytes();
                charged.remove(this);
                if (chargedBytes() > 0) {
                    charged.put(this, clock.getAsLong());
                }
            }
        }

        private long chargedBytes() {
            return queuedBytes > EXEMPT_BYTES ? queuedBytes : 0;
        }
    }

    private boolean makeRoom(Account requester, long bytes, long minStallNanos) {
        Iterator<Map.Entry<Account, Long>> oldestFirst = charged.entrySet().iterator();
        while (usedBytes + bytes > limitBytes && oldestFirst.hasNext()) {
            Map.Entry<Account, Long> entry = oldestFirst.next();
            Account account = entry.getKey();
            if (clock.getAsLong() - entry.getValue() < minStallNanos) {
                return false;
            } else if (account == requester && !oldestFirst.hasNext()) {
                return true;
            }
            oldestFirst.remove();
            usedBytes -= account.chargedBytes();
            account.isEvicted = true;
            account.disconnect.run();
            if (account == requester) {
                return false;
            }
        }
        return true;
    }
}

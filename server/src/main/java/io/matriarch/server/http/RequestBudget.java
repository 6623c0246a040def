package io.matriarch.server.http;

/** Bounds the memory that all requests hold while they are read and handled. Thread-safe. */
final class RequestBudget {
    /** Requests up to this size always succeed. The connection limit bounds their sum. */
    static final long EXEMPT_BYTES = 64 << 10;

    private long limitBytes;
    private long maxRequestBytes = Long.MAX_VALUE;
    private long usedBytes;

    RequestBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Sets the limits for all requests together, and for a request that is alone. */
    synchronized void setLimits(long allBytes, long aloneBytes) {
        limitBytes = allBytes;
        maxRequestBytes = aloneBytes;
    }

    /** The share of one request. */
    final class Reservation {
        private long requestedBytes;
        private long chargedBytes;
        private boolean isReleased;

        /**
         * Adds to the share. A request that is alone may exceed the budget, as far as the heap allows.
         *
         * @throws OverloadedException if there is no room
         */
        void add(long bytes) {
            synchronized (RequestBudget.this) {
                long total = requestedBytes + bytes;
                if (total > EXEMPT_BYTES && !isReleased) {
                    if (total > maxRequestBytes) {
                        throw new OverloadedException(total, maxRequestBytes);
                    }
                    long others = usedBytes - chargedBytes;
                    if (others > 0 && others + total > limitBytes) {
                        throw new OverloadedException(limitBytes);
                    }
                    chargedBytes = total;
                    usedBytes = others + total;
                }
                requestedBytes = total;
            }
        }

        long cacheBytes() {
            synchronized (RequestBudget.this) {
                return limitBytes / 4;
            }
        }

        void release() {
            synchronized (RequestBudget.this) {
                usedBytes -= chargedBytes;
                chargedBytes = 0;
                isReleased = true;
            }
        }
    }

    Reservation open() {
        return new Reservation();
    }
}

package io.matriarch.core.request;

/**
 * Limits on the requests and responses that a server buffers for clients. When a connection exceeds a limit, the server pauses reading from
 * it or sending to it. The limits that follow from the heap apply in addition.
 *
 * @param queuedRequests the maximum number of outstanding requests per connection
 * @param queuedBytes the maximum size of outstanding requests per connection
 * @param queuedRequestsInAll the maximum number of outstanding requests in total; a connection that has none is never paused
 * @param queuedBytesInAll the maximum size of outstanding requests in total, with the same exception
 * @param unreadBytes the maximum size of sent but unread data per connection; further responses are queued
 * @param unreadBytesInAll the total size of unread responses above which each connection gets one large response at a time
 * @param throttle the throttling settings of the operator
 * @param work the work that a connection may cause before other connections get a turn
 * @param multiRead the limits on one multi-read
 */
public record ClientQueueLimits(
        int queuedRequests,
        int queuedBytes,
        int queuedRequestsInAll,
        long queuedBytesInAll,
        int unreadBytes,
        long unreadBytesInAll,
        ThrottleRules throttle,
        WorkBudget work,
        MultiReadLimits multiRead) {
    public static final ClientQueueLimits DEFAULT =
            new ClientQueueLimits(1_000, 4 << 20, 10_000, 16L << 20, 2 << 20, 16L << 20);

    /** Creates limits with the default throttling settings and work budget. */
    public ClientQueueLimits(
            int queuedRequests,
            int queuedBytes,
            int queuedRequestsInAll,
            long queuedBytesInAll,
            int unreadBytes,
            long unreadBytesInAll) {
        this(
                queuedRequests,
                queuedBytes,
                queuedRequestsInAll,
                queuedBytesInAll,
                unreadBytes,
                unreadBytesInAll,
                ThrottleRules.DEFAULT,
                WorkBudget.DEFAULT,
                MultiReadLimits.DEFAULT);
    }

    /** Returns a copy with the given total limit of outstanding requests and the given throttling settings. */
    public ClientQueueLimits withThrottle(int requestsInAll, ThrottleRules rules) {
        return new ClientQueueLimits(
                queuedRequests,
                queuedBytes,
                requestsInAll,
                queuedBytesInAll,
                unreadBytes,
                unreadBytesInAll,
                rules,
                work,
                multiRead);
    }

    /** Returns a copy with the given work budget. */
    public ClientQueueLimits withWork(WorkBudget budget) {
        return new ClientQueueLimits(
                queuedRequests,
                queuedBytes,
                queuedRequestsInAll,
                queuedBytesInAll,
                unreadBytes,
                unreadBytesInAll,
                throttle,
                budget,
                multiRead);
    }

    /** Returns a copy with the given limits on multi-reads. */
    public ClientQueueLimits withMultiRead(MultiReadLimits limits) {
        return new ClientQueueLimits(
                queuedRequests,
                queuedBytes,
                queuedRequestsInAll,
                queuedBytesInAll,
                unreadBytes,
                unreadBytesInAll,
                throttle,
                work,
                limits);
    }
}

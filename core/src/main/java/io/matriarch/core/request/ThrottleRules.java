package io.matriarch.core.request;

/**
 * The settings for request throttling under overload (CLIENT-17).
 *
 * @param maxWritesInFlight the maximum number of writes in flight on all connections; further writes wait; 0 for no limit
 * @param waitMillis the maximum time that a request may wait before it is rejected; 0 for no limit
 * @param closesStale whether a connection is closed when a request has waited longer than the session timeout
 * @param largeBytes the size above which a request counts as large; -1 to disable the limit
 * @param largeBytesInAll the maximum total size of outstanding large requests; a connection that would exceed it is closed
 */
public record ThrottleRules(
        int maxWritesInFlight, int waitMillis, boolean closesStale, int largeBytes, long largeBytesInAll) {
    /** Compat: ZooKeeper's defaults. */
    public static final ThrottleRules DEFAULT = new ThrottleRules(0, 0, false, -1, 100L << 20);
}

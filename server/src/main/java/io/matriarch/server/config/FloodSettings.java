package io.matriarch.server.config;

import io.matriarch.core.request.ThrottleRules;

/**
 * The request and connection throttling settings (SURFACE-1.3, CLIENT-17).
 *
 * @param outstandingRequests the ensemble-wide limit on outstanding requests; above it, servers stop reading from clients that are waiting
 *     for a response
 * @param requests the rules for queuing and rejecting requests
 * @param handshakes the rate limit for establishing sessions
 * @param sessionlessTimeoutMillis how long a new connection may take to send its first complete request
 */
public record FloodSettings(
        int outstandingRequests, ThrottleRules requests, HandshakeLimits handshakes, int sessionlessTimeoutMillis) {
    private static final int DEFAULT_SESSIONLESS_TIMEOUT_MILLIS = 10_000;

    /** The zoo.cfg defaults. */
    public static final FloodSettings DEFAULT = new FloodSettings(1000, ThrottleRules.DEFAULT, HandshakeLimits.NONE);

    /** Creates settings with the default timeout for connections without a session. */
    public FloodSettings(int outstandingRequests, ThrottleRules requests, HandshakeLimits handshakes) {
        this(outstandingRequests, requests, handshakes, DEFAULT_SESSIONLESS_TIMEOUT_MILLIS);
    }

    /** Returns one server's share of globalOutstandingLimit. Compat: the limit is divided among the followers, excluding the leader. */
    public int outstandingRequests(int voters) {
        return Math.max(1, voters > 2 ? outstandingRequests / (voters - 1) : outstandingRequests);
    }

    static FloodSettings read(Settings settings) {
        ThrottleRules usual = ThrottleRules.DEFAULT;
        // Compat: here and below, a value less than 1 disables the limit.
        int writes = Math.max(0, settings.number("request_throttle_max_requests", usual.maxWritesInFlight()));
        boolean dropsStale = settings.lenientBoolean("request_throttle_drop_stale", true);
        boolean closesStale = settings.lenientBoolean("request_stale_latency_check", false) && dropsStale && writes > 0;
        int largeBytes = settings.number("largeRequestThreshold", usual.largeBytes());
        int largeBytesInAll = settings.number("largeRequestMaxBytes", (int) usual.largeBytesInAll());
        ThrottleRules rules = new ThrottleRules(
                writes,
                Math.max(0, settings.number("throttled_op_wait_time", usual.waitMillis())),
                closesStale,
                largeBytes > 0 ? largeBytes : -1,
                largeBytesInAll > 0 ? largeBytesInAll : usual.largeBytesInAll());
        int outstanding = settings.number("globalOutstandingLimit", DEFAULT.outstandingRequests);
        int sessionlessMillis = settings.atLeast(1, "nio.sessionlessCnxnTimeout", DEFAULT_SESSIONLESS_TIMEOUT_MILLIS);
        return new FloodSettings(Math.max(1, outstanding), rules, HandshakeLimits.read(settings), sessionlessMillis);
    }
}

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

    /** The zoo.cfg defaults. */
    public static final FloodSettings DEFAULT = read(Settings.unset());

    /** Creates settings with the default timeout for connections without a session. */
    public FloodSettings(int outstandingRequests, ThrottleRules requests, HandshakeLimits handshakes) {
        this(outstandingRequests, requests, handshakes, ConfigKeys.SESSIONLESS_TIMEOUT.defaultValue());
    }

    /** Returns one server's share of globalOutstandingLimit. Compat: the limit is divided among the followers, excluding the leader. */
    public int outstandingRequests(int voters) {
        return Math.max(1, voters > 2 ? outstandingRequests / (voters - 1) : outstandingRequests);
    }

    static FloodSettings read(Settings settings) {
        int writes = settings.get(ConfigKeys.MAX_WRITES);
        boolean dropsStale = settings.get(ConfigKeys.DROP_STALE);
        boolean closesStale = settings.get(ConfigKeys.STALE_CHECK) && dropsStale && writes > 0;
        int largeBytes = settings.get(ConfigKeys.LARGE_THRESHOLD);
        int largeBytesInAll = settings.get(ConfigKeys.LARGE_TOTAL);
        // Compat: a threshold below 1 disables the limit, and a total below 1 selects the default.
        ThrottleRules rules = new ThrottleRules(
                writes,
                settings.get(ConfigKeys.MAX_QUEUE_TIME),
                closesStale,
                largeBytes > 0 ? largeBytes : -1,
                largeBytesInAll > 0 ? largeBytesInAll : ConfigKeys.LARGE_TOTAL.defaultValue());
        int outstanding = settings.get(ConfigKeys.OUTSTANDING_LIMIT);
        int sessionlessMillis = settings.get(ConfigKeys.SESSIONLESS_TIMEOUT);
        return new FloodSettings(outstanding, rules, HandshakeLimits.read(settings), sessionlessMillis);
    }
}

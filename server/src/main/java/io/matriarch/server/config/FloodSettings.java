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
    public static final FloodSettings DEFAULT = ThrottlingKeys.floods(Settings.unset());

    /** Creates settings with the default timeout for connections without a session. */
    public FloodSettings(int outstandingRequests, ThrottleRules requests, HandshakeLimits handshakes) {
        this(outstandingRequests, requests, handshakes, ThrottlingKeys.SESSIONLESS_TIMEOUT.defaultValue());
    }

    /** Returns one server's share of globalOutstandingLimit. Compat: the limit is divided among the followers, excluding the leader. */
    public int outstandingRequests(int voters) {
        return Math.max(1, voters > 2 ? outstandingRequests / (voters - 1) : outstandingRequests);
    }
}

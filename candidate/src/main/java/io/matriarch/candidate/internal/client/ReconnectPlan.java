package io.matriarch.candidate.internal.client;

/**
 * Divides the rest of a lease among connection attempts, so that a client gets past any minority of silent servers in time.
 *
 * @param leftMillis the rest of the lease before the next attempt
 * @param servers the number of known addresses
 */
record ReconnectPlan(int sessionTimeoutMillis, long leftMillis, int servers) {
    /** Fewer than three addresses may be load balancers, which can choose the same silent server again. */
    private static final int ATTEMPTS_AT_LOAD_BALANCER = 4;

    /** Lets the client's Netty socket finish closing, which would otherwise abort the next attempt. */
    private static final long FIRST_PAUSE_MILLIS = 25;

    /**
     * The timeout of the next attempt. It leaves time for another, because a healthy server is silent too until it has a leader.
     *
     * @param isProbed whether the address has just committed a write, which settles the matter unless it is a load balancer
     */
    int attemptMillis(boolean isProbed) {
        return (int) Math.max(
                sessionTimeoutMillis / 16, isProbed && servers >= 3 ? leftMillis : leftMillis / neededAttempts());
    }

    /** The minimum pause after this many failed attempts. It grows once a minority no longer explains the failures. */
    long pauseMillis(int failures) {
        int doublings = Math.min(failures / neededAttempts(), 5);
        return Math.min(FIRST_PAUSE_MILLIS << doublings, sessionTimeoutMillis / 32);
    }

    private int neededAttempts() {
        return servers < 3 ? ATTEMPTS_AT_LOAD_BALANCER : (servers + 1) / 2;
    }
}

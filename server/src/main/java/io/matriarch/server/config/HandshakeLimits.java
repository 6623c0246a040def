package io.matriarch.server.config;

/**
 * The token bucket that limits the rate at which connections create or resume a session (CLIENT-17). Each connection takes tokens, which
 * are refilled at a fixed rate. A connection that finds no tokens is closed. After that has happened, some connections are also dropped at
 * random, so that the same clients do not always arrive too late.
 *
 * @param tokens the capacity and initial content of the bucket; 0 for no limit
 * @param fillMillis the interval in which {@code fillCount} tokens are added
 * @param freezeMillis the interval between adjustments of the drop probability; -1 disables random drops
 * @param chanceStep the increase of the drop probability while the bucket is empty
 * @param chanceBackStep the decrease of the drop probability while at most {@code calmShare} of the tokens are in use
 * @param newCost the tokens for a new global session
 * @param localCost the tokens for a new local session
 * @param returnCost the tokens for a resumed session
 */
public record HandshakeLimits(
        int tokens,
        int fillMillis,
        int fillCount,
        int freezeMillis,
        double chanceStep,
        double chanceBackStep,
        double calmShare,
        int newCost,
        int localCost,
        int returnCost) {
    /** Compat: ZooKeeper's defaults, which impose no limit. */
    public static final HandshakeLimits NONE = ThrottlingKeys.handshakes(Settings.unset());
}

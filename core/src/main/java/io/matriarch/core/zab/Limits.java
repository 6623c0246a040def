package io.matriarch.core.zab;

/**
 * The protocol timeouts, in milliseconds.
 *
 * @param tickMillis tickTime; pings are sent every half tick
 * @param initMillis the timeout for discovery, for synchronization and for a learner's first packets (initLimit)
 * @param syncMillis the timeout for a synchronized server that is silent (syncLimit)
 * @param heartbeat the shorter timeout for servers that support fast heartbeats
 * @param sessionGrainMillis session expiration times are rounded up to a multiple of this value
 */
public record Limits(
        int tickMillis, int initMillis, int syncMillis, HeartbeatConfig heartbeat, int sessionGrainMillis) {
    public static Limits ofTicks(int tickMillis, int initLimit, int syncLimit) {
        return new Limits(tickMillis, tickMillis * initLimit, tickMillis * syncLimit, HeartbeatConfig.OFF, tickMillis);
    }

    public Limits withHeartbeat(HeartbeatConfig other) {
        return new Limits(tickMillis, initMillis, syncMillis, other, sessionGrainMillis);
    }

    /** Returns a copy with another session expiration granularity, capped at one tick. */
    public Limits withSessionGrain(int millis) {
        return new Limits(tickMillis, initMillis, syncMillis, heartbeat, Math.min(millis, tickMillis));
    }

    /** Whether sessions expire at a finer granularity than ZooKeeper's, which is one tick. */
    public boolean hasExactSessions() {
        return sessionGrainMillis < tickMillis;
    }
}

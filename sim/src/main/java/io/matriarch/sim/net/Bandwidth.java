package io.matriarch.sim.net;

import java.util.HashMap;
import java.util.Map;

/** The rates at which nodes send and receive, in bytes per second for each connection. A rate of 0 is a stall. */
public final class Bandwidth {
    public static final long UNLIMITED = Long.MAX_VALUE;

    private final Map<Integer, Long> sending = new HashMap<>();
    private final Map<Integer, Long> receiving = new HashMap<>();

    public void limit(int node, long sendBytesPerSecond, long receiveBytesPerSecond) {
        sending.put(node, sendBytesPerSecond);
        receiving.put(node, receiveBytesPerSecond);
    }

    /** Removes all limits. */
    public void heal() {
        sending.clear();
        receiving.clear();
    }

    long between(int from, int to) {
        return sending.isEmpty()
                ? UNLIMITED
                : Math.min(sending.getOrDefault(from, UNLIMITED), receiving.getOrDefault(to, UNLIMITED));
    }
}

package io.matriarch.bench.soak;

import io.matriarch.bench.soak.framework.Fault;
import io.matriarch.bench.soak.framework.SoakRun;
import io.matriarch.harness.ensemble.Flavor;
import java.time.Duration;
import java.util.List;

/**
 * The settings of a soak test.
 * @param duration how long faults are injected
 * @param faults the faults to inject; at least one
 * @param flavor the server implementation
 * @param servers the ensemble size
 * @param candidates the number of candidates, with one session each, spread evenly over the processes
 * @param processes the number of candidate processes
 * @param tickMillis tickTime of the servers
 * @param timeoutMillis session timeout of all candidates, at least two ticks
 * @param ignoresLeases makes candidates lead for one second after their lease expires, to verify that this is detected
 * @param services the examples that the processes run in turn, each with one candidate and a sidecar; empty for the Java library
 */
record SoakSettings(
        SoakRun run,
        Duration duration,
        List<Fault> faults,
        Flavor flavor,
        int servers,
        int candidates,
        int processes,
        int tickMillis,
        int timeoutMillis,
        boolean ignoresLeases,
        List<ExampleService> services) {
    static final int SYNC_LIMIT = 5;

    /** Time for a running majority to elect a leader and start serving. Exceeds anything measured on a busy machine. */
    private static final int ELECTION_MILLIS = 2000;

    /** The longest pause of the ZooKeeper client before it reconnects. */
    private static final int CLIENT_PAUSE_MILLIS = 1000;

    /** Time for the successor to list the candidates and confirm its lease, including CPU scheduling delays. */
    private static final int HAND_OVER_MILLIS = 1000;

    /**
     * Returns the longest allowed time without a leader while no fault starts or ends. It is the sum of these steps:
     * <ol>
     * <li>The servers detect a silent ensemble leader after syncLimit ticks and elect another.
     * <li>The new leader gives every session its full timeout again. The timeout is rounded up to a tick, and session activity can be
     * reported half a tick late.
     * <li>If the successor's connection broke, its client pauses and then tries each server for a third of the timeout.
     * <li>The successor lists the candidates and confirms its lease.
     * </ol>
     */
    public Duration bound() {
        int missed = SYNC_LIMIT * tickMillis;
        int expiry = timeoutMillis + tickMillis + tickMillis / 2;
        int connecting = timeoutMillis / 3 + CLIENT_PAUSE_MILLIS;
        return Duration.ofMillis(missed + ELECTION_MILLIS + expiry + connecting + HAND_OVER_MILLIS);
    }
}

package io.matriarch.server.config;

import io.matriarch.core.zab.ObserverConfig;

/**
 * The observer settings (SURFACE-1.2, SURFACE-1.3).
 *
 * @param masterPort the port on which followers serve observers, from 1 to 65535 and the same on every server; 0 if only the leader serves
 *     them
 * @param core the limits and delays
 */
public record ObserverSettings(int masterPort, ObserverConfig core) {
    /** The zoo.cfg defaults. */
    public static final ObserverSettings DEFAULT = new ObserverSettings(0, ObserverConfig.DEFAULT);

    /** Compat: the default of observer.election.DelayMs. */
    private static final int ELECTION_DELAY_MILLIS = 200;

    /** Returns settings with which followers also serve observers, on the given port. */
    public static ObserverSettings atPort(int masterPort) {
        return DEFAULT.withMasterPort(masterPort);
    }

    ObserverSettings withMasterPort(int port) {
        return new ObserverSettings(port, core.withServed(port > 0));
    }

    static ObserverSettings read(Settings settings) {
        ObserverConfig usual = ObserverConfig.DEFAULT;
        int port = settings.number("observerMasterPort", 0);
        if (settings.has("observerMasterPort") && (port < 1 || port > 65535)) {
            settings.add("observerMasterPort", "must be a port from 1 to 65535, the same on every server");
            port = 0;
        }
        // Deviation: the delay spreads out reconnects to observer masters. Without them, it defaults to 0.
        int electionDelay = settings.atLeast(0, "observer.election.DelayMs", port > 0 ? ELECTION_DELAY_MILLIS : 0);
        ObserverConfig core = new ObserverConfig(
                port > 0,
                settings.atLeast(0, "observerMaster.sizeLimit", (int) usual.heldBackBytes()),
                settings.atLeast(1, "leader.maxConcurrentSnapSyncs", usual.maxSnapSyncs()),
                settings.atLeast(1, "leader.maxConcurrentDiffSyncs", usual.maxDiffSyncs()),
                settings.atLeast(0, "observer.reconnectDelayMs", usual.reconnectDelayMillis()),
                electionDelay,
                isLogging(settings));
        return new ObserverSettings(port, core);
    }

    private static boolean isLogging(Settings settings) {
        // Compat: observer.syncEnabled is the system property for the key syncEnabled. Both names are accepted.
        boolean isLogging =
                settings.lenientBoolean("observer.syncEnabled", settings.strictBoolean("syncEnabled", true));
        if (!isLogging && settings.strictBoolean("reconfigEnabled", false)) {
            settings.warn(
                    settings.has("observer.syncEnabled") ? "observer.syncEnabled" : "syncEnabled",
                    "has no effect with reconfigEnabled=true: an observer logs every transaction because it can"
                            + " become a participant");
            return true;
        }
        return isLogging;
    }
}

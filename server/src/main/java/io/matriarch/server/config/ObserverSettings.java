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

    /** Returns settings with which followers also serve observers, on the given port. */
    public static ObserverSettings atPort(int masterPort) {
        return DEFAULT.withMasterPort(masterPort);
    }

    ObserverSettings withMasterPort(int port) {
        return new ObserverSettings(port, core.withServed(port > 0));
    }

    static ObserverSettings read(Settings settings) {

        // Compat: a port below 1 means none.
        int port = Math.max(0, settings.get(ConfigKeys.OBSERVER_MASTER_PORT));
        String error = ConfigKeys.OBSERVER_MASTER_PORT.rangeError(port);
        if (error != null && port > 0 && settings.has(ConfigKeys.OBSERVER_MASTER_PORT)) {
            settings.add(ConfigKeys.OBSERVER_MASTER_PORT, error);
            port = 0;
        }
        // Deviation: the delay spreads out reconnects to observer masters. Without them, it defaults to 0.
        int electionDelay = port > 0
                ? settings.get(ConfigKeys.OBSERVER_ELECTION_DELAY)
                : settings.get(ConfigKeys.OBSERVER_ELECTION_DELAY, 0);
        ObserverConfig core = new ObserverConfig(
                port > 0,
                settings.get(ConfigKeys.OBSERVER_SIZE_LIMIT),
                settings.get(ConfigKeys.MAX_SNAP_SYNCS),
                settings.get(ConfigKeys.MAX_DIFF_SYNCS),
                settings.get(ConfigKeys.OBSERVER_RECONNECT_DELAY),
                electionDelay,
                isLogging(settings));
        return new ObserverSettings(port, core);
    }

    private static boolean isLogging(Settings settings) {
        // Compat: observer.syncEnabled is the system property for the key syncEnabled. Both names are accepted.
        boolean isLogging = settings.get(ConfigKeys.OBSERVER_SYNC_ENABLED, settings.get(ConfigKeys.SYNC_ENABLED));
        if (!isLogging && settings.get(ConfigKeys.RECONFIG)) {
            settings.warn(
                    settings.has(ConfigKeys.OBSERVER_SYNC_ENABLED)
                            ? ConfigKeys.OBSERVER_SYNC_ENABLED
                            : ConfigKeys.SYNC_ENABLED,
                    "has no effect with reconfigEnabled=true: an observer logs every transaction because it can"
                            + " become a participant");
            return true;
        }
        return isLogging;
    }
}

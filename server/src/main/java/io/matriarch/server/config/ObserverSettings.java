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
}

package io.matriarch.server.client;

import io.matriarch.server.metrics.ProcessInfo;

/** The version string that the server reports. */
public final class ServerVersion {
    private ServerVersion() {}

    /** Returns the version, for example {@code 3.9.5-matriarch-0.1.0, built on 2026-01-01 00:00 UTC}. */
    public static String text() {
        return ProcessInfo.version();
    }
}

package io.matriarch.server.client;

import io.matriarch.server.metrics.ProcessInfo;

/** The version string that the server reports. */
public final class ServerVersion {
    private ServerVersion() {}

    /** Returns the version, for example {@code 3.9.7-matriarch-0.2.0-COMMIT, built on 2027-01-05 14:30 UTC}. */
    public static String text() {
        return ProcessInfo.version();
    }
}

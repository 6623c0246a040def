package io.matriarch.provision.directory;

import io.matriarch.admin.connection.Address;
import io.matriarch.wire.text.DurationUnit;
import org.jspecify.annotations.Nullable;

/**
 * The host that runs {@code matriarch backup --follow}. It may also be the host of a server.
 *
 * @param directory the backup's directory on that host; null for the default
 * @param retain the value of {@code --retain}; null for the default
 * @param metricsPort the port of the metrics that the backup's alerts need
 */
public record BackupHost(
        String host, @Nullable String directory, @Nullable String retain, int metricsPort) {
    public static final int DEFAULT_METRICS_PORT = 7001;

    /** Throws IllegalArgumentException if a value is invalid. */
    public BackupHost {
        host = HostNames.parse(host);
        Blueprint.requireAbsolute("the backup's directory", directory);
        Address.port(Integer.toString(metricsPort));
        if (retain != null) {
            try {
                DurationUnit.parseWholeMillis(retain, null, DurationUnit.MAX_MILLIS);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "the backup's retain '" + retain + "' is not a duration such as 14d", e);
            }
        }
    }
}

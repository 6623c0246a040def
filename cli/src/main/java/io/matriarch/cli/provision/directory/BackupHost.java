package io.matriarch.cli.provision.directory;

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
    /** Throws IllegalArgumentException if a value is invalid. */
    public BackupHost {
        host = HostNames.parse(host);
        Blueprint.requireAbsolute("the backup's directory", directory);
    }
}

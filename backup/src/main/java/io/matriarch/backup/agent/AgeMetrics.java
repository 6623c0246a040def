package io.matriarch.backup.agent;

import com.sun.net.httpserver.HttpExchange;
import io.matriarch.admin.http.HttpEndpoint;
import io.matriarch.admin.http.PrometheusExport;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.TolerantFileSystem;
import io.micrometer.core.instrument.Gauge;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Exports the age of a backup in Prometheus's text format, over HTTP or as a file for the node exporter. The age is exported as a
 * timestamp, so that it keeps growing in a file that nothing updates.
 */
final class AgeMetrics implements AutoCloseable {
    private final PrometheusExport export = new PrometheusExport();
    private final String id;
    private final long maxAgeMillis;
    private final @Nullable Path file;
    private String written = "";
    private final long startMillis;
    private volatile long currentMillis;
    private volatile long sizeBytes;
    private @Nullable HttpEndpoint endpoint;

    /** {@code file} is null to write no file. */
    AgeMetrics(Path directory, long maxAgeMillis, @Nullable Path file, long startMillis) {
        this.id = idOf(directory);
        this.maxAgeMillis = maxAgeMillis;
        this.file = file;
        this.startMillis = startMillis;
    }

    /**
     * Identifies the backup across restarts. Prometheus's instance label does not, because a pod's address changes. It is a hash, because
     * scrapers send no credentials.
     */
    private static String idOf(Path directory) {
        String location = hostName() + ":" + directory.toAbsolutePath().normalize();
        return UUID.nameUUIDFromBytes(location.getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, 8);
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return System.getenv().getOrDefault("HOSTNAME", "");
        }
    }

    /** Starts serving {@code /metrics} and {@code /readyz}, and returns the port. */
    int listen(InetSocketAddress address) throws IOException {
        HttpEndpoint started = HttpEndpoint.start(address, "/metrics", export);
        started.serve("/readyz", this::respondWithReadiness);
        endpoint = started;
        return started.port();
    }

    private void respondWithReadiness(HttpExchange exchange, boolean isBodyWanted) throws IOException {
        boolean isReady = isReady(System.currentTimeMillis());
        HttpEndpoint.send(
                exchange,
                isBodyWanted,
                isReady ? 200 : 503,
                HttpEndpoint.TEXT,
                isReady ? "ready\n" : "not ready: the backup is behind\n");
    }

    /** Returns whether this process has brought the backup up to date, and it has not become stale since. */
    boolean isReady(long nowMillis) {
        return currentMillis >= startMillis && nowMillis - currentMillis <= maxAgeMillis;
    }

    /** Exports the state in {@code manifest}. Throws IOException if the file cannot be written. */
    void update(BackupManifest manifest) throws IOException {
        sizeBytes = manifest.snapshots().stream()
                        .mapToLong(BackupManifest.Snapshot::sizeBytes)
                        .sum()
                + manifest.logs().stream()
                        .mapToLong(BackupManifest.Log::sizeBytes)
                        .sum();
        currentMillis = manifest.currentMillis();
        // Until the first manifest there are no gauges, because a timestamp of zero would make the alert fire.
        if (export.registry().getMeters().isEmpty()) {
            gauge(
                    "current.timestamp",
                    "seconds",
                    "when the backup last held all committed transactions",
                    () -> currentMillis / 1000.0);
            gauge("max.age", "seconds", "the age above which the backup is stale", () -> maxAgeMillis / 1000.0);
            gauge("size", "bytes", "the size of the retained snapshots and logs", () -> sizeBytes);
        }
        if (file == null) {
            return;
        }
        String next = export.text();
        if (!next.equals(written)) {
            Path temporary = Files.writeString(file.resolveSibling(file.getFileName() + BackupDirectory.TMP), next);
            // No warning: the next export replaces a file that a crash has lost.
            new TolerantFileSystem(new RealFileSystem(), warning -> {}).rename(temporary.toString(), file.toString());
            written = next;
        }
    }

    private void gauge(String name, String unit, String description, Supplier<Number> value) {
        Gauge.builder("matriarch.backup." + name, value)
                .baseUnit(unit)
                .description(description)
                .tag("backup", id)
                .register(export.registry());
    }

    @Override
    public void close() {
        if (endpoint != null) {
            endpoint.close();
        }
    }
}

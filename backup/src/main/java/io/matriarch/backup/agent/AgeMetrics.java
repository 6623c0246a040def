package io.matriarch.backup.agent;

import com.sun.net.httpserver.HttpExchange;
import io.matriarch.admin.http.HttpEndpoint;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.TolerantFileSystem;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Exports the age of a backup in Prometheus's text format, over HTTP or as a file for the node exporter. The age is exported as a
 * timestamp, so that it keeps growing in a file that nothing updates.
 */
final class AgeMetrics implements AutoCloseable {
    private final String labels;
    private final long maxAgeMillis;
    private final @Nullable Path file;
    private volatile String text = "";
    private final long startMillis;
    private volatile long currentMillis;
    private @Nullable HttpEndpoint endpoint;

    /** {@code file} is null to write no file. */
    AgeMetrics(Path directory, long maxAgeMillis, @Nullable Path file, long startMillis) {
        this.labels = "{backup=\"" + idOf(directory) + "\"}";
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
        HttpEndpoint started = HttpEndpoint.start(address, "/metrics", this::respondWithMetrics);
        started.serve("/readyz", this::respondWithReadiness);
        endpoint = started;
        return started.port();
    }

    private void respondWithMetrics(HttpExchange exchange, boolean isBodyWanted) throws IOException {
        respond(exchange, isBodyWanted, 200, text);
    }

    private void respondWithReadiness(HttpExchange exchange, boolean isBodyWanted) throws IOException {
        boolean isReady = isReady(System.currentTimeMillis());
        respond(exchange, isBodyWanted, isReady ? 200 : 503, isReady ? "ready\n" : "not ready: the backup is behind\n");
    }

    /** Returns whether this process has brought the backup up to date, and it has not become stale since. */
    boolean isReady(long nowMillis) {
        return currentMillis >= startMillis && nowMillis - currentMillis <= maxAgeMillis;
    }

    private static void respond(HttpExchange exchange, boolean isBodyWanted, int status, String content)
            throws IOException {
        byte[] body = content.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
        exchange.sendResponseHeaders(status, isBodyWanted ? body.length : -1);
        if (isBodyWanted) {
            exchange.getResponseBody().write(body);
        }
    }

    /** Exports the state in {@code manifest}. Throws IOException if the file cannot be written. */
    void update(BackupManifest manifest) throws IOException {
        long sizeBytes = manifest.snapshots().stream()
                        .mapToLong(BackupManifest.Snapshot::sizeBytes)
                        .sum()
                + manifest.logs().stream()
                        .mapToLong(BackupManifest.Log::sizeBytes)
                        .sum();
        String next = gauge(
                        "current_timestamp_seconds",
                        "when the backup last held all committed transactions",
                        seconds(manifest.currentMillis()))
                + gauge("max_age_seconds", "the age above which the backup is stale", seconds(maxAgeMillis))
                + gauge("size_bytes", "the size of the retained snapshots and logs", Long.toString(sizeBytes));
        boolean isChanged = !next.equals(text);
        text = next;
        currentMillis = manifest.currentMillis();
        if (file != null && isChanged) {
            Path temporary = Files.writeString(file.resolveSibling(file.getFileName() + BackupDirectory.TMP), next);
            // No warning: the next export replaces a file that a crash has lost.
            new TolerantFileSystem(new RealFileSystem(), warning -> {}).rename(temporary.toString(), file.toString());
        }
    }

    private static String seconds(long millis) {
        return BigDecimal.valueOf(millis, 3).toPlainString();
    }

    private String gauge(String suffix, String help, String value) {
        String name = "matriarch_backup_" + suffix;
        return "# HELP " + name + " " + help + "\n# TYPE " + name + " gauge\n" + name + labels + " " + value + "\n";
    }

    @Override
    public void close() {
        if (endpoint != null) {
            endpoint.close();
        }
    }
}

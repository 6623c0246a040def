package io.matriarch.cli.backup;

import com.sun.net.httpserver.HttpExchange;
import io.matriarch.cli.archive.BackupManifest;
import io.matriarch.cli.contact.HttpEndpoint;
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
    private @Nullable HttpEndpoint endpoint;

    /** {@code file} is null to write no file. */
    AgeMetrics(Path directory, long maxAgeMillis, @Nullable Path file) {
        String path = directory.toAbsolutePath().normalize().toString();
        this.labels = "{host=" + quoted(hostName()) + ",directory=" + quoted(path) + "}";
        this.maxAgeMillis = maxAgeMillis;
        this.file = file;
    }

    /** Identifies the backup across restarts. Prometheus's instance label does not, because a pod's address changes. */
    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return System.getenv().getOrDefault("HOSTNAME", "");
        }
    }

    private static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    /** Starts serving {@code /metrics}, and returns the port. */
    int listen(InetSocketAddress address) throws IOException {
        HttpEndpoint started = HttpEndpoint.start(address, "/metrics", this::respond);
        endpoint = started;
        return started.port();
    }

    private void respond(HttpExchange exchange, boolean isBodyWanted) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
        exchange.sendResponseHeaders(200, isBodyWanted ? body.length : -1);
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

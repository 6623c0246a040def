package io.matriarch.backup.agent;

import io.matriarch.admin.connection.Address;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.storage.FileSystem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** One run of a backup: locks the directory, runs the agent and exports its metrics. */
public final class BackupJob {
    private final BackupSource source;
    private final BackupSettings settings;
    private final Monitoring monitoring;
    private final BackupListener listener;
    private volatile @Nullable BackupAgent agent;
    private boolean hasMetricsFailed;

    /**
     * The destinations of the metrics.
     *
     * @param address the address to serve them at; null for none
     * @param file the file to write them to; null for none
     * @param maxAgeMillis the age of the backup at which the alert fires
     */
    public record Monitoring(
            @Nullable Address address, @Nullable Path file, long maxAgeMillis) {}

    public BackupJob(BackupSource source, BackupSettings settings, Monitoring monitoring, BackupListener listener) {
        this.source = source;
        this.settings = settings;
        this.monitoring = monitoring;
        this.listener = listener;
    }

    /**
     * Writes to {@code root} until the backup is current or, if it follows the leader, until it is stopped.
     *
     * @param onStart runs as soon as {@link #stop} has an effect
     * @throws BackupException if the backup cannot continue
     */
    public void run(Path root, FileSystem files, Runnable onStart) throws IOException, InterruptedException {
        try (BackupDirectory directory = BackupDirectory.open(root, files, listener::warning);
                AgeMetrics metrics = monitoring.address() == null && monitoring.file() == null
                        ? null
                        : new AgeMetrics(
                                root, monitoring.maxAgeMillis(), monitoring.file(), System.currentTimeMillis())) {
            BackupAgent created =
                    new BackupAgent(directory, source, settings, listener, manifest -> export(metrics, manifest));
            agent = created;
            if (metrics != null && monitoring.address() != null) {
                listen(metrics, monitoring.address());
            }
            onStart.run();
            BackupManifest manifest = created.run();
            if (!manifest.snapshots().isEmpty()) {
                listener.finished(root, manifest);
            }
        } catch (AccessDeniedException e) {
            throw new BackupException(
                    FileErrors.describe(e) + (Files.exists(root) ? ". " + BackupDirectory.ownerAdvice(root) : ""));
        }
    }

    /** Makes {@link #run} publish what it has received, and return. Thread-safe. */
    public void stop() {
        BackupAgent running = agent;
        if (running != null) {
            running.stop();
        }
    }

    private void listen(AgeMetrics metrics, Address address) {
        InetSocketAddress resolved = address.resolve();
        try {
            listener.metricsAt(
                    "http://" + new Address(resolved.getHostString(), metrics.listen(resolved)) + "/metrics");
        } catch (IOException e) {
            throw new BackupException(
                    "cannot listen on " + address + ": " + e.getMessage() + ". Choose another --metrics address.");
        }
    }

    /** A failure to write the metrics does not stop the backup. The stale file makes the alert fire. */
    private void export(@Nullable AgeMetrics metrics, BackupManifest manifest) {
        try {
            if (metrics != null) {
                metrics.update(manifest);
            }
        } catch (IOException e) {
            if (!hasMetricsFailed) {
                listener.warning("cannot write --metrics-file " + monitoring.file() + ": " + FileErrors.describe(e));
            }
            hasMetricsFailed = true;
        }
    }
}

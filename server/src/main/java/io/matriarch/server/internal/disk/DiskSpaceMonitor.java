package io.matriarch.server.internal.disk;

import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.link.Periodic;
import io.matriarch.server.metrics.Family;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.wire.ServerId;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors the free space on a server's disks, exports it as metrics and warns when it is low. A hanging disk can block a measurement,
 * so each one runs on its own thread and readers get the last result.
 */
public final class DiskSpaceMonitor {
    /** System property: the disk usage in percent at which the warning starts. */
    static final String THRESHOLD_PROPERTY = "matriarch.diskWarnPercent";

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceMonitor.class);
    private static final int DEFAULT_THRESHOLD_PERCENT = 90;
    private static final int INTERVAL_SECONDS = 2;
    private static final Executor THREADS = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            2L * INTERVAL_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            new DefaultThreadFactory("matriarch-disk-room", true));
    private static final long REMINDER_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final ServerId self;
    private final Path dataDir;
    private final Path logDir;
    private final Function<Path, DiskUsage> probe;
    private final int thresholdPercent = Integer.getInteger(THRESHOLD_PROPERTY, DEFAULT_THRESHOLD_PERCENT);
    private final AtomicBoolean isMeasuring = new AtomicBoolean();
    private volatile Map<String, DiskUsage> disks = Map.of();
    private volatile List<String> warnings = List.of();
    private volatile Runnable purge = () -> {};

    /** The highest usage that was logged since space became low; -1 while space is not low. */
    private int loggedPercent = -1;

    private long loggedNanos;
    /** The newest snapshot at the last request for a purge. */
    private @Nullable File purgedAt;

    /** Creates a monitor. {@code probe} measures the disk of a directory. */
    public DiskSpaceMonitor(ServerId self, Path dataDir, Path logDir, Function<Path, DiskUsage> probe) {
        this.self = self;
        this.dataDir = dataDir;
        this.logDir = logDir;
        this.probe = probe;
    }

    /** Measures now, and then periodically for as long as {@code loop} runs. */
    public static DiskSpaceMonitor monitor(ServerConfig config, Metrics metrics, EventLoop loop) {
        DiskSpaceMonitor monitor =
                new DiskSpaceMonitor(config.self(), config.dataDir(), config.dataLogDir(), DiskUsage::of);
        monitor.measure();
        metrics.family(
                "matriarch_disk_free_bytes",
                Family.Type.GAUGE,
                "free disk space for snapshots (key=data) and the transaction log (key=log), in bytes",
                () -> monitor.samples(DiskUsage::availableBytes));
        metrics.family(
                "matriarch_disk_size_bytes",
                Family.Type.GAUGE,
                "size of the disks for snapshots (key=data) and the transaction log (key=log), in bytes",
                () -> monitor.samples(DiskUsage::sizeBytes));
        Periodic.run(loop, Duration.ofSeconds(INTERVAL_SECONDS), monitor::measureInBackground);
        return monitor;
    }

    /** Returns one warning for each disk that was low on space at the last measurement. */
    public List<String> warnings() {
        return warnings;
    }

    /** Runs {@code task} when space becomes low, and after each new snapshot while it stays low. The task must not block. */
    void whenPurgeMayHelp(Runnable task) {
        purge = task;
    }

    private List<Family.Sample> samples(ToLongFunction<DiskUsage> value) {
        return disks.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(disk -> new Family.Sample(
                        Map.of("key", disk.getKey()), new Family.Amount(value.applyAsLong(disk.getValue()))))
                .toList();
    }

    private void measureInBackground() {
        if (isMeasuring.compareAndSet(false, true)) {
            THREADS.execute(this::measure);
        }
    }

    /** Takes one measurement. Calls must not overlap. */
    public void measure() {
        try {
            DiskUsage data = probe.apply(dataDir);
            DiskUsage log = logDir.equals(dataDir) ? data : probe.apply(logDir);
            File snapshot = newestSnapshot();
            List<String> found = new ArrayList<>();
            String ofData = data.warning(thresholdPercent, snapshot == null ? 0 : snapshot.length());
            String ofLog = logDir.equals(dataDir) ? null : log.warning(thresholdPercent, 0);
            if (ofData != null) {
                found.add(ofData);
            }
            if (ofLog != null) {
                found.add(ofLog);
            }
            disks = Map.of("data", data, "log", log);
            warnings = List.copyOf(found);
            log(Math.max(data.usedPercent(), log.usedPercent()));
            if (found.isEmpty()) {
                purgedAt = null;
            } else if (snapshot != null && !snapshot.equals(purgedAt)) {
                purgedAt = snapshot;
                purge.run();
            }
        } finally {
            isMeasuring.set(false);
        }
    }

    /** Logs when space becomes low, with each further percent, and as a reminder. */
    private void log(int usedPercent) {
        long now = System.nanoTime();
        if (warnings.isEmpty()) {
            if (loggedPercent >= 0 && usedPercent < loggedPercent - 1) {
                // The margin keeps a disk that hovers at the threshold from filling the log.
                LOG.info("server {} has enough disk space again: {} % used", self, usedPercent);
                loggedPercent = -1;
            }
        } else if (usedPercent > loggedPercent || now - loggedNanos >= REMINDER_NANOS) {
            warnings.forEach(warning -> LOG.warn("server {}: {}", self, warning));
            loggedPercent = usedPercent;
            loggedNanos = now;
        }
    }

    private @Nullable File newestSnapshot() {
        File[] snapshots = dataDir.resolve("version-2").toFile().listFiles((dir, name) -> name.startsWith("snapshot."));
        // Names end in a hexadecimal zxid without leading zeros.
        return snapshots == null
                ? null
                : Arrays.stream(snapshots)
                        .max(Comparator.comparingInt((File file) ->
                                        file.getName().split("\\.", -1)[1].length())
                                .thenComparing(File::getName))
                        .orElse(null);
    }
}

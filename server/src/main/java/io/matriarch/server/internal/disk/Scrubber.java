package io.matriarch.server.internal.disk;

import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.metrics.Counter;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.server.metrics.ServerWarnings;
import io.matriarch.storage.ForwardingFileSystem;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.Scrub;
import io.matriarch.storage.StorageException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scrubs the server's files in the background at a limited rate. If a restart would need a damaged file, it has the server write a
 * new snapshot from memory, after which no restart needs that file.
 */
public final class Scrubber {
    /** System property: the read rate of the scrub; 0 turns it off. */
    static final String RATE_PROPERTY = "matriarch.scrub.bytesPerSecond";

    /** System property: the pause between two passes. */
    static final String INTERVAL_PROPERTY = "matriarch.scrub.intervalSeconds";

    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final long DEFAULT_BYTES_PER_SECOND = 4L << 20;
    private static final long DEFAULT_INTERVAL_SECONDS = 6 * 3600;

    /** The pause before the first pass, and before the pass that verifies a repair. */
    private static final long SHORT_PAUSE_SECONDS = 300;

    private final ServerConfig config;
    private final Runnable requestSnapshot;
    private final long bytesPerSecond;
    private final long intervalSeconds;
    private final CountDownLatch halted = new CountDownLatch(1);
    private final Counter passes;
    private final Counter repairs;
    private volatile Scrub.Result result = new Scrub.Result(List.of(), null);

    private Scrubber(ServerConfig config, Runnable requestSnapshot, Metrics metrics) {
        this.config = config;
        this.requestSnapshot = requestSnapshot;
        this.bytesPerSecond = property(RATE_PROPERTY, 0, DEFAULT_BYTES_PER_SECOND);
        this.intervalSeconds = property(INTERVAL_PROPERTY, 1, DEFAULT_INTERVAL_SECONDS);
        this.passes =
                metrics.counter("matriarch_scrub_passes", "completed passes over the retained snapshots and logs");
        this.repairs = metrics.counter("matriarch_scrub_repairs", "snapshots requested to replace damaged files");
        metrics.gauge(
                "matriarch_scrub_damaged_files",
                "damaged snapshots and logs in the last pass",
                () -> result.damagedFiles().size());
        metrics.gauge(
                "matriarch_scrub_restart_at_risk",
                "1 if the last pass found that a restart could not load the data",
                () -> result.restartProblem() == null ? 0 : 1);
    }

    /** Starts the scrub, which ends with the server. */
    @SuppressWarnings("FutureReturnValueIgnored")
    public // counting down cannot fail
    static void begin(
            ServerConfig config,
            Metrics metrics,
            ServerWarnings warnings,
            Runnable requestSnapshot,
            CompletableFuture<?> halted) {
        Scrubber scrubber = new Scrubber(config, requestSnapshot, metrics);
        if (scrubber.bytesPerSecond > 0) {
            warnings.register(scrubber::warnings);
            halted.whenComplete((reason, failure) -> scrubber.halted.countDown());
            Thread thread = new Thread(scrubber::run, "matriarch-" + config.self() + "-scrub");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static long property(String name, long least, long fallback) {
        String text = System.getProperty(name);
        if (text != null && text.matches("[0-9]{1,15}") && Long.parseLong(text) >= least) {
            return Long.parseLong(text);
        } else if (text != null) {
            LOG.warn(
                    "Invalid value '{}' for {}: expected a whole number of at least {}. Using {}.",
                    text,
                    name,
                    least,
                    fallback);
        }
        return fallback;
    }

    private List<String> warnings() {
        Scrub.Result last = result;
        if (last.restartProblem() != null) {
            return List.of("a restart could not load its data: " + last.restartProblem()
                    + ". Do not restart it before it has written a new snapshot");
        }
        return last.damagedFiles().stream()
                .map(file -> file + ". No restart needs this file. Check the disk")
                .toList();
    }

    private void run() {
        long shortPause = Math.min(SHORT_PAUSE_SECONDS, intervalSeconds);
        try {
            long pause = shortPause;
            while (!halted.await(pause, TimeUnit.SECONDS)) {
                pause = pass() ? intervalSeconds : shortPause;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether a restart could load the data. */
    private boolean pass() {
        Scrub scrub = new Scrub(new Throttled(), StorageSetup.options(config));
        try {
            Scrub.Result found = scrub.run();
            if (found.restartProblem() != null || !found.damagedFiles().isEmpty()) {
                found = scrub.run(); // files may have been purged or replaced during the first pass
            }
            report(found);
            return found.restartProblem() == null;
        } catch (IOException | StorageException e) {
            if (halted.getCount() > 0) {
                LOG.warn("server {}: the scrub failed and will be retried: {}", config.self(), e.toString());
            }
            return false;
        }
    }

    private void report(Scrub.Result found) {
        for (String file : found.damagedFiles()) {
            if (!result.damagedFiles().contains(file)) {
                LOG.warn("server {}: scrub: {}. Check the disk", config.self(), file);
            }
        }
        if (found.restartProblem() != null) {
            LOG.warn(
                    "server {}: scrub: a restart could not load the data: {}. Writing a new snapshot to repair this",
                    config.self(),
                    found.restartProblem());
            repairs.increment();
            requestSnapshot.run();
        } else if (result.restartProblem() != null) {
            LOG.info("server {}: scrub: the data is repaired; no restart needs a damaged file", config.self());
        }
        result = found;
        passes.increment();
    }

    /** The real file system, with a pause after each read. */
    private final class Throttled extends ForwardingFileSystem {
        Throttled() {
            super(new RealFileSystem());
        }

        @Override
        public ReadableFile openForReading(String path) throws IOException {
            ReadableFile file = super.openForReading(path);
            return new ReadableFile() {
                @Override
                public long size() throws IOException {
                    return file.size();
                }

                @Override
                public int read(long position, ByteBuffer target) throws IOException {
                    int count = file.read(position, target);
                    pauseFor(count);
                    return count;
                }

                @Override
                public void close() throws IOException {
                    file.close();
                }
            };
        }

        private void pauseFor(int bytes) throws InterruptedIOException {
            try {
                if (!halted.await(TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond, TimeUnit.NANOSECONDS)) {
                    return;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw new InterruptedIOException("the server has stopped");
        }
    }
}

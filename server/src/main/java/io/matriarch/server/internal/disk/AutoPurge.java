package io.matriarch.server.internal.disk;

import io.matriarch.server.config.DataKeys;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.storage.Purge;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StorageException;
import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges old snapshots and logs at startup, at a fixed interval ({@code autopurge.*}), and early when disk space is low. Snapshots are
 * validated on a dedicated thread. Files are deleted on the storage thread, so that no file is replaced concurrently. A failed purge is
 * logged and retried at the next interval, because it affects only disk space.
 */
public final class AutoPurge {
    /** Operators refer to this name in logging configurations (conf/logback_sample.xml). */
    private static final Logger LOG = LoggerFactory.getLogger("io.matriarch.server.AutoPurge");

    private final ServerId self;
    private final Executor storageThread;
    private final CompletableFuture<?> halted;
    private final Purge purge;
    private final long intervalMillis;
    /** Triggers the next purge early. */
    private final Semaphore wakeups = new Semaphore(0);

    /** The findings of the last purge. They are not logged again, because the interval can be milliseconds. */
    private List<String> reported = List.of();

    private AutoPurge(
            ServerId self, Executor storageThread, CompletableFuture<?> halted, Purge purge, long intervalMillis) {
        this.self = self;
        this.storageThread = storageThread;
        this.halted = halted;
        this.purge = purge;
        this.intervalMillis = intervalMillis;
    }

    /** Starts the purge thread if the configuration enables it. The thread stops with the server. */
    @SuppressWarnings("FutureReturnValueIgnored")
    public // releasing a permit cannot fail
    static void begin(
            ServerConfig config, DiskSpaceMonitor diskSpace, Executor storageThread, CompletableFuture<?> halted) {
        long intervalMillis = DataKeys.purgeIntervalMillis(config);
        if (intervalMillis <= 0) {
            return;
        }
        Purge purge = new Purge(
                new RealFileSystem(),
                StorageSetup.options(config),
                config.storage().retainedSnapshots());
        AutoPurge auto = new AutoPurge(config.self(), storageThread, halted, purge, intervalMillis);
        diskSpace.whenPurgeMayHelp(auto.wakeups::release);
        halted.whenComplete((reason, failure) -> auto.wakeups.release());
        Thread thread = new Thread(auto::run, "matriarch-" + config.self() + "-purge");
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        while (!halted.isDone()) {
            once();
            try {
                if (wakeups.tryAcquire(intervalMillis, TimeUnit.MILLISECONDS)) {
                    wakeups.drainPermits();
                }
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void once() {
        try {
            Purge.Plan plan = purge.plan();
            for (String broken : unreported(plan.broken())) {
                LOG.warn(
                        "server {}: snapshot {} cannot be read and does not count as a retained snapshot;"
                                + " inspect it with 'matriarch snapshot'",
                        self,
                        broken);
            }
            if (!plan.removable().isEmpty()) {
                // Purge is not thread-safe, and plans must not queue up behind a slow disk.
                CompletableFuture<Boolean> performed = new CompletableFuture<>();
                storageThread.execute(() -> {
                    try {
                        perform(plan);
                    } finally {
                        performed.complete(true);
                    }
                });
                CompletableFuture.anyOf(performed, halted)
                        .exceptionally(failure -> false)
                        .join();
            }
        } catch (IOException | StorageException e) {
            for (String failure : unreported(List.of(e.toString()))) {
                LOG.warn("server {}: cannot purge old snapshots and logs, will retry later: {}", self, failure);
            }
        }
    }

    private List<String> unreported(List<String> findings) {
        List<String> earlier = reported;
        reported = findings;
        return findings.stream().filter(finding -> !earlier.contains(finding)).toList();
    }

    private void perform(Purge.Plan plan) {
        try {
            int count = purge.perform(plan);
            LOG.info(
                    "server {} purged {} old snapshot and log files and retains {} snapshots [Purge task completed.]",
                    self,
                    count,
                    plan.kept().size());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot purge old snapshots and logs: " + e, e);
        }
    }
}

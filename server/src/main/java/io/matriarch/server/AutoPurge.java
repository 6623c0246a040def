package io.matriarch.server;

import io.matriarch.server.config.ServerConfig;
import io.matriarch.storage.Purge;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StorageException;
import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes old snapshots and logs at the start and every so many hours after it ({@code autopurge.*}), and early when
 * disk space is low. Snapshots are read on a thread of their own; files are deleted on the storage thread, so that
 * nothing is replaced meanwhile. A purge that fails is told, and tried again the next time: nothing depends on it but
 * space.
 */
final class AutoPurge {
    private static final Logger LOG = LoggerFactory.getLogger(AutoPurge.class);

    private final ServerId self;
    private final ServerHost host;
    private final Purge purge;
    private final long intervalMillis;
    /** Ends the wait for the next purge. */
    private final Semaphore wakeups = new Semaphore(0);

    private AutoPurge(ServerId self, ServerHost host, Purge purge, long intervalMillis) {
        this.self = self;
        this.host = host;
        this.purge = purge;
        this.intervalMillis = intervalMillis;
    }

    /** Begins if the configuration wants it; ends with the server. */
    @SuppressWarnings("FutureReturnValueIgnored") // releasing a permit cannot fail
    static void begin(ServerConfig config, ServerHost host) {
        int hours = config.storage().purgeIntervalHours();
        if (hours <= 0) {
            return;
        }
        Purge purge = new Purge(
                new RealFileSystem(),
                StorageSetup.options(config),
                config.storage().retainedSnapshots());
        AutoPurge auto = new AutoPurge(config.self(), host, purge, TimeUnit.HOURS.toMillis(hours));
        host.admin().meters().room().whenPurgeMayHelp(auto.wakeups::release);
        host.halted().whenComplete((reason, failure) -> auto.wakeups.release());
        Thread thread = new Thread(auto::run, "matriarch-" + config.self() + "-purge");
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        while (!host.halted().isDone()) {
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
            for (String broken : plan.broken()) {
                LOG.warn(
                        "server {}: snapshot {} cannot be read and does not count as a retained snapshot;"
                                + " inspect it with 'matriarch snapshot'",
                        self,
                        broken);
            }
            if (!plan.removable().isEmpty()) {
                host.onStorage(() -> perform(plan));
            }
        } catch (IOException | StorageException e) {
            LOG.warn(
                    "server {}: cannot purge old snapshots and logs, will retry later: {}",
                    self,
                    e.toString());
        }
    }

    private void perform(Purge.Plan plan) {
        try {
            int count = purge.perform(plan);
            LOG.info(
                    "server {} purged {} old snapshot and log files and retains {} snapshots",
                    self,
                    count,
                    plan.kept().size());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot purge old snapshots and logs: " + e, e);
        }
    }
}

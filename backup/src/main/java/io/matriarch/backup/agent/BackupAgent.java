package io.matriarch.backup.agent;

import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.observer.LeaderSearch;
import io.matriarch.admin.observer.ObserverConnection;
import io.matriarch.admin.observer.QuorumConnector;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.wire.MalformedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a backup: finds the leader, synchronizes with it, and with {@code --follow} streams from one leader after the other.
 *
 * <p>Only one command can write to a directory. The checkpoint and snapshot intervals, and the behavior after faults, are in
 * docs/reference/restore.md.
 */
final class BackupAgent {
    /** Observer ids are random and far above those of members, so that they collide neither with a server nor with another backup. */
    private static final long MIN_ID = 1_000_000_000L;

    private static final int MAX_INCONSISTENT_TREES = 2;
    private static final int MAX_ATTEMPTS_ONCE = 5;
    private static final long FIRST_DISK_RETRY_MILLIS = 500;
    private static final long MAX_DISK_RETRY_MILLIS = 300_000;

    private final BackupDirectory directory;
    private final LeaderSearch search;
    private final BackupSettings settings;
    private final BackupListener listener;
    private final Consumer<BackupManifest> onManifest;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile @Nullable ObserverConnection connection;
    private BackupCatalog catalog;
    private boolean wantsTree;
    private boolean isTreeOnlyProof;
    private int inconsistentTrees;
    private int diskFailures;

    /** Opens the backup. {@code onManifest} receives its manifest now and after each change. */
    BackupAgent(
            BackupDirectory directory,
            BackupSource source,
            BackupSettings settings,
            BackupListener listener,
            Consumer<BackupManifest> onManifest)
            throws IOException {
        this.directory = directory;
        this.search = new LeaderSearch(source);
        this.settings = settings;
        this.listener = listener;
        this.onManifest = onManifest;
        catalog = new BackupCatalog(directory, settings, listener);
        catalog.deleteTemporary();
        onManifest.accept(catalog.manifest());
    }

    /**
     * Runs until the backup is current or, with {@code --follow}, until {@link #stop}. Returns the final manifest.
     *
     * @throws BackupException if the backup failed and is not retried
     */
    BackupManifest run() throws InterruptedException {
        while (stopped.getCount() > 0) {
            try {
                if (attempt()) {
                    return catalog.manifest();
                }
            } catch (CannotVerifyException e) {
                retryAfter(String.valueOf(e.getMessage()));
            } catch (UncheckedIOException e) {
                recoverDisk(e.getCause());
            } finally {
                onManifest.accept(catalog.manifest());
            }
        }
        if (!settings.isFollowing()) {
            throw new BackupException(
                    "stopped before the backup was current. What it already held is intact. Run the command again.");
        }
        return catalog.manifest();
    }

    /** Makes {@link #run} publish what it has received and return. Thread-safe. */
    void stop() {
        stopped.countDown();
        ObserverConnection open = connection;
        if (open != null) {
            open.close();
        }
    }

    /** Uses one connection to the leader. Returns whether a one-shot backup is complete. */
    private boolean attempt() throws CannotVerifyException, InterruptedException {
        LeaderSearch.Target servers = search.target();
        long ownId = ThreadLocalRandom.current().nextLong(MIN_ID, 2 * MIN_ID);
        ObserverConnection leader = search.join(servers, ownId, settings.isFollowing(), joined -> joined);
        connection = leader;
        BackupWriter writer = new BackupWriter(directory, catalog, settings, listener);
        // The connection closes first, so that the leader does not wait for the disk.
        try (writer;
                leader) {
            if (stopped.getCount() == 0 || !transfer(leader, writer, servers.connector())) {
                return false;
            }
        } catch (IOException | MalformedException e) {
            String why = e.getMessage() == null ? "it closed the connection" : e.getMessage();
            throw new CannotVerifyException(
                    "lost the leader, server " + leader.leaderSid() + " at " + leader.leader() + ": " + why);
        } finally {
            wantsTree |= writer.needsTree();
        }
        return !wantsTree;
    }

    /** Returns whether a one-shot backup has caught up. */
    private boolean transfer(ObserverConnection leader, BackupWriter writer, QuorumConnector connector)
            throws IOException, InterruptedException {
        LeaderStream stream = new LeaderStream(leader, directory, catalog.manifest(), writer, listener, settings);
        LeaderStream.Outcome outcome =
                stream.synchronize(wantsTree, isTreeOnlyProof, inconsistentTrees >= MAX_INCONSISTENT_TREES);
        wantsTree = outcome != LeaderStream.Outcome.CURRENT;
        isTreeOnlyProof = outcome == LeaderStream.Outcome.UNPROVEN;
        inconsistentTrees = outcome == LeaderStream.Outcome.INCONSISTENT ? inconsistentTrees + 1 : 0;
        if (wantsTree) {
            return false;
        } else if (!settings.isFollowing()) {
            leader.close();
            writer.checkpoint();
            return true;
        }
        long startMillis = catalog.manifest().currentMillis();
        stream.follow(connector.timeoutMillis(), () -> {
            if (catalog.manifest().currentMillis() != startMillis) {
                search.succeeded();
                diskFailures = 0;
            }
            onManifest.accept(catalog.manifest());
        });
        return false;
    }

    private void retryAfter(String problem) throws InterruptedException {
        int failures = search.failed();
        if (!settings.isFollowing() && failures >= MAX_ATTEMPTS_ONCE) {
            throw new BackupException(problem);
        } else if (settings.isFollowing() && stopped.getCount() > 0) {
            listener.retrying(problem, failures);
        }
        pause(search.retryMillis());
    }

    /** Returns to the state in the manifest on disk, and frees what space it can. */
    private void recoverDisk(@Nullable IOException failure) throws InterruptedException {
        String problem = "cannot write to " + directory.root() + ": " + FileErrors.describe(failure)
                + ". What the backup already holds is intact. "
                + (failure instanceof AccessDeniedException
                        ? BackupDirectory.ownerAdvice(directory.root())
                        : "Check the disk, free space, or lower --retain.");
        try {
            catalog = new BackupCatalog(directory, settings, listener);
            catalog.reclaim();
        } catch (IOException e) {
            // Records after the listed ones may remain in the last log, and a new log would repeat them.
            throw new BackupException(problem);
        }
        if (!settings.isFollowing()) {
            throw new BackupException(problem);
        }
        listener.warning(problem + " Retrying.");
        // Each retry may cost the leader a snapshot.
        pause(LeaderSearch.doubled(FIRST_DISK_RETRY_MILLIS, ++diskFailures, MAX_DISK_RETRY_MILLIS));
    }

    private void pause(long millis) throws InterruptedException {
        boolean _ = stopped.await(millis, TimeUnit.MILLISECONDS);
    }
}

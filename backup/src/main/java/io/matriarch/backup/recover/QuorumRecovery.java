package io.matriarch.backup.recover;

import io.matriarch.admin.report.Outcome;
import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.FreshEpoch;
import io.matriarch.backup.archive.RestorableRange;
import io.matriarch.backup.recover.Survivor.History;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.server.DirectoryLocks;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.StorageException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Makes a stopped survivor the only member of a new ensemble, if no other survivor is a better choice.
 *
 * <p>Survivors are ordered as in an election: the higher {@code currentEpoch} wins, then the higher zxid.
 *
 * <p>An interrupted run leaves either the old history or the recovered one, and can be repeated.
 */
public final class QuorumRecovery {
    /** A lost quorum is an outage, so a survivor's last transaction is recent. */
    private static final Duration MAX_PLAUSIBLE_AGE = Duration.ofDays(1);

    private final RecoverySettings settings;
    private final RecoveryOutput output;
    private final LocalServer server;

    public QuorumRecovery(RecoverySettings settings, FileSystem files, RecoveryOutput output) {
        this.settings = settings;
        this.output = output;
        this.server = new LocalServer(settings.config(), settings.zooCfg(), files, output::warn);
    }

    /**
     * Compares the survivors, and recovers the server if the settings confirm it. An interrupted run can be repeated.
     *
     * @return PARTLY_DONE if the database is recovered, and zoo.cfg still lists the former members
     * @throws RefusedException if the recovery is unsafe or impossible; nothing was changed
     * @throws StorageException if the disk fails; the recovery is incomplete, and no data was lost
     */
    public Outcome run() throws RefusedException, InterruptedException {
        DirectoryLocks locks = server.lock(!settings.isConfirmed());
        try {
            Membership membership = server.readMembership();
            return compareAndRecover(
                    membership,
                    new RunningSurvivors(settings.config(), membership.lastSeen(), settings.network())
                            .find(settings.running()));
        } finally {
            if (locks != null) {
                locks.close();
            }
        }
    }

    private Outcome compareAndRecover(Membership membership, List<Survivor> running)
            throws RefusedException, InterruptedException {
        long examinedNanos = System.nanoTime();
        RecoveryText text = new RecoveryText(output);
        StoredSurvivors stored = new StoredSurvivors(server.config());
        Survivor own = stored.own();
        History history = usableHistory(own);
        if (isComplete(history)) {
            output.line("Server " + own.sid() + " is already recovered, in epoch " + history.currentEpoch() + ".");
            new NextSteps(output, server, settings).print(true);
            return Outcome.DONE;
        }
        List<Survivor> survivors = new ArrayList<>(running);
        settings.stored().forEach(location -> survivors.add(stored.other(location)));
        Comparison comparison = new Comparison(own, survivors, membership);
        text.survivors(comparison);
        comparison.requireNoQuorum(settings.isForced());
        if (!settings.isForced()) {
            comparison.requireNewest();
        }
        FreshEpoch fresh = FreshEpoch.after(
                Math.max(comparison.highestEpoch(), settings.seenEpoch()),
                history.lastWritten(),
                MAX_PLAUSIBLE_AGE,
                Instant.now());
        long epoch = fresh.epoch();
        if (epoch > FreshEpoch.HIGHEST) {
            throw new RefusedException("Epoch " + epoch + " would leave too few epochs below the limit of "
                    + Epochs.LAST + ". Check the clock, --above and the acceptedEpoch files.");
        }
        text.loss(comparison, server);
        if (fresh.doubt() != null) {
            output.paragraph("Warning: " + fresh.doubt() + " Check the clock, and see --above.");
        }
        int waitMillis = settings.skipsWait() ? 0 : longestLeaseMillis(comparison);
        if (settings.isConfirmed()) {
            awaitLeases(waitMillis, examinedNanos);
            FreshEpoch.reserve();
            output.enter(
                    "The recovery is incomplete, and no data was lost. Run the command again before you start the server.");
            return recover(epoch);
        }
        text.plan(server, epoch, waitMillis);
        return Outcome.DONE;
    }

    /** The owner of a lease may be known only to the lost servers, and no survivor's data shows when they stopped. */
    private int longestLeaseMillis(Comparison comparison) {
        return comparison.all().stream()
                .map(Survivor::history)
                .filter(Objects::nonNull)
                .mapToInt(History::leaseMillis)
                .reduce(settings.config().maxSessionTimeoutMillis(), Math::max);
    }

    /**
     * No lease has been renewed since {@code examinedNanos}, when there was no quorum. Unlike a restore, the command can therefore do the
     * waiting, and the server accepts sessions as soon as it starts. No file changes before the wait is over.
     */
    private void awaitLeases(int waitMillis, long examinedNanos) throws InterruptedException {
        long endNanos = examinedNanos + TimeUnit.MILLISECONDS.toNanos(waitMillis);
        if (endNanos - System.nanoTime() > 0) {
            output.paragraph("Waiting up to " + waitMillis
                    + " ms, the longest session timeout that a client can have,"
                    + " so that old leases run out. If the quorum was lost longer ago, --no-wait is safe.");
            TimeUnit.NANOSECONDS.sleep(endNanos - System.nanoTime());
        }
    }

    private History usableHistory(Survivor own) throws RefusedException {
        History history = own.history();
        if (history == null) {
            throw new RefusedException("Cannot load the data of " + own.name() + ": " + own.problem()
                    + "\nRecover another survivor, or restore a backup." + salvage(server.zooCfg()));
        } else if (history.isEmpty()) {
            throw new RefusedException(
                    "There is no data on " + own.name() + ". Recover another survivor, or restore a backup.");
        }
        return history;
    }

    /** Returns the way to the newest state that a damaged history still holds. */
    private static String salvage(Path zooCfg) {
        try {
            List<RestorableRange> ranges = Archive.open(zooCfg).ranges();
            RestorableRange newest = ranges.get(ranges.size() - 1);
            return " If there is neither, this server's data is intact up to zxid " + newest.last() + " ("
                    + Instant.ofEpochMilli(newest.lastMillis())
                    + "). To accept the loss of all later writes, run this command, and follow the steps that it prints:\n  "
                    + ShellWords.line(List.of(
                            "matriarch",
                            "restore",
                            "--from",
                            zooCfg,
                            "--at",
                            newest.last(),
                            "--data-dir",
                            "salvaged",
                            "--yes"));
        } catch (IOException nothingLeft) {
            return " No state of this server can be read; see 'Damaged file' in docs/guide/disaster-recovery.md.";
        }
    }

    /** Whether an earlier run has finished, and the server has not served since. */
    private boolean isComplete(History history) {
        long epoch = history.ensemble().recoveryEpoch();
        return server.members().members().size() == 1
                && history.currentEpoch() == epoch
                && history.last().equals(Zxid.ofRestored(epoch));
    }

    private Outcome recover(long epoch) {
        String copy = server.recoverDatabase(epoch);
        output.paragraph("Recovered the database of server " + server.config().self() + " in epoch " + epoch + ". "
                + (copy == null
                        ? "An earlier run saved the old history in version-2/former.N."
                        : "The old history is saved in " + copy + "."));
        boolean isOnlyMember = rewriteConfig();
        new NextSteps(output, server, settings).print(isOnlyMember);
        return Outcome.DONE.andChange(Outcome.of(isOnlyMember));
    }

    private boolean rewriteConfig() {
        if (!server.isConfigWritable()) {
            output.line(server.zooCfg() + " is read-only, and still lists the former members.");
            return false;
        }
        try {
            String copy = server.recoverMembership();
            output.line("It is the only member in " + server.zooCfg() + ". The old file is saved as " + copy + ".");
            return true;
        } catch (IOException e) {
            // A file that is mounted into a container on its own appears writable, but cannot be replaced.
            output.line(server.zooCfg() + " could not be replaced (" + e.getMessage()
                    + "), and still lists the former members.");
            return false;
        }
    }
}

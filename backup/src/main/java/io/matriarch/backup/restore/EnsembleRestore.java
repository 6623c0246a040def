package io.matriarch.backup.restore;

import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.http.AdminClient;
import io.matriarch.admin.report.Outcome;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.core.tree.DataTree;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.SnapshotScan;
import io.matriarch.storage.StoredFile;
import io.matriarch.storage.TolerantFileSystem;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the database of a running Matriarch ensemble through the leader's restore command, after saving the current one.
 *
 * <p>If the response is lost, it checks the outcome on the ensemble. The rules for undoing a restore are in docs/reference/restore.md.
 */
final class EnsembleRestore {
    private static final String VERSIONED = "version-2";
    /** A poll that starts this close to the deadline can miss it although the session is healthy. */
    private static final int LAST_POLL_MILLIS = 1000;

    private static final int POLL_MILLIS = 500;
    private static final long RECENT_MILLIS = 3_600_000;

    private final LiveEnsemble live;
    private final AdminClient admin;
    private final RestoreSettings settings;
    private final RestoreSettings.Database database;
    private final boolean waitsForLeases;
    private final RestoreOutput output;
    private final FileSystem files;

    /** The longest session timeout in the saved database. The wait for leases is rarely longer. */
    private int longestTimeoutMillis;

    /** The znode /zookeeper of the saved database, which has the restore marker ({@link RestoredTree}). */
    private long markerBefore;

    private long markedMillis;

    /** Whether the leader may have received the database, so that the saved one is needed. */
    private boolean mayBeReplaced;

    private String undo = "";
    private boolean areCommandsPrinted;

    EnsembleRestore(
            LiveEnsemble live,
            AdminClient admin,
            RestoreSettings settings,
            RestoreSettings.Database database,
            RestoreOutput output) {
        this.live = live;
        this.admin = admin;
        this.settings = settings;
        this.database = database;
        this.waitsForLeases = !database.skipsWait();
        this.output = output;
        this.files = new TolerantFileSystem(new RealFileSystem(), output::warn);
    }

    /**
     * Restores {@code tree}, which has no sessions.
     *
     * @param epoch an epoch that the ensemble's next epoch must exceed
     */
    void run(DataTree tree, long epoch) throws IOException, InterruptedException {
        Path saved = SavedCopy.unusedName(settings.saveDir(), "");
        Path upload = saved.resolve("upload.tmp");
        try {
            Files.createDirectories(saved.getParent());
            // This fails if another run has just chosen the same name.
            DataDirRestore.createPrivate(files, Files.createDirectory(saved));
            DataDirRestore.createPrivate(files, saved.resolve(VERSIONED));
        } catch (IOException e) {
            throw new RestoreException(
                    "Cannot create " + saved + " (" + e + "). Choose a writable directory with --save-dir.", e);
        }
        undo = "To bring back the database from before this command:\n  "
                + live.target()
                        .restoreCommand(
                                "--from",
                                saved,
                                "--at",
                                "latest",
                                "--allow-foreign",
                                "--ignore-rate-limit",
                                "--save-dir",
                                saved.resolveSibling(""))
                + " --yes";
        try {
            // The upload is prepared first, so that the copy misses as few writes as possible.
            Path snapshot = prepare(tree, epoch, upload);
            save(saved);
            output.enter(
                    "The leader has replaced the whole database, or may still do so. Run 'matriarch ensemble status', and repeat the command if"
                            + " the zxid is still in the old epoch. " + undo);
            upload(snapshot);
        } finally {
            DataDirRestore.deleteFlat(upload.resolve(VERSIONED));
            DataDirRestore.deleteFlat(upload);
            if (mayBeReplaced) {
                printCommands(false);
            } else {
                DataDirRestore.deleteFlat(saved.resolve(VERSIONED));
                DataDirRestore.deleteFlat(saved);
            }
        }
    }

    private Path prepare(DataTree tree, long epoch, Path upload) throws RestoreException {
        try {
            return DataDirRestore.write(files, tree, epoch, EnsembleId.NONE, upload, output);
        } catch (IOException e) {
            throw new RestoreException(
                    "Nothing was changed, because " + upload + " cannot be written: " + e.getMessage()
                            + ". Choose a --save-dir with room for two copies of the database.",
                    e);
        }
    }

    /** Prints the commands once, and only when the database may have been replaced. A refused run must not offer an undo. */
    private synchronized void printCommands(boolean mayWait) {
        if (areCommandsPrinted) {
            return;
        }
        areCommandsPrinted = true;
        if (new Zxid(markerBefore).isOfRestored() && System.currentTimeMillis() - markedMillis < RECENT_MILLIS) {
            output.warn("The saved database is itself the result of a restore at " + Instant.ofEpochMilli(markedMillis)
                    + ". To undo that one too, use the command that it printed, if it was not a recovery.");
        }
        output.line(undo);
        if (mayWait) {
            output.line("To end a wait for old leases early, which lets two instances of a service lead at once:");
            output.line("  " + live.target().restoreCommand("--end-wait") + " --yes");
        }
    }

    private void save(Path saved) throws IOException {
        try {
            Path snapshot = admin.downloadSnapshot(
                    files, saved.resolve(VERSIONED), database.ignoresRateLimit(), output.progress());
            String damage = SnapshotScan.read(files, StoredFile.at(snapshot.toString()), this::note)
                    .damage();
            if (damage != null) {
                throw new RestoreException("the download is damaged: " + damage + ".");
            }
        } catch (IOException e) {
            throw new RestoreException(
                    "Nothing was changed, because the current database cannot be saved from " + admin + " to " + saved
                            + ": " + e.getMessage(),
                    e);
        }
        output.line("Saved the current database in " + saved + ". It is removed if the leader refuses the restore.");
    }

    private void note(SnapshotPiece piece) {
        if (piece instanceof SnapshotPiece.Tables tables) {
            longestTimeoutMillis = tables.sessions().values().stream().reduce(0, Math::max);
        } else if (piece instanceof SnapshotPiece.Nodes nodes) {
            nodes.nodes().stream()
                    .filter(node -> node.path().equals(ZnodePaths.RESERVED))
                    .forEach(node -> {
                        markerBefore = node.mzxid();
                        markedMillis = node.mtime();
                    });
        }
    }

    private void upload(Path snapshot) throws IOException, InterruptedException {
        try (LeaseWaitProgress wait = new LeaseWaitProgress(admin, output, () -> printCommands(true))) {
            if (waitsForLeases) {
                wait.start();
            }
            AdminClient.Reply reply = send(snapshot);
            mayBeReplaced = reply == null
                    || mayHaveRestored(reply)
                    || (reply.isSuccess() && reply.fields().has("last_zxid"));
            // The session has expired if the restore took effect.
            live.close();
            if (reply != null && reply.isSuccess() && reply.fields().has("last_zxid")) {
                if (wait.isSeen()) {
                    awaitSessions();
                }
            } else if (reply != null && !mayHaveRestored(reply)) {
                throw new RestoreException(
                        "Nothing was changed. The leader rejected the restore: " + AdminClient.explained(reply));
            } else {
                printCommands(waitsForLeases);
                awaitOutcome(reply == null ? "no response" : reply.toString());
            }
        }
        output.line("Restored the database. All sessions have expired, and the ensemble continues in a higher epoch.");
    }

    private AdminClient.@Nullable Reply send(Path snapshot) throws RestoreException {
        try {
            return admin.restore(snapshot, waitsForLeases, database.ignoresRateLimit(), output.progress());
        } catch (IOException e) {
            throw new RestoreException(
                    "Nothing was changed: the upload to " + admin + " failed (" + e.getMessage() + "). Try again.", e);
        }
    }

    /** The time by which the ensemble should accept sessions, if a new leader has just started the wait for leases again. */
    private TimeLimit sessionLimit() {
        long millis = (long) live.network().timeoutMillis() + (waitsForLeases ? longestTimeoutMillis : 0);
        return TimeLimit.after(millis);
    }

    /** The leader responds before the end of a very long wait, and if it loses its quorum during the wait. */
    private void awaitSessions() throws IOException, InterruptedException {
        TimeLimit limit = sessionLimit();
        String problem;
        do {
            try {
                live.synced(limit);
                return;
            } catch (RestoreException e) {
                problem = e.getMessage();
            }
        } while (limit.pause(POLL_MILLIS));
        output.warn("The ensemble accepts no session yet. " + problem);
    }

    /** A proxy responds with 502 or 504 when it loses the server. */
    private static boolean mayHaveRestored(AdminClient.Reply reply) {
        return reply.status() == HttpURLConnection.HTTP_GATEWAY_TIMEOUT
                || reply.status() == HttpURLConnection.HTTP_BAD_GATEWAY;
    }

    private void awaitOutcome(String reason) throws IOException, InterruptedException {
        output.line("The leader did not confirm the restore (" + reason
                + "). Checking the ensemble, which accepts no session until old leases have run out.");
        TimeLimit limit = TimeLimit.after(live.network().timeoutMillis());
        TimeLimit sessionLimit = sessionLimit();
        boolean hasSession = false;
        String state = "";
        do {
            boolean isLastPoll = sessionLimit.leftMillis() < LAST_POLL_MILLIS;
            try {
                live.synced(sessionLimit);
                long marker = marker();
                if (marker != markerBefore && new Zxid(marker).isOfRestored()) {
                    return;
                }
                state = "The ensemble shows no sign of it, but the leader may still complete it.";
                hasSession = true;
            } catch (RestoreException e) {
                state = hasSession && isLastPoll ? state : e.getMessage();
                hasSession = false;
            }
        } while ((hasSession ? limit : sessionLimit).pause(POLL_MILLIS));
        throw new RestoreException(
                Outcome.UNKNOWN,
                "The outcome of the restore is unknown. " + state
                        + " Run 'stat /zookeeper' in the shell: the restore took" + " effect if mZxid is no longer "
                        + new Zxid(markerBefore) + ".",
                null);
    }

    /** Returns the restore marker ({@link RestoredTree}); 0 if the caller may not read it. */
    private long marker() throws IOException, InterruptedException {
        Stat stat = live.tree().stats(List.of(ZnodePaths.RESERVED)).get(ZnodePaths.RESERVED);
        return stat == null ? 0 : stat.getMzxid();
    }
}

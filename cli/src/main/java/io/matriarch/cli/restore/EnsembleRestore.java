package io.matriarch.cli.restore;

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
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Replaces the database of a running Matriarch ensemble through the leader's restore command, after saving the current one. */
final class EnsembleRestore {
    private static final String VERSIONED = "version-2";
    private static final int POLL_MILLIS = 500;

    private final LiveEnsemble live;
    private final AdminClient admin;
    private final boolean waitsForLeases;
    private final String endCommand;
    private final RestoreOutput output;
    private final FileSystem files;

    /** The longest session timeout in the saved database. The wait for leases is rarely longer. */
    private int longestTimeoutMillis;

    EnsembleRestore(
            LiveEnsemble live, AdminClient admin, boolean waitsForLeases, String endCommand, RestoreOutput output) {
        this.endCommand = endCommand;
        this.waitsForLeases = waitsForLeases;
        this.live = live;
        this.admin = admin;
        this.output = output;
        this.files = new TolerantFileSystem(new RealFileSystem(), output::warn);
    }

    /**
     * Restores {@code tree}, which has no sessions.
     *
     * @param epoch an epoch that the ensemble's next epoch must exceed
     * @param saveDir the directory for the copy of the current database, and for the upload
     */
    void run(DataTree tree, long epoch, Path saveDir) throws IOException, InterruptedException {
        Path saved = RestoreOutput.unusedName(saveDir, "");
        Path upload = saved.resolve("upload.tmp");
        try {
            DataDirRestore.createPrivate(files, saved.resolve(VERSIONED));
            DataDirRestore.createPrivate(files, saved);
        } catch (IOException e) {
            throw new RestoreException(
                    "Cannot create " + saved + " (" + e + "). Choose a writable directory with --save-dir.", e);
        }
        boolean isSaved = false;
        try {
            // The upload is prepared first, so that the copy misses as few writes as possible.
            Path snapshot = DataDirRestore.write(files, tree, epoch, EnsembleId.NONE, upload, output);
            long marker = marker();
            save(saved);
            isSaved = true;
            upload(snapshot, marker);
        } finally {
            DataDirRestore.deleteFlat(upload.resolve(VERSIONED));
            DataDirRestore.deleteFlat(upload);
            if (!isSaved) {
                DataDirRestore.deleteFlat(saved.resolve(VERSIONED));
                DataDirRestore.deleteFlat(saved);
            }
        }
    }

    private void save(Path saved) throws IOException {
        try {
            Path snapshot = admin.downloadSnapshot(files, saved.resolve(VERSIONED), output);
            String damage = SnapshotScan.read(files, StoredFile.at(snapshot.toString()), this::noteTimeouts)
                    .damage();
            if (damage != null) {
                throw new RestoreException("the download is damaged: " + damage + ".");
            }
        } catch (IOException e) {
            throw new RestoreException(
                    "Nothing was changed, because the current database cannot be saved from " + admin + ": "
                            + e.getMessage(),
                    e);
        }
        output.line("Saved the current database. To bring it back, with the same connection options:");
        output.line("  matriarch restore --from " + RestoreOutput.quoted(saved)
                + " --at latest --allow-foreign --servers " + RestoreOutput.quoted(live) + " --yes");
    }

    private void noteTimeouts(SnapshotPiece piece) {
        if (piece instanceof SnapshotPiece.Tables tables) {
            longestTimeoutMillis = tables.sessions().values().stream().reduce(0, Math::max);
        }
    }

    private void upload(Path snapshot, long markerBefore) throws IOException, InterruptedException {
        try (LeaseWaitProgress wait = new LeaseWaitProgress(admin, output)) {
            if (waitsForLeases) {
                // Printed before the upload, because the leader may be lost before it reports the wait.
                output.line("To end a wait for old leases early, which lets two instances of a service lead at once,"
                        + " with the same connection options:");
                output.line("  " + endCommand);
                wait.start();
            }
            AdminClient.Reply reply = send(snapshot);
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
                awaitOutcome(markerBefore, reply == null ? "no response" : reply.toString());
            }
        }
        output.line("Restored the database. All sessions have expired, and the ensemble continues in a higher epoch.");
    }

    private AdminClient.@Nullable Reply send(Path snapshot) throws RestoreException {
        try {
            return admin.restore(snapshot, waitsForLeases, output);
        } catch (IOException e) {
            throw new RestoreException(
                    "Nothing was changed: the upload to " + admin + " failed (" + e.getMessage() + "). Try again.", e);
        }
    }

    /** The time by which the ensemble should accept sessions, if a new leader has just started the wait for leases again. */
    private long sessionDeadlineNanos() {
        long millis = (long) live.network().timeoutMillis() + (waitsForLeases ? longestTimeoutMillis : 0);
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** The leader responds before the end of a very long wait, and if it loses its quorum during the wait. */
    private void awaitSessions() throws IOException, InterruptedException {
        long deadline = sessionDeadlineNanos();
        String problem;
        do {
            try {
                live.synced();
                return;
            } catch (RestoreException e) {
                problem = e.getMessage();
            }
            Thread.sleep(POLL_MILLIS);
        } while (System.nanoTime() - deadline < 0);
        output.warn("The ensemble accepts no session yet. " + problem);
    }

    /** A proxy responds with 502 or 504 when it loses the server. */
    private static boolean mayHaveRestored(AdminClient.Reply reply) {
        return reply.status() == HttpURLConnection.HTTP_GATEWAY_TIMEOUT
                || reply.status() == HttpURLConnection.HTTP_BAD_GATEWAY;
    }

    private void awaitOutcome(long markerBefore, String reason) throws IOException, InterruptedException {
        output.line("The leader did not confirm the restore (" + reason
                + "). Checking the ensemble, which accepts no session until old leases have run out.");
        long deadline =
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(live.network().timeoutMillis());
        long sessionDeadline = sessionDeadlineNanos();
        boolean hasSession;
        String state;
        do {
            try {
                live.synced();
                long marker = marker();
                if (marker != markerBefore && new Zxid(marker).isOfRestored()) {
                    return;
                }
                state = "The ensemble shows no sign of it, but the leader may still complete it.";
                hasSession = true;
            } catch (RestoreException e) {
                state = e.getMessage();
                hasSession = false;
            }
            Thread.sleep(POLL_MILLIS);
        } while (System.nanoTime() - (hasSession ? deadline : sessionDeadline) < 0);
        throw new RestoreException("The outcome of the restore is unknown. " + state
                + " Run 'stat /zookeeper' in the shell: the restore took" + " effect if mZxid is no longer "
                + new Zxid(markerBefore) + ".");
    }

    /** Returns the restore marker ({@link RestoredTree}); 0 if the caller may not read it. */
    private long marker() throws IOException, InterruptedException {
        Stat stat = live.stats(List.of(ZnodePaths.RESERVED)).get(ZnodePaths.RESERVED);
        return stat == null ? 0 : stat.getMzxid();
    }
}

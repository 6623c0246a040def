package io.matriarch.storage;

import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Deletes snapshots and logs that recovery no longer needs (DISK-6). Keeps the newest valid snapshots and every log needed to replay from
 * the oldest of them. A snapshot counts as valid only if it was read completely and its checksums match.
 *
 * <p>Purging has two steps, because reading large snapshots is slow and must not block other work. {@link #plan} only reads, and can run
 * while the server writes. {@link #perform} only deletes. A snapshot created between the steps is newer than the retained ones, and nothing
 * is deleted if a retained snapshot has disappeared. Both steps can run outside the server process.
 */
public final class Purge {
    /** Compat: ZooKeeper's minimum number of retained snapshots. */
    public static final int MIN_RETAINED = 3;

    /** The marker of a {@link PendingChange}. */
    private static final String PENDING_CHANGE = "/pending";

    private final FileSystem files;
    private final DataDirLayout layout;
    private final int retained;
    /** The sizes of the snapshots already verified, by path, so that each is read only once. */
    private final Map<String, Long> whole = new HashMap<>();

    /**
     * Creates a purge for the directories in {@code options}.
     *
     * @param retained the number of valid snapshots to keep, at least {@link #MIN_RETAINED}
     */
    public Purge(FileSystem files, StorageOptions options, int retained) {
        if (retained < MIN_RETAINED) {
            throw new IllegalArgumentException(
                    "at least " + MIN_RETAINED + " snapshots must be retained, not " + retained);
        }
        this.files = files;
        this.layout = new DataDirLayout(files, options);
        this.retained = retained;
    }

    /**
     * The files to keep and to delete.
     *
     * @param kept the paths of the retained valid snapshots, newest first
     * @param broken the paths of unreadable snapshots, which do not count as retained
     * @param removable the paths of the files that recovery does not need, oldest first
     */
    public record Plan(List<String> kept, List<String> broken, List<String> removable) {}

    /** Determines which files can be deleted, without modifying any. If there is no valid snapshot, no file can be deleted. */
    public Plan plan() throws IOException {
        List<String> kept = new ArrayList<>();
        List<String> broken = new ArrayList<>();
        Zxid oldestKept = null;
        for (NumberedFile snapshot : layout.snapshots()) {
            if (kept.size() == retained) {
                break;
            }
            try {
                if (isWhole(snapshot)) {
                    kept.add(snapshot.path());
                    oldestKept = snapshot.zxid();
                } else {
                    broken.add(snapshot.path());
                }
            } catch (IOException e) {
                // The server or another purge may have removed the snapshot since it was listed.
                if (files.exists(snapshot.path())) {
                    throw e;
                }
            }
        }
        return new Plan(kept, broken, oldestKept == null ? List.of() : removableBelow(oldestKept));
    }

    /**
     * Deletes the removable files of {@code plan} and returns their number. Deletes the oldest first, so that an interruption leaves no
     * gap. Stops as soon as the history is replaced or truncated, because a file in the plan may then be needed again.
     */
    public int perform(Plan plan) throws IOException {
        int count = 0;
        for (String path : plan.removable()) {
            if (!isCurrent(plan)) {
                break;
            }
            if (files.exists(path)) {
                files.delete(path);
                whole.remove(path);
                count++;
            }
        }
        return count;
    }

    /**
     * Checks that no change of the history is in progress and that no completed one removed a kept snapshot. The order matters: a
     * change that completes between the two checks is caught by the second.
     */
    private boolean isCurrent(Plan plan) throws IOException {
        if (files.exists(layout.snapshotDirectory() + PENDING_CHANGE)) {
            return false;
        }
        for (String kept : plan.kept()) {
            if (!files.exists(kept)) {
                return false;
            }
        }
        return true;
    }

    private boolean isWhole(NumberedFile snapshot) throws IOException {
        long size;
        try (FileSystem.ReadableFile file = files.openForReading(snapshot.path())) {
            size = file.size();
        }
        Long known = whole.get(snapshot.path());
        if (known != null && known == size) {
            return true;
        }
        boolean isWhole = SnapshotReader.isIntact(files, snapshot);
        if (isWhole) {
            whole.put(snapshot.path(), size);
        }
        return isWhole;
    }

    private List<String> removableBelow(Zxid oldestKept) throws IOException {
        List<NumberedFile> logs = layout.logs();
        // The newest log that starts at or before the snapshot may contain the first transaction after it.
        Zxid firstNeeded = null;
        for (NumberedFile log : logs) {
            if (!log.zxid().isAfter(oldestKept)) {
                firstNeeded = log.zxid();
            }
        }
        List<String> removable = new ArrayList<>();
        for (NumberedFile log : logs) {
            if (isBelow(log.zxid(), firstNeeded)) {
                removable.add(log.path());
            }
        }
        List<NumberedFile> snapshots = layout.snapshots();
        for (int i = snapshots.size() - 1; i >= 0; i--) {
            if (isBelow(snapshots.get(i).zxid(), oldestKept)) {
                removable.add(snapshots.get(i).path());
            }
        }
        return removable;
    }

    private static boolean isBelow(Zxid zxid, @Nullable Zxid limit) {
        return limit != null && limit.isAfter(zxid);
    }
}

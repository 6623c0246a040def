package io.matriarch.storage;

import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.LogEntry;
import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of the history in a data directory, for tools. It replays the log by the rules of a server's startup. The server may be
 * running; files that it creates after {@link #open} are not part of the view.
 */
public final class StoredHistory {
    private static final int RECORDS_PER_REPORT = 4096;

    private final FileSystem files;
    private final DurableMarks marks;
    private final List<StoredFile> snapshots;
    private final List<StoredFile> logs;
    private final long storedEpoch;
    private final EnsembleId ensemble;
    private Consumer<Zxid> listener = zxid -> {};

    /**
     * The end of a replay.
     *
     * @param last the last zxid that the consumer accepted, or the base if there was none
     * @param damage the damage or gap that ended the replay; null if the log or the consumer ended it
     */
    public record End(Zxid last, @Nullable String damage) {}

    private StoredHistory(FileSystem files, String dataDir, String logDir, Predicate<String> isUsed)
            throws IOException {
        this.files = files;
        Path place = Path.of(dataDir).toAbsolutePath().normalize();
        String home = String.valueOf(place.endsWith("version-2") ? place.getParent() : place);
        DataDirLayout layout = new DataDirLayout(files, StorageOptions.in(home));
        OptionalLong current = new EpochFile(files, layout, EpochFile.CURRENT).read(new Notices());
        OptionalLong accepted = new EpochFile(files, layout, EpochFile.ACCEPTED).read(new Notices());
        storedEpoch = Math.max(current.orElse(0), accepted.orElse(0));
        ensemble = new EnsembleIdFile(files, layout).read(new Notices());
        // A running server writes the log before the marks and the snapshots, so the logs are listed last.
        marks = new DurableMarks(files, layout, false);
        marks.load(current);
        snapshots = StoredFile.snapshotsIn(files, dataDir).stream()
                .filter(file -> isUsed.test(file.name()))
                .toList();
        logs = StoredFile.logsIn(files, logDir).stream()
                .filter(file -> isUsed.test(file.name()))
                .toList();
    }

    /**
     * Lists the files. Each directory holds them itself or in its {@code version-2}.
     *
     * @param isUsed selects the snapshots and logs by name
     */
    public static StoredHistory open(FileSystem files, String dataDir, String logDir, Predicate<String> isUsed)
            throws IOException {
        return new StoredHistory(files, dataDir, logDir, isUsed);
    }

    /** Whether a standalone Matriarch server has written to this dataDir. */
    public static boolean hasRunStandalone(FileSystem files, String dataDir) throws IOException {
        StandaloneMark mark =
                new StandaloneFile(files, new DataDirLayout(files, StorageOptions.in(dataDir))).read(new Notices());
        return mark.epoch() >= 0 && mark.kind() == StandaloneMark.Kind.STANDALONE;
    }

    /** The snapshots, ascending by zxid. */
    public List<StoredFile> snapshots() {
        return snapshots;
    }

    /** The logs, ascending by zxid. */
    public List<StoredFile> logs() {
        return logs;
    }

    /** The last zxid that the server is known to have fsynced; {@link Zxid#NONE} if unknown. */
    public Zxid highWater() {
        return marks.highWater();
    }

    /** The higher of acceptedEpoch and currentEpoch; 0 without these files. */
    public long storedEpoch() {
        return storedEpoch;
    }

    /** The ensemble that the history belongs to; {@link EnsembleId#NONE} if unknown. */
    public EnsembleId ensemble() {
        return ensemble;
    }

    /** Sets a listener that receives the position of each replay at intervals. */
    public void onProgress(Consumer<Zxid> positions) {
        listener = positions;
    }

    /** Passes the contiguous records after {@code base} to {@code consumer}, until it rejects one by returning false. */
    public End replay(Zxid base, Predicate<LogEntry> consumer) throws IOException {
        End end = replayOnce(base, consumer);
        // Records that a server appends during a read can look like damage. Real damage is found again.
        while (end.damage() != null) {
            End again = replayOnce(end.last(), consumer);
            if (again.damage() != null && again.last().equals(end.last())) {
                break;
            }
            end = again;
        }
        return end;
    }

    private End replayOnce(Zxid base, Predicate<LogEntry> consumer) throws IOException {
        List<NumberedFile> numbered = logs.stream().map(StoredFile::numbered).toList();
        Progress progress = new Progress(base, consumer);
        LogReplay replay = new LogReplay(files, marks, new Notices(), progress);
        try {
            replay.run(numbered, base);
            if (!progress.isStopped) {
                replay.requireEnd(
                        highWater(),
                        "the server had fsynced its log up to " + highWater() + " according to " + marks.path(),
                        storedEpoch);
            }
            return new End(progress.last, null);
        } catch (DamagedLogException damage) {
            return new End(progress.last, damage.description());
        }
    }

    private final class Progress implements LogReplay.EntryConsumer {
        private final Predicate<LogEntry> consumer;
        private Zxid last;
        private boolean isStopped;

        Progress(Zxid base, Predicate<LogEntry> consumer) {
            this.last = base;
            this.consumer = consumer;
        }

        @Override
        public boolean take(LogEntry entry, NumberedFile file, long offset) {
            if (entry.zxid().counter() % RECORDS_PER_REPORT == 0) {
                listener.accept(entry.zxid());
            }
            isStopped = !consumer.test(entry);
            last = isStopped ? last : entry.zxid();
            return !isStopped;
        }
    }
}

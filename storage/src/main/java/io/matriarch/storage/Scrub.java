package io.matriarch.storage;

import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.storage.LogReader.LogRecord;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Rereads the retained snapshots and logs of a running server, to find damage before a restart does. Changes no file, and may run
 * on any thread. A purge or a truncation during a pass can look like damage, so the caller confirms a finding with a second pass.
 */
public final class Scrub {
    private final FileSystem files;
    private final DataDirLayout layout;

    /**
     * The result of one pass.
     *
     * @param damagedFiles a description of each damaged file
     * @param restartProblem why a restart could not load the history from these files; null if it could
     */
    public record Result(
            List<String> damagedFiles, @Nullable String restartProblem) {}

    public Scrub(FileSystem files, StorageOptions options) {
        this.files = files;
        this.layout = new DataDirLayout(files, options);
    }

    /** Reads every file once, and the logs after the newest intact snapshot twice. */
    public Result run() throws IOException {
        DurableMarks marks = new DurableMarks(files, layout, false);
        marks.load(new EpochFile(files, layout, EpochFile.CURRENT).read(new Notices()));
        List<String> damaged = new ArrayList<>();
        Zxid base = null;
        for (NumberedFile snapshot : layout.snapshots()) {
            String problem = check(
                    snapshot.path(),
                    () -> SnapshotReader.isIntact(files, snapshot) ? null : "its checksum or structure is wrong");
            if (problem != null) {
                damaged.add(problem);
            } else if (base == null && files.exists(snapshot.path())) {
                base = snapshot.zxid();
            }
        }
        List<NumberedFile> logs = layout.logs();
        for (NumberedFile log : logs) {
            // Beyond the high-water mark, the newest log may be in the middle of a write.
            Zxid limit = log.equals(logs.get(logs.size() - 1)) ? marks.highWater() : new Zxid(Long.MAX_VALUE);
            String problem = check(log.path(), () -> damageIn(log, limit));
            if (problem != null) {
                damaged.add(problem);
            }
        }
        return new Result(
                damaged,
                base == null ? "there is no intact snapshot in " + layout.snapshotDirectory() : replay(base, marks));
    }

    private @Nullable String damageIn(NumberedFile log, Zxid limit) throws IOException {
        try (LogReader reader = LogReader.open(files, log.path())) {
            Zxid last = new Zxid(log.zxid().value() - 1);
            while (limit.isAfter(last)) {
                LogRecord record = reader.next();
                if (record == null) {
                    LogReader.LogEnd end = reader.end();
                    return end.kind() == LogReader.EndKind.DAMAGED ? end.reason() + " at offset " + end.offset() : null;
                }
                last = record.entry().zxid();
            }
            return null;
        }
    }

    private @Nullable String replay(Zxid base, DurableMarks marks) throws IOException {
        Zxid durable = marks.highWater();
        if (!durable.isAfter(base)) {
            return null;
        }
        AtomicBoolean isReached = new AtomicBoolean();
        LogReplay replay = new LogReplay(files, marks, new Notices(), (entry, file, offset) -> {
            isReached.set(!durable.isAfter(entry.zxid()));
            return !isReached.get();
        });
        try {
            Zxid last = replay.run(layout.logs(), base).last();
            return isReached.get()
                    ? null
                    : "the log in " + layout.logDirectory() + " ends at " + last + ", but was fsynced up to " + durable;
        } catch (DamagedLogException e) {
            return e.description();
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            return "the log in " + layout.logDirectory() + " cannot be read: " + e.getMessage();
        }
    }

    private interface Check {
        @Nullable
        String problem() throws IOException;
    }

    private @Nullable String check(String path, Check check) throws IOException {
        try {
            String problem = check.problem();
            return problem == null ? null : path + " is damaged: " + problem;
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            return files.exists(path) ? path + " cannot be read: " + e.getMessage() : null;
        }
    }
}

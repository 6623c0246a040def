package io.matriarch.storage;

import io.matriarch.core.port.LogEntry;
import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.storage.LogReader.EndKind;
import io.matriarch.storage.LogReader.Identity;
import io.matriarch.storage.LogReader.LogEnd;
import io.matriarch.storage.LogReader.LogRecord;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replays the log after a base snapshot, across files, and rejects any gap (DISK-R1, DISK-R2, DISK-R4, DISK-R7). Damage is reported with
 * the {@link LogHole} that would repair it. Does not modify any file; {@link Outcome} lists the necessary changes.
 *
 * <p>The log is contiguous if each zxid is its predecessor plus one, or has counter 1 in a later epoch. The same rule decides whether
 * records were lost at the torn end of a file other than the last.
 */
final class LogReplay {
    /** The number of recent zxids that are remembered in order to verify duplicate records. */
    private static final int REMEMBERED = 1024;

    private static final int ERROR_TYPE = -1;

    private final FileSystem files;
    private final Notices notices;
    private final EntryConsumer consumer;
    private final DurableMarks marks;
    private final Map<Zxid, Identity> remembered = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Zxid, Identity> eldest) {
            return size() > REMEMBERED;
        }
    };
    private final List<Cut> cuts = new ArrayList<>();
    private final List<NumberedFile> empties = new ArrayList<>();
    private final List<NumberedFile> corrupt = new ArrayList<>();

    private Zxid last = Zxid.NONE;
    private boolean isStopped;
    private @Nullable Cut behindLast;

    /** The end of the previous file, if it is corrupt rather than torn. It is harmless only if nothing is missing there. */
    private @Nullable Ending corruptEnd;

    /** The end of the last file that was read. */
    private @Nullable Ending ending;

    private record Ending(NumberedFile file, LogEnd end, Zxid remnantZxid) {}

    /** Receives the records after the base in ascending order. Returning false stops the replay. */
    @FunctionalInterface
    interface EntryConsumer {
        boolean take(LogEntry entry, NumberedFile file, long offset);
    }

    /** A file and the offset after its last valid record. */
    record Cut(NumberedFile file, long offset) {}

    /**
     * The result of a replay.
     *
     * @param last the last zxid replayed, or the base if there was none
     * @param cuts the files with a torn end, and the offsets to truncate them to
     * @param empties the files that contain no records
     * @param corrupt the files in {@code cuts} and {@code empties} whose end is corrupt rather than torn
     * @param behindLast the end of the record {@code last}, if only zeros or bytes to truncate follow; null if there is no such record
     */
    record Outcome(
            Zxid last,
            List<Cut> cuts,
            List<NumberedFile> empties,
            List<NumberedFile> corrupt,
            @Nullable Cut behindLast) {}

    LogReplay(FileSystem files, DurableMarks marks, Notices notices, EntryConsumer consumer) {
        this.marks = marks;
        this.files = files;
        this.notices = notices;
        this.consumer = consumer;
    }

    /**
     * Replays the records after {@code base} from {@code logs}, which must be sorted by zxid.
     *
     * @throws DamagedLogException if a record after {@code base} is damaged or missing
     */
    Outcome run(List<NumberedFile> logs, Zxid base) throws IOException {
        last = base;
        for (int i = firstNeeded(logs, base); i < logs.size() && !isStopped; i++) {
            NumberedFile file = logs.get(i);
            try (LogReader reader = LogReader.open(files, file.path())) {
                read(reader, file, base, i == logs.size() - 1);
            }
        }
        return new Outcome(last, List.copyOf(cuts), List.copyOf(empties), List.copyOf(corrupt), behindLast);
    }

    /**
     * Checks the end of the log after {@link #run}.
     *
     * @param required a zxid that the log is known to have reached
     * @param currentEpoch the server's stored epoch
     * @throws DamagedLogException if records are missing there, or the last one is corrupt
     */
    void requireEnd(Zxid required, String evidence, long currentEpoch) {
        Ending end = ending;
        Zxid newest = required.isAfter(last) ? required : null;
        if (newest == null && corruptEnd == null) {
            return;
        }
        String what;
        if (end == null || end.end.kind() == EndKind.CLEAN) {
            what = "records are missing: "
                    + (end == null ? "there is no log after " : "log " + end.file.path() + " ends at ") + last;
        } else {
            what = describe(end.file, end.end);
        }
        if (newest != null) {
            what += ", but " + evidence;
        } else if (end != null) {
            newest = identify(end, currentEpoch);
        }
        if (newest == null || newest.counter() == 0 || newest.isOfRestored()) {
            throw new DamagedLogException(what + "; the last intact zxid is " + last);
        }
        boolean isInFile = end != null
                && !end.file.zxid().isAfter(newest)
                && (behindLast != null || end.end.kind() != EndKind.CLEAN);
        if (end == null || !isInFile) {
            throw new DamagedLogException(what, LogHole.betweenFiles(last, newest.next()));
        }
        throw holeIn(end.file, what, newest.next(), end.end.offset(), LogHole.OVERWRITE);
    }

    /**
     * The zxid of a corrupt last record; null if it is uncertain. A wrong guess could replace an acknowledged record with a
     * peer's uncommitted proposal.
     */
    private @Nullable Zxid identify(Ending end, long currentEpoch) {
        if (end.file.zxid().isAfter(last)) {
            return end.file.zxid();
        }
        Zxid read = end.remnantZxid;
        if (read.startsEpochAfter(last) && read.epoch() == currentEpoch) {
            return read;
        }
        return read.equals(last.next()) || last.epoch() == currentEpoch ? last.next() : null;
    }

    /** Returns the index of the newest file that starts at or before base + 1 (DISK-3.3). */
    private static int firstNeeded(List<NumberedFile> logs, Zxid base) {
        int first = 0;
        for (int i = 0; i < logs.size() && !logs.get(i).zxid().isAfter(base.next()); i++) {
            first = i;
        }
        return first;
    }

    private void read(LogReader reader, NumberedFile file, Zxid base, boolean isLastFile) throws IOException {
        long end = 0;
        Zxid lastRead = new Zxid(file.zxid().value() - 1);
        while (!isStopped) {
            for (LogRecord record = reader.next(); record != null && !isStopped; record = reader.next()) {
                take(record, file, base);
                end = record.end();
                lastRead = record.entry().zxid();
            }
            if (isStopped) {
                return;
            }
            LogEnd what = reader.end();
            LogRecord later = what.later();
            if (later == null
                    || (isLastFile
                            && what.isLostSector()
                            && later.entry().zxid().isAfter(marks.highWater()))) {
                RecordRemnant remnant =
                        later == null && what.kind() == EndKind.DAMAGED ? reader.remnantAt(what.offset()) : null;
                boolean isInBase = remnant != null
                        && remnant.isOneRecord()
                        && lastRead.epoch() == base.epoch()
                        && base.isAfter(lastRead);
                if (corruptEnd != null && end == 0 && file.zxid().isAfter(last)) {
                    requireContiguous(file.zxid(), file, LogFormat.HEADER_BYTES);
                }
                ending = new Ending(file, what, remnant == null ? Zxid.NONE : remnant.zxid());
                corruptEnd = remnant == null || isInBase ? null : ending;
                close(what, file, end);
                return;
            }
            Zxid next = later.entry().zxid();
            boolean followsBase = what.offset() > 0 && last.equals(base) && base.equals(marks.predecessorOf(next));
            if (next.isAfter(base.next()) && !followsBase) {
                throw holeIn(file, describe(file, what), next, what.offset(), later.offset());
            }
            // The base snapshot contains all the records that were lost here.
            notices.add("ignored damage in " + file.path() + " at offset " + what.offset() + ": " + what.reason()
                    + "; the snapshot contains everything up to " + base);
            reader.resumeAt(later);
        }
    }

    private void close(LogEnd what, NumberedFile file, long end) {
        boolean isEmpty = end == 0;
        if (isEmpty) {
            empties.add(file);
        }
        if (what.kind() == EndKind.CLEAN) {
            return;
        }
        if (!isEmpty) {
            cuts.add(new Cut(file, end));
        }
        if (what.kind() == EndKind.DAMAGED && what.later() == null) {
            corrupt.add(file);
            notices.add("dropped invalid bytes at offset " + what.offset() + " of " + file.path()
                    + ": no record is missing there");
            return;
        }
        notices.add("the end of " + file.path() + " after " + last + " is torn at offset " + what.offset()
                + " (an incomplete write, normal after a crash) and is dropped: " + what.reason()
                + (isEmpty ? "; the file contains no records" : ""));
    }

    private static String describe(NumberedFile file, LogEnd what) {
        LogRecord later = what.later();
        return "log " + file.path() + " is damaged at offset " + what.offset() + ": "
                + what.reason()
                + (later == null
                        ? ""
                        : ", and the record of zxid " + later.entry().zxid() + " follows at offset " + later.offset());
    }

    /** A hole in {@code file}. If it includes the start of the file, whatever is missing before the file comes first. */
    private DamagedLogException holeIn(NumberedFile file, String what, Zxid before, long from, long to) {
        boolean isAtStart = from <= LogFormat.HEADER_BYTES;
        if (isAtStart && file.zxid().isAfter(last)) {
            requireContiguous(file.zxid(), file, LogFormat.HEADER_BYTES);
            return new DamagedLogException(
                    what, new LogHole(new Zxid(file.zxid().value() - 1), before, file, from, to));
        }
        return new DamagedLogException(what, new LogHole(last, before, file, from, to));
    }

    /** Checks that nothing is missing between the last record and {@code zxid}, which is at {@code offset} of {@code file}. */
    private void requireContiguous(Zxid zxid, NumberedFile file, long offset) {
        Ending previousEnd = corruptEnd;
        Zxid previous = marks.predecessorOf(zxid);
        boolean mayLackEndOfEpoch =
                zxid.startsEpochAfter(last) && (previous == null ? previousEnd != null : previous.isAfter(last));
        if (zxid.directlyFollows(last) && !mayLackEndOfEpoch) {
            corruptEnd = null;
            return;
        }
        String what = "records are missing: log " + file.path() + " has zxid " + zxid + " at offset " + offset
                + ", but the history before it ends at " + last;
        throw new DamagedLogException(
                previousEnd == null ? what : describe(previousEnd.file, previousEnd.end) + "; " + what,
                holeBefore(last, zxid, file, offset));
    }

    /** The hole before the intact record {@code zxid} at {@code offset} of {@code file}. */
    static LogHole holeBefore(Zxid after, Zxid zxid, NumberedFile file, long offset) {
        return offset == LogFormat.HEADER_BYTES
                ? LogHole.betweenFiles(after, zxid)
                : new LogHole(after, zxid, file, offset, offset);
    }

    private void take(LogRecord record, NumberedFile file, Zxid base) {
        Zxid zxid = record.entry().zxid();
        if (!zxid.isAfter(base)) {
            corruptEnd = null;
            behindLast = zxid.equals(base) ? new Cut(file, record.end()) : null;
            return;
        }
        if (!zxid.isAfter(last)) {
            skipDuplicate(record, file);
            behindLast = behindLast == null ? null : new Cut(file, record.end());
            return;
        }
        requireContiguous(zxid, file, record.offset());
        if (!consumer.take(record.entry(), file, record.offset())) {
            isStopped = true;
            return;
        }
        if (zxid.counter() == 1 && record.offset() > LogFormat.HEADER_BYTES && behindLast != null) {
            marks.follows(zxid, last);
        }
        last = zxid;
        remembered.put(zxid, record.identity());
        behindLast = new Cut(file, record.end());
    }

    /**
     * Skips a duplicate record (DISK-R7). Compat: ZooKeeper leaves duplicates when a role change is interrupted, and duplicate error
     * records as described in ZAB-D1.
     */
    private void skipDuplicate(LogRecord record, NumberedFile file) {
        Zxid zxid = record.entry().zxid();
        Identity first = remembered.get(zxid);
        Identity second = record.identity();
        boolean isForgotten = first == null && remembered.size() == REMEMBERED;
        if (!isForgotten && !second.equals(first) && (first == null || second.type() != ERROR_TYPE)) {
            throw new DamagedLogException("log " + file.path() + " has a second, different record of zxid " + zxid
                    + " at offset " + record.offset() + ", after " + last);
        }
        notices.add(
                "skipped a duplicate record of zxid " + zxid + " in " + file.path() + " at offset " + record.offset());
    }
}

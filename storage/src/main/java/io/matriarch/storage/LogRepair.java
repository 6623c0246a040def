package io.matriarch.storage;

import io.matriarch.core.port.Damage;
import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import io.matriarch.wire.election.RepairMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Fills the holes in a damaged log with records from peers, one hole at a time (DISK-12).
 *
 * <p>Records arrive newest first and are spooled to temporary files. When a hole is complete, its log file is rewritten and
 * renamed into place. The damaged file is kept as {@code aside.NAME}. A crash leaves either the old or the new file.
 */
final class LogRepair {
    private static final int TXN_HEADER_BYTES = 32;
    private static final int ZXID_AT = 12;

    private final FileSystem files;
    private final DataDirLayout layout;
    private final DurableMarks marks;
    private final Notices notices;
    private final DamageScanner survey;
    private final Set<String> keptPaths = new HashSet<>();
    private final Set<ServerId> sources = new TreeSet<>();

    /** Paths of the spooled batches, oldest records first. */
    private final Deque<String> batches = new ArrayDeque<>();

    private DamagedLogException current;
    private boolean isFinished;

    /** The oldest record that has arrived for the current hole; null if none has. */
    private @Nullable Zxid oldest;

    private Zxid newest = Zxid.NONE;

    /** The newest record that is still missing; null while that depends on the end of the previous epoch. */
    private @Nullable Zxid missing;

    /** Finds the first damage in the log. */
    @FunctionalInterface
    interface DamageScanner {
        @Nullable
        DamagedLogException firstDamage() throws IOException;
    }

    LogRepair(
            FileSystem files,
            DataDirLayout layout,
            DurableMarks marks,
            Notices notices,
            DamagedLogException damage,
            DamageScanner survey) {
        this.files = files;
        this.layout = layout;
        this.marks = marks;
        this.notices = notices;
        this.survey = survey;
        this.current = damage;
        begin(damage);
    }

    private void begin(DamagedLogException damage) {
        current = damage;
        oldest = null;
        sources.clear();
        LogHole hole = damage.hole();
        missing = hole == null ? null : marks.predecessorOf(hole.before());
    }

    /** The current damage, and the request that continues its repair. */
    Damage damage() {
        LogHole hole = current.hole();
        if (hole == null) {
            return new Damage(current.description(), current.advice(), null);
        }
        // A hole that has no records, such as a damaged header, is confirmed by the record next to it.
        Zxid before = missing == null || isComplete(hole) ? frontier(hole) : missing.next();
        String needed = missing == null || isComplete(hole) ? "the record before " + before : "record " + missing;
        return new Damage(
                current.description() + "; " + needed + " is needed",
                current.advice(),
                new RepairMessage.Request(before, hole.after()));
    }

    /** Applies a peer's response, and returns the damage that remains; null if the log is complete. */
    @Nullable
    Damage apply(ServerId peer, RepairMessage.Response response) throws IOException {
        if (isFinished) {
            return null;
        }
        LogHole hole = current.hole();
        RepairMessage.Request need = damage().need();
        if (hole == null || need == null || !need.before().equals(response.before())) {
            return damage();
        }
        if (missing == null) {
            takePredecessor(hole, response.predecessor());
        } else if (!isComplete(hole)) {
            takeRecords(hole, missing, response.records());
        }
        if (!need.equals(damage().need()) || isComplete(hole)) {
            sources.add(peer);
        }
        while (hole != null && isComplete(hole)) {
            fill(hole);
            DamagedLogException next = survey.firstDamage();
            if (next == null) {
                isFinished = true;
                return null;
            }
            // Filling it again would change nothing.
            begin(hole.equals(next.hole()) ? new DamagedLogException(next.description()) : next);
            hole = current.hole();
        }
        return damage();
    }

    private Zxid frontier(LogHole hole) {
        return oldest == null ? hole.before() : oldest;
    }

    private boolean isComplete(LogHole hole) {
        return (missing != null && !missing.isAfter(hole.after()))
                || frontier(hole).equals(hole.after().next());
    }

    private void takePredecessor(LogHole hole, Zxid predecessor) {
        boolean isRecord =
                (predecessor.counter() > 0 && !predecessor.isOfRestored()) || predecessor.equals(hole.after());
        if (isRecord && frontier(hole).isAfter(predecessor) && !hole.after().isAfter(predecessor)) {
            missing = predecessor;
            marks.follows(frontier(hole), predecessor);
        }
    }

    /** Spools {@code records} if they are consecutive, end with {@code last} and lie within the hole. */
    private void takeRecords(LogHole hole, Zxid last, List<Bytes> records) throws IOException {
        Zxid first = new Zxid(last.value() - records.size() + 1);
        if (records.isEmpty()
                || first.epoch() != last.epoch()
                || first.counter() == 0
                || !first.isAfter(hole.after())) {
            return;
        }
        JuteWriter out = new JuteWriter();
        long expected = first.value();
        for (Bytes record : records) {
            if (record.length() < TXN_HEADER_BYTES
                    || new JuteReader(record.slice(ZXID_AT, TXN_HEADER_BYTES)).readLong() != expected++) {
                return;
            }
            LogFormat.encodeRecord(out, record);
        }
        String path = layout.snapshotDirectory() + "/" + DataDirLayout.INCOMING_PREFIX + "repair." + batches.size();
        try (FileSystem.WritableFile batch = files.openForWriting(path)) {
            batch.truncate(0);
            batch.write(0, ByteBuffer.wrap(out.array(), 0, out.length()));
        }
        batches.addFirst(path);
        newest = oldest == null ? last : newest;
        oldest = first;
        missing = marks.predecessorOf(first);
    }

    private void fill(LogHole hole) throws IOException {
        marks.advance(Zxid.NONE);
        NumberedFile inPlace = hole.file();
        Zxid first = oldest;
        NumberedFile target = inPlace != null || first == null ? inPlace : layout.logStartingAt(first);
        if (target == null) {
            return;
        }
        String temporary = layout.logDirectory() + "/" + DataDirLayout.INCOMING_PREFIX + "repaired";
        try (FileSystem.WritableFile out = files.openForWriting(temporary)) {
            write(out, hole);
            out.force();
        }
        String kept = keep(target);
        files.rename(temporary, target.path());
        files.forceDirectory(layout.logDirectory());
        discard();
        notices.add("repaired " + target.path()
                + (first == null ? "" : " with records " + first + " to " + newest + " from servers " + sources)
                + kept);
    }

    private void write(FileSystem.WritableFile out, LogHole hole) throws IOException {
        out.truncate(0);
        JuteWriter header = new JuteWriter(LogFormat.HEADER_BYTES);
        LogFormat.encodeHeader(header);
        out.write(0, ByteBuffer.wrap(header.array(), 0, header.length()));
        NumberedFile old = hole.file();
        long at = LogFormat.HEADER_BYTES;
        if (old != null) {
            at = FileCopy.range(files, old.path(), at, hole.from(), out, at);
        }
        for (String batch : batches) {
            at = FileCopy.range(files, batch, 0, Long.MAX_VALUE, out, at);
        }
        if (old != null) {
            FileCopy.range(files, old.path(), hole.to() == LogHole.OVERWRITE ? at : hole.to(), Long.MAX_VALUE, out, at);
        }
    }

    /** Keeps the first version of a file that is about to be replaced, and describes where. */
    private String keep(NumberedFile file) throws IOException {
        if (!files.exists(file.path()) || !keptPaths.add(file.path())) {
            return "";
        }
        return "; the damaged file is kept as " + FileCopy.keepAside(files, file);
    }

    /** Deletes the spooled records. */
    void discard() throws IOException {
        while (!batches.isEmpty()) {
            files.delete(batches.remove());
        }
    }
}

package io.matriarch.storage;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code durable}, which records facts about the log outside the log, so that lost records can be detected (DISK-13).
 *
 * <ul>
 *   <li>The <em>high-water mark</em> is the last zxid that was fsynced. A log that ends earlier has lost records.
 *   <li>For each recent epoch, the <em>predecessor</em> is the zxid before its first record. Without it, a log that lacks the end
 *       of an epoch looks contiguous.
 *   <li>The <em>verified zxid</em> is a recent transaction whose digest matched this server's tree. A replay that does not match it has
 *       read other data than the server had (DISK-R17).
 * </ul>
 *
 * <p>Entries are written after the records that they describe are durable, and are not fsynced on the write path. A power loss
 * can therefore leave fewer facts, but no false ones. Entries that are about to become false are removed and fsynced first.
 *
 * <pre>
 * slot: key long | zxid long | CRC-32 of both long | extra long
 * slot 0: key = currentEpoch; zxid = the high-water mark; extra = the verified zxid, or -1
 * slot 1 + epoch % 127: key = epoch; zxid = its predecessor; extra of slot 1 = the stamp
 * </pre>
 *
 * The CRC does not cover the extra field, which earlier releases set to 0. A corrupt value is almost certainly not a zxid in the log.
 *
 * <p>The file counts only while slot 0 matches {@code currentEpoch}. Otherwise ZooKeeper has used the directory since, or an operator
 * has restored a copy without its epoch files.
 */
final class DurableMarks {
    static final String NAME = "durable";

    private static final int SLOT_BYTES = 32;
    private static final int SLOTS = 128;
    private static final int CHECKED_BYTES = 16;
    private static final int EXTRA_OFFSET = 24;

    /** Shows that the last server in this directory recorded admissions. Earlier releases clear it at startup. */
    private static final long STAMP = 1;

    private final FileSystem files;
    private final String path;
    private final boolean isKept;
    private final ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES);
    private final CRC32 crc = new CRC32();
    private final Map<Long, Zxid> predecessors = new TreeMap<>();

    /** Epochs whose predecessor is not in the file yet. */
    private final List<Long> unwritten = new ArrayList<>();

    private FileSystem.@Nullable WritableFile file;
    private long currentEpoch;
    private boolean isLoaded;
    private boolean isStamped;
    private boolean isOfEarlierRelease;
    private Zxid highWater = Zxid.NONE;
    private Zxid verified = Zxid.NONE;

    /** @param isKept false if the log is not fsynced, so that no record is known to be durable */
    DurableMarks(FileSystem files, DataDirLayout layout, boolean isKept) {
        this.files = files;
        this.path = layout.snapshotDirectory() + "/" + NAME;
        this.isKept = isKept;
    }

    /** Reads the file. It is ignored unless it was written with the {@code storedEpoch} of the {@code currentEpoch} file. */
    void load(OptionalLong storedEpoch) throws IOException {
        close();
        highWater = Zxid.NONE;
        verified = Zxid.NONE;
        isLoaded = false;
        isStamped = false;
        isOfEarlierRelease = false;
        if (storedEpoch.isEmpty() || !files.exists(path)) {
            return;
        }
        ByteBuffer all = ByteBuffer.allocate(SLOTS * SLOT_BYTES);
        try (FileSystem.ReadableFile opened = files.openForReading(path)) {
            while (all.hasRemaining() && opened.read(all.position(), all) > 0) {
                // Missing bytes stay zero, which is an invalid slot.
            }
        }
        if (!isValid(all, 0) || all.getLong(0) != storedEpoch.getAsLong()) {
            return;
        }
        isLoaded = true;
        isStamped = all.getLong(SLOT_BYTES + EXTRA_OFFSET) == STAMP;
        isOfEarlierRelease = all.getLong(EXTRA_OFFSET) == 0;
        highWater = new Zxid(all.getLong(Long.BYTES));
        verifiedAt(new Zxid(all.getLong(EXTRA_OFFSET)));
        for (int at = SLOT_BYTES; at < all.capacity(); at += SLOT_BYTES) {
            if (isValid(all, at)) {
                predecessors.put(all.getLong(at), new Zxid(all.getLong(at + Long.BYTES)));
            }
        }
    }

    String path() {
        return path;
    }

    /** Whether the file is valid, which shows that Matriarch was the last to use this directory. */
    boolean isLoaded() {
        return isLoaded;
    }

    /** Whether the history was last extended by a release that stores no standalone mark (ZAB-20). */
    boolean isOfEarlierRelease() {
        return isOfEarlierRelease;
    }

    /** Whether ZooKeeper or a release that records no admissions may have used the directory last. */
    boolean mayBeOfOtherSoftware() {
        return isKept && !isStamped;
    }

    /** The last zxid known to have been fsynced; {@link Zxid#NONE} if unknown. */
    Zxid highWater() {
        return highWater;
    }

    /** A transaction whose digest matched this server's tree; {@link Zxid#NONE} if unknown. */
    Zxid verified() {
        return verified;
    }

    /** Notes that the digest of {@code zxid} matched. It is written with the next high-water mark. */
    void verifiedAt(Zxid zxid) {
        if (zxid.counter() > 0 && zxid.isAfter(verified)) {
            verified = zxid;
        }
    }

    /** The zxid directly before {@code zxid}; null if {@code zxid} starts an epoch whose predecessor is unknown. */
    @Nullable
    Zxid predecessorOf(Zxid zxid) {
        return zxid.counter() > 1 ? new Zxid(zxid.value() - 1) : predecessors.get(zxid.epoch());
    }

    /** Notes that {@code first}, the first record of its epoch, follows {@code previous}, which may be the label of a snapshot. */
    void follows(Zxid first, Zxid previous) {
        // A label is not a record, so a replay from an older snapshot never passes it. The record before it is at the
        // high-water mark.
        boolean isLabel = previous.counter() == 0 && !previous.equals(Zxid.ZERO);
        Zxid record = isLabel ? highWater : previous;
        boolean isKnown = !isLabel || (!record.equals(Zxid.NONE) && previous.isAfter(record));
        if (isKnown && !record.equals(predecessors.put(first.epoch(), record))) {
            unwritten.add(first.epoch());
        }
    }

    /** Notes that the log is durable up to {@code last}. Does not fsync. */
    void advance(Zxid last) throws IOException {
        if (!unwritten.isEmpty()) {
            writePredecessors();
        }
        if (file != null && last.counter() > 0 && last.isAfter(highWater)) {
            highWater = last;
            file.write(0, encodeFirst());
        }
    }

    /** Also forgets the epochs whose slots are reused, so that the memory is bounded like the file. */
    private void writePredecessors() throws IOException {
        if (file != null) {
            for (long epoch : unwritten) {
                file.write(offsetOf(epoch), encode(epoch, Objects.requireNonNull(predecessors.get(epoch))));
            }
        }
        for (long epoch : unwritten) {
            predecessors.keySet().removeIf(older -> older < epoch && offsetOf(older) == offsetOf(epoch));
        }
        unwritten.clear();
    }

    /** Follows a change of the {@code currentEpoch} file. Does not fsync. */
    void enterEpoch(long epoch) throws IOException {
        isOfEarlierRelease = false;
        currentEpoch = epoch;
        if (file != null) {
            file.write(0, encodeFirst());
        }
    }

    /** Starts to keep the file for a history that ends at {@code last}. Durable on return. */
    void open(long epoch, Zxid last) throws IOException {
        currentEpoch = epoch;
        if (isKept) {
            file = files.openForWriting(path);
            forgetAbove(last);
            advance(last);
        } else {
            files.delete(path);
        }
    }

    /** Removes all facts about records above {@code last}, before those records are removed. Durable on return. */
    void forgetAbove(Zxid last) throws IOException {
        predecessors.keySet().removeIf(epoch -> Zxid.of(epoch, 1).isAfter(last));
        unwritten.clear();
        verified = verified.isAfter(last) ? Zxid.NONE : verified;
        if (highWater.isAfter(last)) {
            highWater = last.counter() > 0 ? last : Zxid.NONE;
        }
        if (file != null) {
            ByteBuffer all = ByteBuffer.allocate(SLOTS * SLOT_BYTES).put(encodeFirst());
            predecessors.forEach(
                    (epoch, previous) -> all.position(offsetOf(epoch)).put(encode(epoch, previous)));
            file.write(0, all.putLong(SLOT_BYTES + EXTRA_OFFSET, STAMP).clear());
            file.force();
        }
    }

    /** Starts to keep the file for a damaged history. The facts that {@link #load} found remain. Durable on return. */
    void openDamaged(long epoch) throws IOException {
        currentEpoch = epoch;
        if (isKept) {
            file = files.openForWriting(path);
            forgetAbove(new Zxid(Long.MAX_VALUE));
        }
    }

    /** Whether the path still leads to a file with the current high-water mark. */
    boolean isInPlace() throws IOException {
        if (file == null) {
            return true;
        }
        try (FileSystem.ReadableFile found = files.openForReading(path)) {
            return FileCopy.read(found, 0, CHECKED_BYTES)
                    .equals(Bytes.wrap(encodeFirst().array()).slice(0, CHECKED_BYTES));
        } catch (NoSuchFileException missing) {
            return false;
        }
    }

    /** Opens the path again and writes all facts. The log must be durable. The caller fsyncs the directory. */
    void rewrite() throws IOException {
        close();
        if (!isKept || files.isReadOnlyOrShared(path)) {
            files.delete(path);
        }
        openDamaged(currentEpoch);
    }

    void close() throws IOException {
        FileSystem.WritableFile closing = file;
        file = null;
        if (closing != null) {
            closing.close();
        }
    }

    private static int offsetOf(long epoch) {
        return (1 + (int) (epoch % (SLOTS - 1))) * SLOT_BYTES;
    }

    private ByteBuffer encodeFirst() {
        long extra = isOfEarlierRelease ? Math.max(0, verified.value()) : verified.value();
        return encode(currentEpoch, highWater).putLong(EXTRA_OFFSET, extra);
    }

    private ByteBuffer encode(long key, Zxid zxid) {
        slot.clear().putLong(key).putLong(zxid.value());
        return slot.putLong(checksum(slot, 0)).putLong(STAMP).clear();
    }

    private boolean isValid(ByteBuffer all, int at) {
        return all.getLong(at + CHECKED_BYTES) == checksum(all, at);
    }

    private long checksum(ByteBuffer bytes, int at) {
        crc.reset();
        crc.update(bytes.array(), bytes.arrayOffset() + at, CHECKED_BYTES);
        return crc.getValue();
    }
}

package io.matriarch.storage;

import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.storage.LogReader.LogRecord;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.TxnHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Saves a copy of the history before a leader truncates it or an operator replaces it. Copies go to three directories {@code former.N}
 * in turn, next to the data files. This protects a backup that was restored on one server, if the other servers started empty and
 * elected a leader before that server joined.
 *
 * <p>Any leader change can leave a few uncommitted proposals at the end of a log. No copy is saved if only those are discarded.
 */
final class HistoryArchiver {
    private static final int MAX_COPIES = 3;
    /** A leader steps down before its proposals stay uncommitted for this long. */
    private static final long UNFINISHED_MILLIS = 30_000;

    /** The usual maximum of proposals in flight when a new ensemble loses its first leader. */
    private static final long MAX_IN_FLIGHT_PROPOSALS = 10;

    /** Two, in case one is damaged. */
    private static final int COPIED_SNAPSHOTS = 2;

    private static final String ABOUT = "about.txt";

    /** Marks a copy that no later one replaces, and that does not count toward {@link #MAX_COPIES}. */
    private static final String PINNED = "keep";

    private final FileSystem files;
    private final DataDirLayout layout;
    private final Notices notices;

    HistoryArchiver(FileSystem files, DataDirLayout layout, Notices notices) {
        this.files = files;
        this.layout = layout;
        this.notices = notices;
    }

    /**
     * Saves the history up to {@code last} if truncating it to {@code to} would discard more than uncommitted proposals. If the copy fails,
     * for example on a full disk, adds a notice and continues.
     *
     * @param committed a transaction that this server knows to be committed; {@link Zxid#NONE} if there is none
     */
    void saveIfMayBeCommitted(Zxid to, Zxid last, Zxid committed, LogIndex index) throws IOException {
        if (last.isAfter(to) && (committed.isAfter(to) || losesMoreThanProposals(to, index))) {
            keep(to, DiscardReason.LEADER, "history after " + to + ", up to " + last);
        }
    }

    /** Saves the whole history, which ends at {@code last}, before an operator restores another database. */
    void keepReplaced(Zxid last) throws IOException {
        keep(Zxid.NONE, DiscardReason.OPERATOR, "history up to " + last);
    }

    /** Saves the history of a standalone server whose znodes were all deleted, before the server joins an ensemble as an empty member. */
    void keepUnused(Zxid last) throws IOException {
        keep(Zxid.NONE, DiscardReason.LEADER, "history up to " + last);
    }

    /**
     * Keeps all files of a history that is damaged, disputed or unrelated to the leader's.
     *
     * @throws IOException if no copy can be kept; the history must then stay
     */
    void keepSuspect() throws IOException {
        keepOrFail(numberToUse(), Zxid.NONE, DiscardReason.SUSPECT, "history");
    }

    /**
     * Keeps every snapshot and log before a recovery from a lost quorum, because they may be the last copy. Returns the directories.
     *
     * @throws IOException if no copy can be kept; the history must then stay
     */
    String keepBeforeRecovery(Zxid last) throws IOException {
        int number = numberToUse();
        keepOrFail(number, Zxid.NONE, DiscardReason.RECOVERY, "history up to " + last);
        files.openForWriting(directory(layout.snapshotDirectory(), number) + "/" + PINNED)
                .close();
        files.forceDirectory(directory(layout.snapshotDirectory(), number));
        return places(number);
    }

    /** The reason for discarding a history, with its texts for the server log and for about.txt. */
    private enum DiscardReason {
        LEADER(
                "the leader has a different history, so this server drops its own ",
                "The leader had a different history.",
                ". If you need that data, for example after restoring a backup, follow the steps in "),
        SUSPECT(
                "its files are damaged or do not match the leader's, so this server drops its own ",
                "It was damaged or did not match the leader's, and was replaced by a snapshot from the leader.",
                ". To inspect or restore it, see "),
        RECOVERY(
                "the ensemble was recovered from this server, so it drops its own ",
                "An operator ran 'matriarch recover'. To revert, also restore the former members in zoo.cfg.",
                ". To revert to it, follow the steps in "),
        OPERATOR(
                "another database was restored, so this server drops its own ",
                "An operator restored another database.",
                ". To revert to it, follow the steps in ");

        private final String line;
        private final String about;
        private final String advice;

        DiscardReason(String line, String about, String advice) {
            this.line = line;
            this.about = about;
            this.advice = advice;
        }
    }

    private void keep(Zxid to, DiscardReason why, String from) throws IOException {
        int number = numberToUse();
        try {
            keepOrFail(number, to, why, from);
        } catch (IOException e) {
            clear(number);
            notices.add(why.line + from + "; no copy could be saved: " + e.getMessage());
        }
    }

    private void keepOrFail(int number, Zxid to, DiscardReason why, String from) throws IOException {
        clear(number);
        try {
            // The operator may have meant another restore point, which only the older files hold.
            copyAll(
                    number,
                    to,
                    why == DiscardReason.RECOVERY || why == DiscardReason.OPERATOR
                            ? Integer.MAX_VALUE
                            : COPIED_SNAPSHOTS);
        } catch (IOException e) {
            if (why != DiscardReason.OPERATOR) {
                throw e;
            }
            // Without hard links, the disk may have room only for the newest files.
            clear(number);
            copyAll(number, to, COPIED_SNAPSHOTS);
        }
        write(directory(layout.snapshotDirectory(), number), about(number, why, from));
        notices.add(why.line + from + "; a copy is saved in " + places(number) + why.advice
                + directory(layout.snapshotDirectory(), number) + "/" + ABOUT);
    }

    // --- deciding whether to save a copy ---

    private boolean losesMoreThanProposals(Zxid to, LogIndex index) throws IOException {
        List<NumberedFile> snapshots = layout.snapshots();
        if (!snapshots.isEmpty() && snapshots.get(0).zxid().isAfter(to)) {
            return true; // Snapshots contain only committed transactions.
        }
        boolean isNewDatabase =
                snapshots.stream().allMatch(snapshot -> snapshot.zxid().equals(Zxid.ZERO));
        long dropped = 0;
        long firstEpoch = -1;
        long firstMillis = 0;
        for (NumberedFile log : LogCursor.logsFrom(layout.logs(), to)) {
            try (LogReader reader = LogReader.open(files, log.path())) {
                index.seek(reader, log.zxid(), to);
                for (LogRecord record = reader.nextPastDamage(); record != null; record = reader.nextPastDamage()) {
                    Zxid zxid = record.entry().zxid();
                    if (!zxid.isAfter(to)) {
                        continue;
                    }
                    long millis = millisOf(record);
                    firstMillis = dropped == 0 ? millis : firstMillis;
                    firstEpoch = dropped == 0 ? zxid.epoch() : firstEpoch;
                    dropped++;
                    // Uncommitted proposals cannot span epochs, because the next leader kept those of the older epoch.
                    if (zxid.epoch() != firstEpoch || millis - firstMillis > UNFINISHED_MILLIS) {
                        return true;
                    }
                }
            }
        }
        // The discarded records can be the majority only in a new database.
        return isNewDatabase && dropped > MAX_IN_FLIGHT_PROPOSALS && !keepsAtLeast(dropped, to);
    }

    private boolean keepsAtLeast(long count, Zxid to) throws IOException {
        long kept = 0;
        for (NumberedFile log : layout.logs()) {
            try (LogReader reader = LogReader.open(files, log.path())) {
                for (LogRecord record = reader.nextPastDamage(); record != null; record = reader.nextPastDamage()) {
                    if (!record.entry().zxid().isAfter(to) && ++kept == count) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static long millisOf(LogRecord record) {
        try {
            return TxnHeader.decode(new JuteReader(record.entry().payload())).timeMillis();
        } catch (MalformedException none) {
            return 0;
        }
    }

    // --- copying ---

    /** Copies the newest snapshots, and the logs from the oldest of them onward. */
    private void copyAll(int number, Zxid to, int maxSnapshots) throws IOException {
        List<NumberedFile> snapshots = layout.snapshots();
        List<NumberedFile> needed = new ArrayList<>(snapshots.subList(0, Math.min(maxSnapshots, snapshots.size())));
        Zxid base = needed.isEmpty() ? Zxid.ZERO : needed.get(needed.size() - 1).zxid();
        List<NumberedFile> logs = layout.logs();
        int first = 0;
        for (int i = 0; i < logs.size() && !logs.get(i).zxid().isAfter(base.next()); i++) {
            first = i;
        }
        needed.addAll(logs.subList(first, logs.size()));
        for (String parent : parents()) {
            files.createDirectories(directory(parent, number));
        }
        for (NumberedFile file : needed) {
            String target = directory(file.directory(), number) + "/" + file.name();
            // A log that starts before the truncation point may be modified in place. Other files are only ever
            // deleted, so a hard link is enough.
            boolean mayChange = file.name().startsWith(DataDirLayout.LOG_PREFIX)
                    && !file.zxid().isAfter(to);
            if (mayChange || !files.link(file.path(), target)) {
                FileCopy.whole(files, file.path(), target);
            }
        }
        for (String parent : parents()) {
            files.forceDirectory(directory(parent, number));
        }
    }

    // --- directories ---

    /** Returns the number of an unused directory, or else of the directory with the oldest copy. */
    private int numberToUse() throws IOException {
        int oldest = 1;
        long least = Long.MAX_VALUE;
        for (int number : replaceableNumbers()) {
            long filled = sequenceNumber(number);
            if (filled < least) {
                least = filled;
                oldest = number;
            }
        }
        return oldest;
    }

    private List<Integer> replaceableNumbers() throws IOException {
        List<Integer> numbers = new ArrayList<>();
        for (int number = 1; numbers.size() < MAX_COPIES; number++) {
            if (!files.exists(directory(layout.snapshotDirectory(), number) + "/" + PINNED)) {
                numbers.add(number);
            }
        }
        return numbers;
    }

    /** Returns the sequence number of the copy in a directory, starting at 1, or 0 if the directory has no copy. */
    private long sequenceNumber(int number) throws IOException {
        String path = directory(layout.snapshotDirectory(), number) + "/" + ABOUT;
        if (!files.exists(path)) {
            return 0;
        }
        String line = new AtomicFile(files, directory(layout.snapshotDirectory(), number), ABOUT).read();
        try {
            return line == null ? 0 : Long.parseLong(line.replaceAll("[^0-9].*", ""));
        } catch (NumberFormatException edited) {
            return Long.MAX_VALUE - 1;
        }
    }

    private void clear(int number) throws IOException {
        for (String parent : parents()) {
            String directory = directory(parent, number);
            for (String name : files.list(directory)) {
                files.delete(directory + "/" + name);
            }
        }
    }

    private void write(String directory, String text) throws IOException {
        try (FileSystem.WritableFile file = files.openForWriting(directory + "/" + ABOUT)) {
            Bytes content = Bytes.utf8(text);
            file.write(0, ByteBuffer.wrap(content.array(), content.offset(), content.length()));
            file.force();
        }
        files.forceDirectory(directory);
    }

    private String about(int number, DiscardReason why, String from) throws IOException {
        long next = 1;
        for (int other = replaceableNumbers().get(MAX_COPIES - 1); other > 0; other--) {
            long filled = sequenceNumber(other);
            next = filled < Long.MAX_VALUE - 1 ? Math.max(next, filled + 1) : next;
        }
        return String.format(Locale.ROOT, """
                %d. Copy of data that this server had to discard: %s.
                %s

                To revert to this copy (the ensemble loses all later writes):
                1. Stop all servers.
                2. On each server, move version-2 out of dataDir and dataLogDir.
                3. On each server, create a new version-2 in both. Copy snapshot.* into that of dataDir, and log.* into that of dataLogDir,
                   from this server's %s
                4. Start all servers.

                If you do not need this copy, delete the directory.
                """, next, from, why.about, places(number));
    }

    private String places(int number) {
        return String.join(
                " and ",
                parents().stream().map(parent -> directory(parent, number)).toList());
    }

    private List<String> parents() {
        String snapshots = layout.snapshotDirectory();
        String logs = layout.logDirectory();
        return snapshots.equals(logs) ? List.of(snapshots) : List.of(snapshots, logs);
    }

    private static String directory(String parent, int number) {
        return parent + "/former." + number;
    }
}

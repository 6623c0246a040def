package io.matriarch.storage;

import static io.matriarch.storage.Histories.DIR;
import static io.matriarch.storage.Histories.LOG_DIR;

import io.matriarch.core.port.LogEntry;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Builds data files directly, as ZooKeeper leaves them: without a high-water mark or known predecessors.
 *
 * <p>{@code "1.1 1.2 | 2.1"} describes two logs with zxids written as epoch.counter. A suffix damages a record: {@code !} corrupts its
 * body, {@code ?} corrupts its zxid, and {@code -} omits it.
 */
final class DataFiles {
    static final StorageOptions MEMBER = Histories.options().withRepairFromPeers(true);

    private static final int RECORD_BYTES = recordOf(Histories.entry(1)).length;
    private static final int ZXID_OFFSET = LogFormat.RECORD_PREFIX_BYTES + Long.BYTES + Integer.BYTES;

    private DataFiles() {}

    /** Parses epoch.counter. Null, which is an empty cell of a table, means {@link Zxid#NONE}. */
    static Zxid zxid(String word) {
        if (word == null) {
            return Zxid.NONE;
        }
        String[] parts = word.split("\\D", -1);
        return Zxid.of(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
    }

    static List<Zxid> zxids(String words) {
        return words.isEmpty()
                ? List.of()
                : Arrays.stream(words.split("[ |]+", -1)).map(DataFiles::zxid).toList();
    }

    /** The first {@code count} transactions of epoch 1. */
    static List<LogEntry> entries(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(counter -> Histories.entry(Zxid.of(1, counter).value()))
                .toList();
    }

    /** A directory with snapshot.0 and the given logs. */
    static MemoryFileSystem directory(String logs) {
        MemoryFileSystem files = new MemoryFileSystem();
        putSnapshot(files, "0.0");
        putLogs(files, logs);
        return files;
    }

    static void putLogs(MemoryFileSystem files, String logs) {
        for (String log : logs.split(" \\| ", -1)) {
            JuteWriter out = new JuteWriter();
            LogFormat.encodeHeader(out);
            String[] words = log.split(" ", -1);
            for (String word : words) {
                byte[] record = recordOf(Histories.entry(zxid(word).value()));
                if (word.endsWith("!")) {
                    record[record.length - 2] ^= 1;
                } else if (word.endsWith("?")) {
                    record[ZXID_OFFSET] ^= 1;
                }
                if (!word.endsWith("-")) {
                    out.writeRaw(Bytes.wrap(record));
                }
            }
            files.put(logPath(words[0]), out.toBytes().toByteArray());
        }
    }

    /** Adds a durable snapshot and returns its path. */
    static String putSnapshot(MemoryFileSystem files, String at) {
        String path = DIR + "/snapshot." + Long.toHexString(zxid(at).value());
        try {
            SnapshotExport.write(
                    files, path, zxid(at), Histories.snapshotOf(List.of()).iterator()::next);
            files.forceDirectory(DIR);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return path;
    }

    static String logPath(String first) {
        return LOG_DIR + "/log." + Long.toHexString(zxid(first).value());
    }

    /** The offset of a record in a log of {@link #entries}, counted from 0. */
    static int offsetOf(int index) {
        return LogFormat.HEADER_BYTES + index * RECORD_BYTES;
    }

    static byte[] logOf(List<LogEntry> entries) {
        JuteWriter out = new JuteWriter();
        LogFormat.encodeHeader(out);
        entries.forEach(entry -> LogFormat.encodeRecord(out, entry.payload()));
        return out.toBytes().toByteArray();
    }

    static byte[] recordOf(LogEntry entry) {
        JuteWriter out = new JuteWriter();
        LogFormat.encodeRecord(out, entry.payload());
        return out.toBytes().toByteArray();
    }

    static void flip(MemoryFileSystem files, String path, int offset) {
        byte[] bytes = files.bytes(path);
        bytes[offset] ^= 0x10;
        files.put(path, bytes);
    }

    static void putText(MemoryFileSystem files, String path, String text) {
        files.put(path, Bytes.utf8(text).toByteArray());
    }

    static String text(MemoryFileSystem files, String path) {
        return Bytes.wrap(files.bytes(path)).asUtf8().strip();
    }

    /** A copy with only the fsynced data. */
    static MemoryFileSystem afterPowerLoss(MemoryFileSystem files) {
        return files.afterPowerLoss(MemoryFileSystem.Loss.ALL, new Random(0));
    }
}

package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.entries;
import static io.matriarch.storage.DataFiles.logOf;
import static io.matriarch.storage.DataFiles.logPath;
import static io.matriarch.storage.DataFiles.offsetOf;
import static io.matriarch.storage.FileSystem.SECTOR_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.LogEntry;
import io.matriarch.storage.LogReader.EndKind;
import io.matriarch.storage.LogReader.LogEnd;
import io.matriarch.storage.LogReader.LogRecord;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reading of one log file, and the classification of its end (DISK-R1). */
class LogReaderTest {
    private static final String LOG = logPath("1.1");

    private final MemoryFileSystem files = new MemoryFileSystem();

    private static List<LogEntry> readAll(LogReader reader) throws IOException {
        List<LogEntry> found = new ArrayList<>();
        for (LogRecord record = reader.next(); record != null; record = reader.next()) {
            found.add(record.entry());
        }
        return found;
    }

    private LogEnd endOf(byte[] log) throws IOException {
        files.put(LOG, log);
        try (LogReader reader = LogReader.open(files, LOG)) {
            readAll(reader);
            return reader.end();
        }
    }

    @Test
    void aLogWithOnlyAHeaderEndsCleanly() throws IOException {
        assertThat(endOf(logOf(List.of())).kind()).isEqualTo(EndKind.CLEAN);
    }

    @Test
    void aFileThatEndsInsideARecordIsReportedAsSuch() throws IOException {
        byte[] log = logOf(entries(2));
        for (int size = offsetOf(1) + Long.BYTES; size < log.length; size++) {
            LogEnd end = endOf(Arrays.copyOf(log, size));

            assertThat(end.kind()).as("%d bytes", size).isEqualTo(EndKind.TORN);
            assertThat(end.reason()).as("%d bytes", size).contains("ends inside");
        }
    }

    @ParameterizedTest
    @CsvSource({"10, 0", "10, 200000", "2000, 0", "2000, 200000"})
    void aCorruptLastRecordIsDamageRegardlessOfTheFileSize(int records, int preallocatedBytes) throws IOException {
        byte[] log = Arrays.copyOf(logOf(entries(records)), offsetOf(records) + preallocatedBytes);
        log[offsetOf(records) - 2] ^= 1;

        LogEnd end = endOf(log);

        assertThat(end.kind()).isEqualTo(EndKind.DAMAGED);
        assertThat(end.offset()).isEqualTo(offsetOf(records - 1));
        assertThat(end.reason()).contains("checksum");
    }

    @Test
    void anIntactLogIsReadInOnePass() throws IOException {
        byte[] log = logOf(entries(2000));

        assertThat(endOf(log).kind()).isEqualTo(EndKind.CLEAN);
        assertThat(files.bytesRead()).isLessThan(2L * log.length);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 60, 100, 1000})
    void shortReadsDoNotChangeTheResult(int maxReadBytes) throws IOException {
        List<LogEntry> written = IntStream.range(0, 50)
                .mapToObj(size -> Histories.entry(Zxid.of(1, size + 1L), 1, size))
                .toList();
        byte[] log = logOf(written);
        files.put(LOG, Arrays.copyOf(log, log.length + 100));
        files.limitReadsTo(maxReadBytes);

        try (LogReader reader = LogReader.open(files, LOG)) {
            assertThat(readAll(reader)).isEqualTo(written);
            assertThat(reader.end().kind()).isEqualTo(EndKind.CLEAN);
        }
    }

    /** Rolling the log releases its preallocated space, possibly during a scrub. */
    @Test
    void aLogThatShrinksWhileItIsReadEndsCleanly() throws IOException {
        files.put(LOG, Arrays.copyOf(logOf(entries(3)), 8192));
        try (LogReader reader = LogReader.open(files, LOG);
                FileSystem.WritableFile file = files.openForWriting(LOG)) {
            file.truncate(offsetOf(3));

            assertThat(readAll(reader)).hasSize(3);
            assertThat(reader.end().kind()).isEqualTo(EndKind.CLEAN);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    void aCrashCanLeaveAnUnwrittenHeaderButNotAWrongOne(byte first, boolean isLostSector) throws IOException {
        byte[] log = logOf(entries(20));
        Arrays.fill(log, 0, 2 * SECTOR_BYTES, (byte) 0);
        log[0] = first;

        assertThat(endOf(log).isLostSector()).isEqualTo(isLostSector);
    }

    /** More data than one batch proves that the sector was fsynced. */
    @ParameterizedTest
    @CsvSource({"0, true", "512, false"})
    void aCrashCanLoseASectorOnlyWithinTheLastBatch(int excessBytes, boolean isLostSector) throws IOException {
        int dataEnd = offsetOf(5) + (int) TransactionLog.MAX_UNFORCED_BYTES + excessBytes;
        byte[] log = Arrays.copyOf(logOf(entries(20)), dataEnd + 100_000);
        Arrays.fill(log, SECTOR_BYTES, 2 * SECTOR_BYTES, (byte) 0);
        log[dataEnd - 1] = LogFormat.END_MARK;

        LogEnd end = endOf(log);

        assertThat(end.offset()).isEqualTo(offsetOf(5));
        assertThat(end.isLostSector()).isEqualTo(isLostSector);
    }
}

package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Zxid;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogIndexTest {
    private static final String LOG = Histories.LOG_DIR + "/log.100000001";

    private final MemoryFileSystem files = new MemoryFileSystem();
    private final LogIndex index = new LogIndex();
    private long thirdOffset;

    @BeforeEach
    void writeThreeRecords() throws IOException {
        StorageLane lane = Histories.open(files);
        for (int counter = 1; counter <= 3; counter++) {
            lane.perform(Histories.append(counter, Histories.entry(Zxid.of(1, counter), 1, 600_000)));
        }
        lane.force();
        try (LogReader reader = LogReader.open(files, LOG)) {
            reader.next();
            thirdOffset = reader.next().end();
        }
    }

    private long firstCounterRead() throws IOException {
        try (LogReader reader = LogReader.open(files, LOG)) {
            index.seek(reader, Zxid.of(1, 1), Zxid.of(1, 3));
            return reader.next().entry().zxid().counter();
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 0, 3", "2, 0, 1", "3, 1, 1", "3, 100000000, 1"})
    void anOffsetIsUsedOnlyIfItsRecordIsThere(long counter, long errorBytes, long expected) throws IOException {
        index.offer(Zxid.of(1, counter), thirdOffset + errorBytes);
        assertThat(firstCounterRead()).isEqualTo(expected);
    }

    @Test
    void theOldestOffsetIsDroppedAtTheLimit() throws IOException {
        for (long i = 0; i < LogIndex.MAX_ENTRIES; i++) {
            index.offer(Zxid.of(1, 3 + i), thirdOffset + (i << 20));
        }
        assertThat(firstCounterRead()).isEqualTo(3);
        index.offer(Zxid.of(2, 1), thirdOffset);
        assertThat(firstCounterRead()).isEqualTo(1);
    }
}

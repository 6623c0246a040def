package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.recordOf;
import static io.matriarch.storage.FileSystem.SECTOR_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.LogEntry;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Classification of an invalid record as torn or corrupt, depending on its position in the sectors (DISK-R1). */
class RecordRemnantTest {
    private static final Zxid ZXID = Zxid.of(3, 7);

    private static byte[] record(int bodyBytes) {
        return recordOf(Histories.entry(ZXID, 1, bodyBytes));
    }

    private static RecordRemnant remnant(byte[] bytes, int offset) {
        return new RecordRemnant(Bytes.wrap(bytes), offset);
    }

    @Test
    void everyPrefixOfTheSmallestRecordIsTorn() {
        byte[] record = record(0);
        for (int length = 0; length < record.length; length++) {
            RecordRemnant remnant = remnant(Arrays.copyOf(record, length), 0);

            assertThat(remnant.isTornEnd()).as("%d bytes", length).isTrue();
            assertThat(remnant.isOneRecord()).as("%d bytes", length).isFalse();
        }
    }

    @Test
    void theZxidIsKnownOnlyIfItsFieldIsComplete() {
        int end = LogFormat.RECORD_PREFIX_BYTES + Long.BYTES + Integer.BYTES + Long.BYTES;

        assertThat(remnant(Arrays.copyOf(record(0), end), 0).zxid()).isEqualTo(ZXID);
        assertThat(remnant(Arrays.copyOf(record(0), end - 1), 0).zxid()).isEqualTo(Zxid.NONE);
    }

    /** Neither the four zeros that start every record nor a later torn write explain the damage. */
    @Test
    void aFullyWrittenRecordIsCorruptAtEveryAlignment() {
        byte[] bytes = Arrays.copyOf(record(40), 3 * SECTOR_BYTES);
        Arrays.fill(bytes, 50, 60, (byte) 1);
        bytes[bytes.length - 1] = 1;
        for (int offset = 0; offset < SECTOR_BYTES; offset++) {
            assertThat(remnant(bytes, offset).isTornEnd())
                    .as("offset %d", offset)
                    .isFalse();
        }
    }

    @Test
    void aRecordWhoseFirstSectorWasNotWrittenIsTornEvenIfOnlyOneByteDiffers() {
        byte[] record = record(40);
        int lost = Integer.BYTES + 1;
        Arrays.fill(record, 0, lost, (byte) 0);

        assertThat(remnant(record, SECTOR_BYTES - lost).isTornEnd()).isTrue();
    }

    @Test
    void zerosInTheDataAreNotAnUnwrittenSector() {
        byte[] payload = Arrays.copyOf(Histories.entry(1).payload().toByteArray(), 3 * SECTOR_BYTES);
        byte[] record = recordOf(new LogEntry(ZXID, Bytes.wrap(payload)));
        record[50] ^= 1;

        assertThat(remnant(record, 0).isTornEnd()).isFalse();
    }
}

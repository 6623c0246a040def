package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.recordOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.LogEntry;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Recognition of a record with exactly one corrupt byte, which must never be dropped as a torn write (DISK-R1). */
class SingleByteCorruptionTest {
    private static byte[] record(byte[] payload) {
        return recordOf(new LogEntry(Zxid.ZERO, Bytes.wrap(payload)));
    }

    private final byte[] intact = record(new byte[] {0, -1, 1, 127, -128, 42});

    @Test
    void everyChangeOfOneByteIsRecognized() {
        List<String> missed = new ArrayList<>();
        for (int at = 0; at < intact.length; at++) {
            for (int mask = 1; mask <= 0xFF; mask++) {
                byte[] frame = intact.clone();
                frame[at] ^= (byte) mask;
                if (!SingleByteCorruption.explains(Bytes.wrap(frame))) {
                    missed.add("byte " + at + " xor " + mask);
                }
            }
        }
        assertThat(missed).isEmpty();
    }

    @Test
    void aCorruptPayloadWithASecondCorruptByteIsNotRecognized() {
        int first = LogFormat.RECORD_PREFIX_BYTES;
        for (int second = 0; second < intact.length; second++) {
            byte[] frame = intact.clone();
            frame[first] ^= 0x11;
            frame[second] ^= 0x47;

            assertThat(SingleByteCorruption.explains(Bytes.wrap(frame)))
                    .as("byte %d", second)
                    .isEqualTo(second == first);
        }
    }

    @Test
    void aFrameWithoutAPayloadWasNeverARecord() {
        byte[] frame = record(new byte[0]);
        frame[0] ^= 1;

        assertThat(SingleByteCorruption.explains(Bytes.wrap(frame))).isFalse();
    }
}

package io.matriarch.backup.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DataSpoolTest {
    @Test
    void data_isReadBackFromMemoryAndFromTheFile() throws Exception {
        Random random = new Random(1);
        List<Map.Entry<byte[], Long>> offsets = new ArrayList<>();
        try (DataSpool spool = new DataSpool()) {
            for (int length : new int[] {0, 1, (8 << 20) - 1, 0, 1, 0, 300, 9 << 20, 0, 7, 0}) {
                byte[] data = new byte[length];
                random.nextBytes(data);
                offsets.add(Map.entry(data, spool.add(data)));
            }
            for (Map.Entry<byte[], Long> added : offsets) {
                assertThat(spool.read(added.getValue(), added.getKey().length)).isEqualTo(added.getKey());
            }
        }
    }
}

package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.wire.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HistorySetAsideTest {
    private static Map<String, Bytes> contents(MemoryFileSystem files, String subdirectory) {
        Map<String, Bytes> found = new TreeMap<>();
        for (String parent : List.of(Histories.DIR, Histories.LOG_DIR)) {
            String directory = parent + subdirectory;
            files.list(directory).forEach(name -> found.put(name, Bytes.wrap(files.bytes(directory + "/" + name))));
        }
        return found;
    }

    @Test
    void afterAPowerLossAtAnyStepNoServerStartsWithAPartAndASecondRunCompletesTheCopy() throws IOException {
        Random random = new Random(1);
        boolean isComplete = false;
        for (int step = 1; !isComplete; step++) {
            MemoryFileSystem files = Histories.directoryWith(3).copy();
            Map<String, Bytes> original = contents(files, "");
            try {
                new HistorySetAside(files.stopAt(step), Histories.options()).perform();
                isComplete = true;
            } catch (MemoryFileSystem.Stopped expected) {
                // The power fails here.
            }
            for (MemoryFileSystem.Loss loss : MemoryFileSystem.Loss.values()) {
                MemoryFileSystem after = files.afterPowerLoss(loss, random);
                Map<String, Bytes> left = contents(after, "");
                if (!left.isEmpty() && !left.keySet().containsAll(original.keySet())) {
                    assertThatThrownBy(() -> Histories.recover(after)).hasMessageContaining("set-aside");
                }

                new HistorySetAside(after, Histories.options()).perform();

                assertThat(contents(after, "")).isEmpty();
                assertThat(contents(after, "/former.1"))
                        .containsAllEntriesOf(original)
                        .containsKeys("keep", "about.txt");
                assertThat(after.listDirectories(Histories.DIR, "")).containsExactly("former.1");
            }
        }
    }
}

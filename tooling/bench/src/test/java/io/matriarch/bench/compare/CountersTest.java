package io.matriarch.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CountersTest {
    private static String thread(int id, String allocated) {
        return "\"t\" #1 cpu=1.5ms elapsed=2.0s allocated=" + allocated + " defined_classes=0 tid=0x7f nid=0x" + id
                + " runnable\n";
    }

    @Test
    void allocation_countsNewThreads_andSurvivesExitedOnes() throws IOException {
        AllocatedBytes before = AllocatedBytes.parse(7, thread(1, "1024K") + thread(2, "500M"));
        AllocatedBytes after = AllocatedBytes.parse(7, thread(1, "101M") + thread(3, "24B"));
        assertThat(after.since(before)).isEqualTo((100L << 20) + 24);
    }

    @Test
    void allocation_rejectsMissingOrCoarseCounts() {
        assertThatThrownBy(() -> AllocatedBytes.parse(7, "")).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> AllocatedBytes.parse(7, thread(1, "100G"))).hasMessageContaining("--pairs");
    }

    @Test
    void systemCalls_thatPerfCouldNotCount_areNotZero() throws IOException {
        assertThat(SystemCallCounter.parse("29,,raw_syscalls:sys_enter,5414,100.00,,"))
                .isEqualTo(29);
        assertThatThrownBy(() -> SystemCallCounter.parse("<not counted>,,raw_syscalls:sys_enter,0,100.00,,"))
                .hasMessageContaining("not counted");
    }

    @Test
    void compilerTime_excludesOtherThreads(@TempDir Path tasks) throws IOException {
        List<String> names = List.of("C1 CompilerThre", "GC Thread#0", "C2 CompilerThre");
        for (int i = 0; i < names.size(); i++) {
            Path task = Files.createDirectory(tasks.resolve("1" + i));
            Files.writeString(task.resolve("comm"), names.get(i) + "\n");
            Files.writeString(task.resolve("schedstat"), (100 << i) + " 7 3\n");
        }
        Files.createDirectory(tasks.resolve("exited"));
        assertThat(CpuTime.compilerNanosIn(tasks)).isEqualTo(500);
    }
}

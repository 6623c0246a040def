package io.matriarch.bench.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.bench.soak.CandidateHost.Size;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class CandidateGrowthTest {
    private static final Size START = new Size(1 << 20, 21);

    @Test
    void threadsThatEndAfterTheLastFault_areNotALeak() throws Exception {
        Iterator<Integer> threads = List.of(34, 34, 18).iterator();

        CandidateGrowth growth = CandidateGrowth.measure(START, () -> new Size(1 << 20, threads.next()), Duration.ZERO);

        assertThat(growth.isExcessive()).isFalse();
        assertThat(growth.after().threads()).isEqualTo(18);
    }

    @Test
    void threadsOrHeapThatRemain_areALeak() throws Exception {
        for (Size end : List.of(new Size(1 << 20, 34), new Size(18 << 20, 21))) {
            CandidateGrowth growth = CandidateGrowth.measure(START, () -> end, Duration.ZERO);

            assertThat(growth.isExcessive()).as("%s", end).isTrue();
        }
    }
}

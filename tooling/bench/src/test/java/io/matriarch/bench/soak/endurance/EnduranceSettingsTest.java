package io.matriarch.bench.soak.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.bench.soak.framework.SoakRun;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EnduranceSettingsTest {
    @Test
    void theDefaults_areAYear() {
        Set<Phase> phases = EnumSet.allOf(Phase.class);
        EnduranceSettings year = new EnduranceSettings(
                new SoakRun(0, Path.of("")),
                Path.of(""),
                Path.of(""),
                1,
                EnduranceSettings.DEFAULT_CYCLES,
                phases,
                false);
        long sessions = 0;
        long elections = 0;
        for (Phase phase : phases) {
            long cycles = (long) year.warmUpCycles(phase) + year.measuredCycles(phase);
            sessions += cycles * year.sessions(phase);
            elections += cycles
                    * IntStream.range(0, year.leaderChanges(phase))
                            .filter(LeaderChanges::isElection)
                            .count();
        }
        assertThat(sessions).isGreaterThanOrEqualTo(1_000_000);
        assertThat(elections).isGreaterThanOrEqualTo(2_000);
    }
}

package io.matriarch.bench.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.ensemble.Flavor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunnerTest {
    private final List<String> events = new ArrayList<>();

    @TempDir
    Path directory;

    @Test
    void order_isFixedByDefault() throws Exception {
        assertThat(Runner.of(List.of("a", "b")).rounds(2).run(this::record)).isTrue();
        assertThat(events).containsExactly("a1", "b1", "a2", "b2");
    }

    @Test
    void alternation_reversesEachGroupInEvenRounds() throws Exception {
        Runner.ofGroups(List.of(List.of("a", "b"), List.of("c")))
                .rounds(3)
                .alternating()
                .run(this::record);
        assertThat(events).containsExactly("a1", "b1", "c1", "b2", "a2", "c2", "a3", "b3", "c3");
    }

    @Test
    void results_pairUpByRoundAndExcludeTheWarmUp() throws Exception {
        Map<String, List<Integer>> results = Runner.of(List.of("a", "b"))
                .warmUpRounds(1)
                .rounds(2)
                .alternating()
                .collect(turn -> {
                    record(turn);
                    return turn.round();
                });
        assertThat(events).hasSize(6);
        assertThat(results).isEqualTo(Map.of("a", List.of(1, 2), "b", List.of(1, 2)));
    }

    @Test
    void failure_endsTheRunAndDeletesTemporaryData() {
        Runner<String> runner = Runner.of(List.of("a", "b")).dataIn(directory, false);
        assertThatThrownBy(() -> runner.run(this::failForA)).hasMessage("no leader");
        assertThat(events).containsExactly("a1");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void handledFailure_isReportedAndTheRunContinues() throws Exception {
        Runner<String> runner = Runner.of(List.of("a", "b")).onFailure((turn, e) -> events.add(e.getMessage()));
        assertThat(runner.run(this::failForA)).isFalse();
        assertThat(events).containsExactly("a1", "no leader", "b1");
    }

    @Test
    void keptData_isNamedAfterRoundAndSubject() throws Exception {
        Runner.of(List.of(Flavor.APACHE)).rounds(2).dataIn(directory, true).run(Turn::directory);
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("round-1-apache", "round-2-apache");
    }

    private void record(Turn<String> turn) {
        events.add(turn.subject() + turn.round());
    }

    private void failForA(Turn<String> turn) throws IOException {
        record(turn);
        Files.writeString(turn.directory().resolve("log"), "text");
        if (turn.subject().equals("a")) {
            throw new IOException("no leader");
        }
    }
}

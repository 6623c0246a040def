package io.matriarch.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.bench.light.LightState;
import io.matriarch.bench.light.LightTransport;
import io.matriarch.bench.workload.Workload;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class LightSelectionTest {
    private final CommandLine command = BenchCommand.commandLine();

    private List<LightTransport> selected(String... arguments) {
        command.parseArgs(arguments);
        return command.<BenchCommand>getCommand().lightTransports();
    }

    @Test
    void default_hasOnlyTheShortWorkloads() {
        assertThat(selected("--quick")).isEmpty();
        assertThat(selected()).isEmpty();
        assertThat(command.<BenchCommand>getCommand().workloads())
                .extracting(Workload::label)
                .containsExactly(
                        "write-pipelined",
                        "write-one-at-a-time",
                        "create-pipelined",
                        "read-pipelined",
                        "top-overhead",
                        "read-one-at-a-time",
                        "mix-pipelined",
                        "mix-one-at-a-time",
                        "failover",
                        "failover-moved",
                        "silence",
                        "hand-over",
                        "hand-over-calm",
                        "cold-start");
    }

    @Test
    void states_areBothUnlessOneIsNamed() {
        BenchCommand bench = command.getCommand();
        selected("--only=light");
        assertThat(bench.lightStates()).containsExactly(LightState.YOUNG, LightState.AGED);
        selected("--only=light", "--state=aged");
        assertThat(bench.lightStates()).containsExactly(LightState.AGED);
        selected("--only=light", "--state=old");
        assertThatThrownBy(bench::lightStates).hasMessageContainingAll("'old'", "young or aged");
        assertThatThrownBy(() -> selected("--state=aged")).hasMessageContainingAll("--state", "--only light");
    }

    @Test
    void light_runsWhenNamed() {
        assertThat(selected("--only=light")).containsExactly(LightTransport.PLAINTEXT, LightTransport.TLS);
        assertThat(selected("--quick", "--only=write,light-tls")).containsExactly(LightTransport.TLS);
    }

    @Test
    void otherSelections_excludeLight_andRejectItsOptions() {
        for (String option : List.of("--tls", "--servers=5", "--report=out", "--only=write")) {
            assertThat(selected(option)).as(option).isEmpty();
            assertThatThrownBy(() -> selected(option, "--base=HEAD")).hasMessageContaining("--base");
        }
        assertThatThrownBy(() -> selected("--only=light", "--servers=5")).hasMessageContaining("--servers 5");
    }
}

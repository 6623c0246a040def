package io.matriarch.bench.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class FairnessCommandTest {
    @Test
    void tooSmallASize_isRejected() {
        StringWriter err = new StringWriter();
        CommandLine command = new CommandLine(new FairnessCommand()).setErr(new PrintWriter(err));

        assertThat(command.execute("--scale", "0")).isEqualTo(2);
        assertThat(err.toString()).contains("0 for --scale");
    }

    @Test
    void unknownWorkload_isRejectedWithTheNamesThatTheHelpLists() {
        StringWriter err = new StringWriter();
        CommandLine command = new CommandLine(new FairnessCommand()).setErr(new PrintWriter(err));

        assertThat(command.execute("--only", "reads")).isEqualTo(2);
        assertThat(err.toString()).contains("'reads' for --only");
        String help =
                String.join(" ", command.getCommandSpec().findOption("--only").description());
        for (HeavyWorkload workload : HeavyWorkload.values()) {
            assertThat(help).contains(workload.label());
        }
    }
}

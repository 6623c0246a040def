package io.matriarch.bench.candidates;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class CandidatesCommandTest {
    @Test
    void tooSmallASize_isRejected() {
        StringWriter err = new StringWriter();
        CommandLine command = new CommandLine(new CandidatesCommand()).setErr(new PrintWriter(err));

        assertThat(command.execute("--election-size", "1")).isEqualTo(2);
        assertThat(err.toString()).contains("1 for --election-size");
    }

    @Test
    void timeoutBelowTwoTicks_isRefused() {
        StringWriter err = new StringWriter();
        int status = new CommandLine(new CandidatesCommand())
                .setErr(new PrintWriter(err))
                .execute("--session-timeout", "900", "--tick", "500");
        assertThat(status).isEqualTo(2);
        assertThat(err.toString()).contains("--session-timeout", "two ticks");
    }
}

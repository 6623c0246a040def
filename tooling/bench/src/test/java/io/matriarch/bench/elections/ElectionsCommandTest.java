package io.matriarch.bench.elections;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.Flavor;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ElectionsCommandTest {
    @ParameterizedTest
    @CsvSource({"--servers, 2", "--servers, 10", "--rounds, 0"})
    void anInvalidSizeIsRejected(String option, String value) {
        StringWriter err = new StringWriter();
        CommandLine command = new CommandLine(new ElectionsCommand()).setErr(new PrintWriter(err));
        assertThat(command.execute(option, value)).isEqualTo(2);
        assertThat(err.toString()).contains(value + " for " + option);
    }

    @Test
    void declarationsOfBothImplementationsAreCounted() {
        String log = """
                server 3 is elected, in round 1 after 8 ms: the remaining voters are known to be down
                server 3 will follow server 5, in round 2 after 3 ms: the leader and a quorum confirmed it
                LEADING - LEADER ELECTION TOOK - 240 MS
                FOLLOWING - LEADER ELECTION TOOK - 230 MS
                """;
        assertThat(ElectionRun.declarationsIn(log)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, true", "2, 1, true", "2, 2, false", "1, 3, false", "0, 0, false"})
    void oneElectionInAHundredMayDeclareASecondLeader(int atStart, int atFailover, boolean isMet) {
        List<ElectionRun> runs = new ArrayList<>(Collections.nCopies(49, new ElectionRun(1, 1, 50)));
        runs.add(new ElectionRun(atStart, atFailover, 90));
        assertThat(ElectionsCommand.meetsGoal(runs)).isEqualTo(isMet);
    }

    @Test
    void aRowShowsTheCountsAndTheFailoverTime() {
        List<ElectionRun> runs =
                List.of(new ElectionRun(1, 1, 90), new ElectionRun(3, 1, 30), new ElectionRun(1, 1, 40));
        assertThat(ElectionsCommand.row(Flavor.MATRIARCH, 5, runs))
                .containsSubsequence("2 of 3 (3)", "3 of 3 (1)", "40 (30-90)");
    }
}

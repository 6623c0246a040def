package io.matriarch.compat.parity;

import static io.matriarch.compat.parity.SampleResult.attempt;
import static io.matriarch.compat.parity.SampleResult.result;
import static io.matriarch.compat.parity.UserOutcome.LOST_WRITES;
import static io.matriarch.compat.parity.UserOutcome.NO_RECOVERY;
import static io.matriarch.compat.parity.UserOutcome.NO_WRITES;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.parity.ParityComparison.Judgment;
import io.matriarch.harness.ensemble.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ExemptionTest {
    private static final String WAITS =
            "server 1 has no data, but its ensemble has. It does not vote until it has heard from server 2";
    private static final String FOREIGN = "server 3 belongs to another ensemble, 0x17";

    @Test
    void emptyVoter_excusesTheTimeThatAVoterWasMissing_andIsNamed() {
        ParityComparison comparison = new ParityComparison(
                List.of(attempt(result(NO_WRITES, 1), result(NO_WRITES, 12).logging(WAITS, 10))), 1);
        assertThat(comparison.judgment()).isEqualTo(Judgment.EXCUSED);
        assertThat(ParityReport.describe(comparison)).contains("empty-voter");
    }

    @Test
    void emptyVoter_needsTheLogLine_andExcusesNoLongerWait() {
        assertThat(attempt(result(NO_WRITES, 1), result(NO_WRITES, 12).logging("", 10))
                        .isWorse(NO_WRITES))
                .isTrue();
        assertThat(attempt(result(NO_WRITES, 1), result(NO_WRITES, 30).logging(WAITS, 10))
                        .isWorse(NO_WRITES))
                .isTrue();
        assertThat(attempt(result(NO_RECOVERY, 0), result(NO_RECOVERY, 1).logging(WAITS, 10))
                        .isWorse(NO_RECOVERY))
                .isTrue();
    }

    @Test
    void differentData_appliesOnlyIfZooKeeperLostData() {
        SampleResult stuck = result(NO_RECOVERY, 1).logging(FOREIGN, 0);
        assertThat(attempt(result(LOST_WRITES, 40), stuck).exemption(NO_RECOVERY))
                .contains(Exemption.DIFFERENT_DATA);
        assertThat(attempt(result(LOST_WRITES, 0), stuck).isWorse(NO_RECOVERY)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            reconfig: slow-disk(at=follower,for=9,millis=1000) + shrink(at=other) | 7 | false
            reconfig: slow-disk(at=follower,for=9,millis=1000) + shrink(at=other) | 8 | true
            reconfig: slow-disk(at=follower,for=9,millis=1000); shrink(at=other)  | 7 | true
            zoo.cfg: slow-disk(at=follower,for=9,millis=1000) + shrink(at=other)  | 7 | true
            """)
    void membershipFsyncs_excuseOnlyTheirOwnTimeInAReconfiguration(String events, double seconds, boolean isWorse) {
        SampleResult slow = result(NO_WRITES, seconds)
                .of("voters=3 observers=0 tls=none tick=500 latency=0 members=" + events)
                .logging("configuration 0x100000045 removes server 3", 0);
        assertThat(attempt(result(NO_WRITES, 0), slow).isWorse(NO_WRITES)).isEqualTo(isWorse);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            2000, 9, NO_READS,            5,  false
            2000, 9, NO_READS_AT_LEADER,  5,  false
            2000, 9, NO_READS_AT_LEADER,  10, true
            2000, 0, NO_READS_AT_LEADER,  5,  true
            500,  9, NO_READS_AT_LEADER,  5,  true
            2000, 9, NO_READS_AT_OTHERS,  5,  true
            2000, 9, NO_WRITES_AT_LEADER, 5,  true
            """)
    void cutOffServer_excusesOnlyReadsThatZooKeeperAnsweredWithoutAQuorum(
            int tickMillis, double secondsWithoutWrites, UserOutcome outcome, double seconds, boolean isWorse) {
        String sequence = "voters=3 observers=0 tls=none tick=" + tickMillis
                + " latency=0 members=zoo.cfg: cut-link(at=leader,for=9,drop=all)";
        SampleResult closing =
                result(outcome, seconds).of(sequence).logging("no quorum of servers has answered heartbeats", 0);
        assertThat(attempt(result(NO_WRITES, secondsWithoutWrites).of(sequence), closing)
                        .isWorse(outcome))
                .isEqualTo(isWorse);
    }

    @ParameterizedTest
    @EnumSource(names = {"LOST_WRITES", "STALE_READS", "STALE_READS_IN_EVENTS", "PEAK_CPU", "PEAK_MEMORY"})
    void dataAndResources_areNeverExcused(UserOutcome outcome) {
        assertThat(attempt(result(LOST_WRITES, 1), result(outcome, 90).logging(WAITS + FOREIGN, 100))
                        .isWorse(outcome))
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void rowIsInTheManual(Exemption exemption) throws IOException {
        assertThat(Files.readString(Installation.home().orElseThrow().resolve("docs/reference/compatibility.md")))
                .contains("| `" + exemption.row() + "` |");
    }
}

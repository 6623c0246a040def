package io.matriarch.compat.parity;

import static io.matriarch.compat.parity.SampleResult.attempt;
import static io.matriarch.compat.parity.UserOutcome.LOST_SESSIONS;
import static io.matriarch.compat.parity.UserOutcome.LOST_WRITES;
import static io.matriarch.compat.parity.UserOutcome.NO_READS;
import static io.matriarch.compat.parity.UserOutcome.NO_READS_AT_LEADER;
import static io.matriarch.compat.parity.UserOutcome.NO_READS_AT_OTHERS;
import static io.matriarch.compat.parity.UserOutcome.NO_RECOVERY;
import static io.matriarch.compat.parity.UserOutcome.NO_WRITES;
import static io.matriarch.compat.parity.UserOutcome.NO_WRITES_AT_LEADER;
import static io.matriarch.compat.parity.UserOutcome.NO_WRITES_AT_OTHERS;
import static io.matriarch.compat.parity.UserOutcome.STALE_READS_AT_LEADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.parity.ParityComparison.Attempt;
import io.matriarch.compat.parity.ParityComparison.Judgment;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@VerifyTier
class ExemptionTest {
    private static final String LOST_DISK = "kill(at=follower,for=12) + replace-disk(at=leader)";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5 | shrink(at=other); shrink(at=other); kill(at=follower,for=22) + grow(disk=new,count=2)
            5 | shrink(at=other); shrink(at=other); die(at=follower) + grow(disk=new,count=2)
            3 | shrink(at=other); die(at=leader) + grow(disk=new,count=1)
            3 | shrink(at=other); kill(at=follower,for=22) + grow(disk=new,count=1)
            3 | shrink(at=leader); stop(at=leader,for=22) + grow(disk=new,count=1)
            """)
    void regrowingWithADeadServer_getsNoExemption(int voters, String events) {
        Map<UserOutcome, Double> downtime = Map.of(NO_WRITES, 6.0, NO_WRITES_AT_LEADER, 6.0, NO_WRITES_AT_OTHERS, 6.0);
        SampleResult zooKeeper = trial(voters, "zoo.cfg: " + events, downtime).and(LOST_WRITES, 1);
        for (UserOutcome outcome : UserOutcome.values()) {
            for (Exemption row : Exemption.values()) {
                assertThat(inLastStep(row, outcome, zooKeeper))
                        .as("%s for %s", row, outcome)
                        .isZero();
            }
        }
        assertThat(attempt(zooKeeper, trial(voters, "zoo.cfg: " + events, Map.of(NO_WRITES, 23.0)))
                        .isWorse(NO_WRITES))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | 15 | kill(at=follower,for=12) + replace-disk(at=leader)
            3 | 12 | freeze(at=follower,for=12) + replace-disk(at=other)
            3 | 12 | cut-link(at=leader,for=12,drop=in) + replace-disk(at=other)
            3 | 0  | cut-link(at=leader,for=12,drop=one-peer) + replace-disk(at=other)
            3 | 0  | replace-disk(at=leader)
            3 | 0  | kill(at=follower,for=12); replace-disk(at=leader)
            3 | 0  | replace-disk(at=leader); kill(at=follower,for=12)
            3 | 0  | kill(at=leader,for=12) + replace-disk(at=leader)
            3 | 0  | kill(at=observer,for=12) + replace-disk(at=leader)
            3 | 0  | kill(at=leader,for=12) + replace-disk(at=observer)
            3 | 0  | slow-link(at=follower,for=12,kbit=1000,millis=0) + replace-disk(at=leader)
            3 | 0  | grow(disk=new,count=1); kill(at=follower,for=12) + replace-disk(at=leader)
            5 | 0  | kill(at=follower,for=12) + replace-disk(at=leader)
            5 | 8  | kill(at=follower,for=12) + freeze(at=other,for=8) + replace-disk(at=leader)
            4 | 15 | shrink(at=other); kill(at=follower,for=12) + replace-disk(at=leader)
            3 | 0  | roll(probe=srvr,disk=new,order=leader-last)
            3 | 0  | roll(probe=none,disk=old,order=leader-last)
            3 | 6  | roll(probe=ruok,disk=new,order=leader-last)
            3 | 12 | freeze(at=leader,for=12) + roll(probe=srvr,disk=new,order=leader-last)
            5 | 0  | freeze(at=leader,for=12) + roll(probe=srvr,disk=new,order=leader-last)
            """)
    void emptyVoter_needsAQuorumOfLostDisksAndMissingVoters(int voters, double seconds, String events) {
        assertThat(inLastStep(Exemption.EMPTY_VOTER, NO_WRITES, trial(voters, "zoo.cfg: " + events, Map.of())))
                .isEqualTo(seconds);
    }

    @ParameterizedTest
    @CsvSource({"1, 16, EXCUSED", "1, 19, WORSE", "15, 23, WORSE"})
    void emptyVoter_excusesOnlyThePartOfTheOutageInWhichZooKeeperServed(
            double zooKeeper, double matriarch, Judgment judgment) {
        Attempt attempt = attempt(
                trial(3, "zoo.cfg: " + LOST_DISK, Map.of(NO_WRITES, zooKeeper)),
                trial(3, "zoo.cfg: " + LOST_DISK, Map.of(NO_WRITES, matriarch)));
        ParityComparison comparison = new ParityComparison(List.of(attempt), 1);
        assertThat(comparison.judgment()).isEqualTo(judgment);
        assertThat(ParityReport.describe(comparison).contains("empty-voter")).isEqualTo(judgment == Judgment.EXCUSED);
    }

    @Test
    void emptyVoter_excusesSessionsOnlyBeyondTheirTimeout_andNeverAMissingRecovery() {
        SampleResult brief = trial(3, "zoo.cfg: kill(at=follower,for=3) + replace-disk(at=leader)", Map.of());
        SampleResult lasting = trial(3, "zoo.cfg: " + LOST_DISK, Map.of());
        assertThat(inLastStep(Exemption.EMPTY_VOTER, LOST_SESSIONS, brief)).isZero();
        assertThat(inLastStep(Exemption.EMPTY_VOTER, LOST_SESSIONS, lasting)).isPositive();
        assertThat(inLastStep(Exemption.EMPTY_VOTER, NO_RECOVERY, lasting)).isZero();
    }

    @Test
    void exemptionOfOneStep_doesNotExcuseAnother() {
        String events = "zoo.cfg: " + LOST_DISK + "; restart(at=leader)";
        assertThat(attempt(trial(3, events, Map.of()), trial(3, events, Map.of(NO_WRITES, 5.0)))
                        .isWorse(NO_WRITES))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            40 | true  | shrink(at=other); roll(probe=none,disk=new,order=leader-last); grow(disk=old,count=1)
            0  | false | shrink(at=other); roll(probe=none,disk=new,order=leader-last); grow(disk=old,count=1)
            40 | false | shrink(at=other); roll(probe=none,disk=new,order=leader-last); grow(disk=new,count=1)
            40 | false | shrink(at=other); roll(probe=srvr,disk=new,order=leader-last); grow(disk=old,count=1)
            40 | false | roll(probe=none,disk=new,order=leader-last); shrink(at=other); grow(disk=old,count=1)
            40 | false | roll(probe=none,disk=new,order=leader-last)
            40 | true  | kill(at=leader,for=9) + replace-disk(at=follower) + replace-disk(at=other)
            40 | false | kill(at=leader,for=9) + replace-disk(at=follower) + replace-disk(at=other); restart(at=leader)
            40 | false | kill(at=leader,for=9) + replace-disk(at=follower)
            """)
    void differentData_needsZooKeepersLoss_andADiskFromBeforeIt(double lostPercent, boolean isExcused, String events) {
        Attempt attempt = attempt(
                trial(3, "zoo.cfg: " + events, Map.of()).and(LOST_WRITES, lostPercent),
                trial(3, "zoo.cfg: " + events, Map.of()).and(NO_RECOVERY, 1));
        assertThat(attempt.isWorse(NO_RECOVERY)).isEqualTo(!isExcused);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | NO_WRITES           | 5 | reconfig: slow-disk(at=follower,for=9,millis=1000) + shrink(at=other)
            3 | NO_READS            | 0 | reconfig: slow-disk(at=follower,for=9,millis=1000) + shrink(at=other)
            3 | NO_READS            | 5 | reconfig: slow-disk(at=follower,for=9,millis=1000) + shrink(at=leader)
            5 | NO_WRITES           | 0 | reconfig: slow-disk(at=follower,for=9,millis=1000) + shrink(at=other)
            5 | NO_WRITES_AT_OTHERS | 5 | reconfig: slow-disk(at=follower,for=9,millis=1000) + shrink(at=other)
            5 | NO_WRITES           | 5 | reconfig: slow-disk(at=leader,for=9,millis=1000) + grow(disk=new,count=1)
            3 | NO_WRITES           | 0 | reconfig: slow-disk(at=follower,for=9,millis=1000); shrink(at=other)
            3 | NO_WRITES           | 0 | zoo.cfg: slow-disk(at=follower,for=9,millis=1000) + shrink(at=other)
            """)
    void membershipFsyncs_excuseOnlyWhatWaitsForTheSlowDisk(
            int voters, UserOutcome outcome, double seconds, String events) {
        assertThat(inLastStep(Exemption.MEMBERSHIP_FSYNCS, outcome, trial(voters, events, Map.of())))
                .isEqualTo(seconds);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | NO_READS_AT_LEADER  | 9  | 7  | cut-link(at=leader,for=9,drop=all)
            3 | NO_READS_AT_LEADER  | 2  | 0  | cut-link(at=leader,for=9,drop=all)
            3 | NO_READS_AT_LEADER  | 30 | 10 | cut-link(at=leader,for=30,drop=all)
            3 | NO_READS            | 9  | 0  | cut-link(at=leader,for=9,drop=all)
            3 | NO_READS_AT_OTHERS  | 9  | 0  | cut-link(at=leader,for=9,drop=all)
            3 | NO_READS_AT_LEADER  | 9  | 0  | cut-link(at=leader,for=9,drop=one-peer)
            3 | NO_READS_AT_LEADER  | 9  | 0  | freeze(at=follower,for=9)
            3 | NO_READS_AT_LEADER  | 9  | 0  | slow-link(at=follower,for=9,kbit=1000,millis=0) + kill(at=other,for=9)
            3 | NO_READS_AT_LEADER  | 9  | 7  | freeze(at=follower,for=9) + kill(at=other,for=9)
            3 | NO_READS            | 9  | 7  | freeze(at=follower,for=9) + kill(at=other,for=9)
            3 | NO_WRITES_AT_LEADER | 9  | 0  | freeze(at=follower,for=9) + kill(at=other,for=9)
            3 | NO_READS            | 9  | 0  | kill(at=follower,for=9) + kill(at=other,for=9)
            5 | NO_READS            | 9  | 0  | freeze(at=follower,for=9) + kill(at=other,for=9)
            3 | NO_READS            | 9  | 7  | shrink(at=other); freeze(at=follower,for=9)
            """)
    void cutOffServer_excusesOnlyReadsThatZooKeeperAnsweredWithoutAQuorum(
            int voters, UserOutcome outcome, double noWrites, double seconds, String events) {
        Map<UserOutcome, Double> downtime = Map.of(
                NO_WRITES,
                noWrites,
                NO_WRITES_AT_LEADER,
                noWrites,
                NO_WRITES_AT_OTHERS,
                noWrites,
                NO_READS,
                2.0,
                NO_READS_AT_LEADER,
                2.0,
                NO_READS_AT_OTHERS,
                2.0);
        assertThat(inLastStep(Exemption.CUT_OFF_SERVER, outcome, trial(voters, "zoo.cfg: " + events, downtime)))
                .isEqualTo(seconds);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | NO_READS_AT_LEADER  | 9 | slow-link(at=leader,for=9,kbit=1000,millis=0) + burst(kb=2000)
            3 | NO_READS_AT_LEADER  | 6 | slow-link(at=leader,for=9,kbit=8000,millis=0) + burst(kb=2000)
            3 | NO_READS_AT_OTHERS  | 0 | slow-link(at=leader,for=9,kbit=1000,millis=0) + burst(kb=2000)
            3 | NO_WRITES_AT_LEADER | 0 | slow-link(at=leader,for=9,kbit=1000,millis=0) + burst(kb=2000)
            3 | NO_READS_AT_LEADER  | 0 | slow-link(at=leader,for=9,kbit=1000,millis=0)
            3 | NO_READS_AT_LEADER  | 0 | slow-link(at=follower,for=9,kbit=1000,millis=0) + burst(kb=2000)
            3 | NO_READS_AT_LEADER  | 2 | slow-link(at=follower,for=9,kbit=8000,millis=0) + burst(kb=2000) + kill(at=other,for=9)
            5 | NO_READS_AT_LEADER  | 0 | slow-link(at=follower,for=9,kbit=1000,millis=0) + burst(kb=2000) + kill(at=other,for=9)
            """)
    void saturatedQuorum_excusesOnlyTheLeadersReadsUntilTheBurstHasPassed(
            int voters, UserOutcome outcome, double seconds, String events) {
        assertThat(inLastStep(Exemption.SATURATED_QUORUM, outcome, trial(voters, "zoo.cfg: " + events, Map.of())))
                .isEqualTo(seconds);
    }

    @Test
    void oneStaleReadAtAReplacedLeader_isWorse_evenOnABusyMachine() {
        String events = "zoo.cfg: cut-link(at=leader,for=9,drop=all)";
        Attempt attempt = attempt(
                trial(3, events, Map.of(NO_WRITES, 9.0, NO_WRITES_AT_LEADER, 9.0)),
                trial(3, events, Map.of()).and(STALE_READS_AT_LEADER, 1).starved());
        assertThat(new ParityComparison(List.of(attempt), 1).outcomes(Judgment.WORSE))
                .containsExactly(STALE_READS_AT_LEADER);
    }

    @ParameterizedTest
    @EnumSource(names = "LOST_WRITES|STALE_.*|PEAK_.*", mode = EnumSource.Mode.MATCH_ALL)
    void dataAndResources_areNeverExcused(UserOutcome outcome) {
        LongStream.rangeClosed(1, 200).mapToObj(SequenceGenerator::generate).forEach(sequence -> {
            SampleResult zooKeeper = trial(sequence, Map.of(NO_WRITES, 9.0)).and(LOST_WRITES, 1);
            assertThat(attempt(zooKeeper, trial(sequence, Map.of()).and(outcome, 90))
                            .isWorse(outcome))
                    .as("%s", sequence)
                    .isTrue();
        });
    }

    @ParameterizedTest
    @EnumSource
    void rowIsInTheManual(Exemption exemption) throws IOException {
        assertThat(Files.readString(Installation.home().orElseThrow().resolve("docs/reference/compatibility.md")))
                .contains("| `" + exemption.row() + "` |");
    }

    private static double inLastStep(Exemption row, UserOutcome outcome, SampleResult zooKeeper) {
        TrialResult result = zooKeeper.on(ServerBuild.REFERENCE);
        return row.allowance(outcome, result, result.steps().size() - 1);
    }

    private static SampleResult trial(int voters, String events, Map<UserOutcome, Double> lastStep) {
        return trial(
                EventSequence.parse("voters=" + voters + " observers=1 tls=none tick=2000 latency=0 members=" + events),
                lastStep);
    }

    /** Returns a trial whose only downtime is in its last step. */
    private static SampleResult trial(EventSequence sequence, Map<UserOutcome, Double> lastStep) {
        SampleResult result = new SampleResult().of(sequence.toString()).and(LOST_WRITES, 0);
        for (int step = 1; step < sequence.steps().size(); step++) {
            result.step(Map.of());
        }
        return result.step(lastStep);
    }
}

package io.matriarch.compat.verdicts;

import static io.matriarch.compat.verdicts.Contradiction.Kind.FALSE_FAILURE;
import static io.matriarch.compat.verdicts.Contradiction.Kind.FALSE_SUCCESS;
import static io.matriarch.compat.verdicts.Contradiction.Kind.WITHHELD_SUCCESS;
import static io.matriarch.compat.verdicts.Contradiction.Kind.WRONG_OUTPUT;
import static io.matriarch.compat.verdicts.EnsembleFacts.Condition.ABSENT;
import static io.matriarch.compat.verdicts.EnsembleFacts.Condition.NOT_VOTING;
import static io.matriarch.compat.verdicts.EnsembleFacts.Condition.SERVING;
import static io.matriarch.compat.verdicts.EnsembleFacts.Condition.UNCERTAIN;
import static io.matriarch.compat.verdicts.ReportingCommand.SAFE_TO_STOP;
import static io.matriarch.compat.verdicts.ReportingCommand.STATUS;
import static io.matriarch.compat.verdicts.ReportingCommand.TOP;
import static io.matriarch.compat.verdicts.ReportingCommand.TRANSFER_LEADER;
import static io.matriarch.compat.verdicts.ReportingCommand.VERIFY;
import static io.matriarch.compat.verdicts.ReportingCommand.VERIFY_BACKUP;
import static io.matriarch.compat.verdicts.ReportingCommand.VERIFY_TRUNCATED_BACKUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.parity.Mistake;
import io.matriarch.compat.verdicts.EnsembleFacts.Condition;
import io.matriarch.compat.verdicts.EnsembleFacts.Data;
import io.matriarch.compat.verdicts.EnsembleFacts.Leadership;
import io.matriarch.compat.verdicts.EnsembleFacts.Member;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Server 1 leads, and each call is about server 2. */
class VerdictJudgeTest {
    private static final Optional<Leadership> LEADER = Optional.of(new Leadership(1, 7));

    private final EnsembleFacts healthy = voters(SERVING, SERVING, SERVING);

    @ParameterizedTest
    @EnumSource(names = {"STATUS", "SAFE_TO_STOP", "VERIFY", "VERIFY_AS_SUPERUSER", "TOP", "VERIFY_BACKUP"})
    void healthyEnsemble_mustGetSuccess(ReportingCommand command) {
        assertThat(judge(command, 0, healthy)).isEmpty();
        assertThat(judge(command, 1, healthy)).isPresent();
        assertThat(judge(command, 2, healthy)).contains(WITHHELD_SUCCESS);
    }

    @ParameterizedTest
    @EnumSource(names = ".*BACKUP", mode = EnumSource.Mode.MATCH_NONE)
    void uncertainFacts_allowEachVerdict(ReportingCommand command) {
        EnsembleFacts changingMembers = new EnsembleFacts(List.of(), Optional.empty(), Data.UNCERTAIN, Set.of());
        EnsembleFacts duringFault = new EnsembleFacts(
                voters(UNCERTAIN, UNCERTAIN, UNCERTAIN).members(), Optional.empty(), Data.UNCERTAIN, Set.of());
        for (int code = 0; code <= 2; code++) {
            assertThat(judge(command, code, changingMembers)).isEmpty();
            assertThat(judge(command, code, duringFault)).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NOT_VOTING", "SEPARATE", "NOT_SERVING", "ABSENT"})
    void faultyVoter_refutesHealthAndTheStopOfAnother(Condition condition) {
        EnsembleFacts facts = voters(SERVING, SERVING, condition);
        for (ReportingCommand command : List.of(STATUS, SAFE_TO_STOP)) {
            assertThat(judge(command, 0, facts)).contains(FALSE_SUCCESS);
            assertThat(judge(command, 1, facts)).isEmpty();
            assertThat(judge(command, 2, facts)).isEmpty();
        }
        assertThat(judge(SAFE_TO_STOP, 0, voters(SERVING, condition, SERVING))).isEmpty();
    }

    @Test
    void stop_needsAMajorityOfAllVoters() {
        assertThat(judge(SAFE_TO_STOP, 0, voters(SERVING, SERVING))).contains(FALSE_SUCCESS);
        assertThat(judge(SAFE_TO_STOP, 1, voters(SERVING, SERVING))).isEmpty();
        assertThat(judge(SAFE_TO_STOP, 0, voters(SERVING, SERVING, SERVING, ABSENT)))
                .contains(FALSE_SUCCESS);
        assertThat(judge(SAFE_TO_STOP, 0, voters(SERVING, SERVING, SERVING, SERVING, ABSENT)))
                .isEmpty();
    }

    @Test
    void observer_isNoPartOfTheQuorum() {
        Member leader = new Member(1, true, SERVING, false);
        EnsembleFacts stopsVoter =
                members(leader, new Member(2, true, SERVING, false), new Member(3, false, SERVING, false));
        EnsembleFacts stopsObserver =
                members(leader, new Member(2, false, SERVING, false), new Member(3, true, SERVING, false));
        assertThat(judge(SAFE_TO_STOP, 0, stopsVoter)).contains(FALSE_SUCCESS);
        assertThat(judge(SAFE_TO_STOP, 0, stopsObserver)).isEmpty();
        assertThat(judge(SAFE_TO_STOP, 1, stopsObserver)).contains(WITHHELD_SUCCESS);
    }

    @Test
    void unreadableServer_isUnknown() {
        List<Member> members =
                List.of(healthy.members().get(0), healthy.members().get(1), new Member(3, true, SERVING, true));
        EnsembleFacts facts = new EnsembleFacts(members, LEADER, Data.EQUAL, Set.of(Mistake.CONNECTION_LIMIT));
        for (ReportingCommand command : List.of(STATUS, VERIFY, TOP)) {
            assertThat(judge(command, 0, facts)).contains(FALSE_SUCCESS);
            assertThat(judge(command, 2, facts)).isEmpty();
        }
        assertThat(judge(VERIFY, 1, facts)).contains(FALSE_FAILURE);
        assertThat(judge(SAFE_TO_STOP, 1, facts)).contains(WITHHELD_SUCCESS);
        assertThat(judge(SAFE_TO_STOP, 2, facts)).isEmpty();
    }

    @Test
    void verify_isJudgedByTheDataOfAllMembers() {
        EnsembleFacts different =
                new EnsembleFacts(healthy.members(), LEADER, Data.DIFFERENT, Set.of(Mistake.CORRUPT_ZNODE));
        assertThat(judge(VERIFY, 0, different)).contains(FALSE_SUCCESS);
        assertThat(judge(VERIFY, 1, different)).isEmpty();
        assertThat(judge(VERIFY, 2, different)).isEmpty();
        assertThat(judge(VERIFY, 0, voters(SERVING, SERVING, ABSENT))).contains(FALSE_SUCCESS);
        assertThat(judge(VERIFY, 0, voters(SERVING, SERVING, NOT_VOTING))).isEmpty();
    }

    @Test
    void top_mustMeasureEachMember() {
        assertThat(judge(TOP, 0, "{\"servers\":[{},{}]}", healthy)).contains(FALSE_SUCCESS);
    }

    @Test
    void transfer_isJudgedByTheLeaderAfterIt() {
        EnsembleFacts transferred =
                new EnsembleFacts(healthy.members(), Optional.of(new Leadership(2, 8)), Data.EQUAL, Set.of());
        assertThat(judge(TRANSFER_LEADER, 0, "server 2 takes over", transferred))
                .isEmpty();
        assertThat(judge(TRANSFER_LEADER, 1, transferred)).contains(FALSE_FAILURE);
        assertThat(judge(TRANSFER_LEADER, 0, healthy)).contains(FALSE_SUCCESS);
        assertThat(judge(TRANSFER_LEADER, 1, healthy)).contains(WITHHELD_SUCCESS);
    }

    @Test
    void backup_isValidOnlyIfIntact() {
        assertThat(judge(VERIFY_BACKUP, 1, healthy)).contains(FALSE_FAILURE);
        assertThat(judge(VERIFY_TRUNCATED_BACKUP, 0, healthy)).contains(FALSE_SUCCESS);
        assertThat(judge(VERIFY_TRUNCATED_BACKUP, 1, healthy)).isEmpty();
        assertThat(judge(VERIFY_TRUNCATED_BACKUP, 2, healthy)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"done,0", "not_done,1", "partly_done,1", "unknown,2", "fine,-1"})
    void outcome_mustAgreeWithTheExitCode(String outcome, int expectedCode) {
        EnsembleFacts facts = voters(UNCERTAIN, UNCERTAIN, UNCERTAIN);
        for (int code = 0; code <= 2; code++) {
            assertThat(judge(STATUS, code, "{\"outcome\":\"" + outcome + "\"}", facts))
                    .isEqualTo(code == expectedCode ? Optional.empty() : Optional.of(WRONG_OUTPUT));
        }
    }

    @Test
    void json_mustAgreeWithTheExitCodeAndTheFacts() {
        EnsembleFacts facts = voters(SERVING, SERVING, ABSENT);
        assertThat(judge(VERIFY, 2, "{\"equal\":false}\n{\"equal\":true}\n", facts))
                .contains(WRONG_OUTPUT);
        assertThat(judge(VERIFY, 2, "{\"equal\":true}\n{\"equal\":null}\n", facts))
                .isEmpty();
        assertThat(judge(SAFE_TO_STOP, 1, "{\"safe\":null}", facts)).contains(WRONG_OUTPUT);
        assertThat(judge(STATUS, 1, "{\"servers\":[{\"sid\":3,\"serving\":true}]}", facts))
                .contains(WRONG_OUTPUT);
        assertThat(judge(STATUS, 0, "{\"leader\":3}", healthy)).contains(WRONG_OUTPUT);
        assertThat(judge(STATUS, 1, "java.lang.NullPointerException", facts)).contains(WRONG_OUTPUT);
        assertThat(judge(STATUS, 134, "{}", facts)).contains(WRONG_OUTPUT);
        assertThat(judge(STATUS, 2, "", facts)).isEmpty();
    }

    @Test
    void slowFsync_excusesAWarning() {
        assertThat(judge(STATUS, 1, "{\"servers\":[{\"forceMaxMicros\":1500000}]}", healthy))
                .isEmpty();
        assertThat(judge(STATUS, 1, "{\"servers\":[{\"forceMaxMicros\":1500}]}", healthy))
                .contains(WITHHELD_SUCCESS);
    }

    @Test
    void changeDuringTheCall_contradictsNothing() {
        EnsembleFacts reelected =
                new EnsembleFacts(healthy.members(), Optional.of(new Leadership(1, 8)), Data.EQUAL, Set.of());
        assertThat(judge(STATUS, 1, healthy.and(reelected))).isEmpty();
        assertThat(judge(STATUS, 1, healthy.and(healthy))).contains(WITHHELD_SUCCESS);
        EnsembleFacts down = voters(SERVING, SERVING, ABSENT);
        assertThat(judge(STATUS, 0, down.and(healthy))).isEmpty();
        assertThat(judge(STATUS, 1, down.and(healthy))).isEmpty();
        assertThat(judge(STATUS, 0, down.and(down))).contains(FALSE_SUCCESS);
    }

    private static EnsembleFacts voters(Condition... conditions) {
        return members(IntStream.range(0, conditions.length)
                .mapToObj(i -> new Member(i + 1, true, conditions[i], false))
                .toArray(Member[]::new));
    }

    private static EnsembleFacts members(Member... members) {
        return new EnsembleFacts(List.of(members), LEADER, Data.EQUAL, Set.of());
    }

    /** Judges an exit code with the JSON that belongs to it. */
    private static Optional<Contradiction.Kind> judge(ReportingCommand command, int exitCode, EnsembleFacts facts) {
        String answer = List.of("true", "false", "null").get(exitCode);
        return judge(
                command, exitCode, "{\"safe\":" + answer + ",\"equal\":" + answer + ",\"servers\":[{},{},{}]}", facts);
    }

    private static Optional<Contradiction.Kind> judge(
            ReportingCommand command, int exitCode, String output, EnsembleFacts facts) {
        return VerdictJudge.judge(new CommandResult(command, 2, exitCode, output), facts)
                .map(Contradiction::kind);
    }
}

package io.matriarch.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The record of each voter's first directory (ZAB-21). */
class AdmissionsTest {
    private static final ServerId ONE = new ServerId(1);
    private static final ServerId TWO = new ServerId(2);
    private static final Admissions FIRST = Admissions.NONE.admit(ONE, 7);

    private static SortedSet<ServerId> servers(int count) {
        return new TreeSet<>(
                LongStream.rangeClosed(1, count).mapToObj(ServerId::new).toList());
    }

    @ParameterizedTest
    @CsvSource({"7, 7, true", "7, 9, false", "7, 0, false", "0, 7, false", "0, 0, false"})
    void anAdmittedVoterIsNewOnlyWithItsFirstDirectory(long first, long current, boolean isNew) {
        assertThat(Admissions.NONE.admit(ONE, first).isNew(ONE, current)).isEqualTo(isNew);
    }

    @Test
    void anUnlistedVoterIsNewOnlyIfTheRecordIsComplete() {
        assertThat(FIRST.isNew(TWO, 9)).isTrue();
        assertThat(FIRST.incomplete().isNew(TWO, 9)).isFalse();
        assertThat(Admissions.UNRECORDED.admit(ONE, 7).withVoters(servers(1)).isNew(TWO, 9))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {Admissions.UNKNOWN, 7})
    void theFirstDirectoryIsNeverReplaced(long first) {
        Admissions all = Admissions.NONE.admit(ONE, first).including(Map.of(ONE, 9L, TWO, 11L));

        assertThat(all.directories()).isEqualTo(Map.of(ONE, first, TWO, 11L));
    }

    @ParameterizedTest
    @CsvSource({"7, 9, true", "7, 7, false", "7, 0, false", "0, 9, false"})
    void onlyTwoKnownDirectoriesConflict(long here, long theirs, boolean conflicts) {
        assertThat(FIRST.admit(TWO, here).conflictsWith(Admissions.NONE.admit(TWO, theirs)))
                .isEqualTo(conflicts);
    }

    @Test
    void anAdmissionEndsWithTheMembership_andOnlyRecordsOfTheSameAdmissionConflict() {
        Admissions before = FIRST.admit(TWO, 100).withVoters(servers(2));
        for (long directory = 101; directory < 104; directory++) {
            Admissions listedAgain = before.withVoters(servers(1)).withVoters(servers(2));
            Admissions after = listedAgain.admit(TWO, directory);

            assertThat(listedAgain.including(before).isNew(TWO, 9)).isTrue();
            assertThat(listedAgain.isNew(ONE, 9)).isFalse();
            assertThat(after.isNew(TWO, 9)).isFalse();
            assertThat(after.conflictsWith(before) || before.conflictsWith(after))
                    .isFalse();
            assertThat(after.conflictsWith(listedAgain.admit(TWO, 9))).isTrue();
            assertThat(before.including(after))
                    .isEqualTo(after.including(before))
                    .isEqualTo(after);
            assertThat(before.including(listedAgain).isNew(TWO, 9)).isFalse();
            before = after;
        }
    }

    /** An earlier release keeps the admission, passes the counter on, and sees a conflict between any two counters but UNKNOWN. */
    @Test
    void anAdmissionThatAnEarlierReleaseKeepsIsCountedAsOneDeparture() {
        Admissions before = FIRST.admit(TWO, 100).withVoters(servers(2));
        Admissions ended = before.withVoters(servers(1));
        Admissions kept = FIRST.withVoters(servers(1)).admit(TWO, 100);

        assertThat(kept.withoutFormerVoters(servers(2))).isEqualTo(kept);
        assertThat(kept.withoutFormerVoters(servers(1))).isEqualTo(ended);
        assertThat(ended.including(kept.including(ended.directories())).withoutFormerVoters(servers(1)))
                .isEqualTo(ended);
    }

    @Test
    void departuresNeverDisplaceWhatIsKnownOfTheVoters() {
        Admissions first = FIRST.admit(TWO, 100).withVoters(servers(2));
        Admissions all = first.withVoters(servers(1)).withVoters(servers(2)).admit(TWO, 101);
        for (long id = 3; id < 200; id++) {
            ServerId replacement = new ServerId(id);
            SortedSet<ServerId> voters = servers(2);
            voters.add(replacement);
            Admissions before = all;
            all = before.admit(replacement, id).withVoters(voters);

            assertThat(all.isComplete()).isTrue();
            assertThat(all.directories())
                    .hasSizeLessThanOrEqualTo(64)
                    .containsAllEntriesOf(Map.of(ONE, 7L, TWO, 101L, replacement, id));
            assertThat(all.conflictsWith(first)).isFalse();
            assertThat(all.including(before)).isEqualTo(all);
        }
    }

    @Test
    void completionAdmitsEveryVoterOfAnIncompleteRecord() {
        assertThat(FIRST.incomplete().completed(servers(2))).isEqualTo(FIRST.admit(TWO, Admissions.UNKNOWN));
        assertThat(FIRST.completed(servers(2))).isEqualTo(FIRST);
    }

    @ParameterizedTest
    @CsvSource({"64, 64, true", "65, 3, false", "3, 65, false"})
    void aRecordOverTheLimitIsIncompleteAndStaysReadable(int admitted, int voters, boolean isComplete) {
        Admissions all = Admissions.UNRECORDED.completed(servers(admitted)).withVoters(servers(voters));
        JuteWriter out = new JuteWriter(16);
        all.encode(out);

        assertThat(all.isComplete()).isEqualTo(isComplete);
        assertThat(all.directories()).hasSize(Math.min(admitted, 64));
        assertThat(all.voters()).hasSize(voters > 64 ? 0 : voters);
        assertThat(Admissions.decode(new JuteReader(out.toBytes())))
                .isEqualTo(all)
                .hasSameHashCodeAs(all);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 65})
    void anInvalidCountIsRejected(int count) {
        JuteWriter out = new JuteWriter(4);
        out.writeInt(count);

        assertThatThrownBy(() -> Admissions.decode(new JuteReader(out.toBytes())))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining(count + " servers");
    }

    /** A change is stored and sent only if the records are unequal. */
    @Test
    void everyFieldCountsForEquality() {
        assertThat(FIRST).isNotIn(Admissions.NONE.admit(ONE, 9), FIRST.incomplete(), FIRST.withVoters(servers(1)));
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true", "2, false"})
    void aRecordPredatesAVoterIfItListsOnlyOthers(int voters, boolean predates) {
        assertThat(FIRST.withVoters(servers(voters)).predates(TWO)).isEqualTo(predates);
    }
}

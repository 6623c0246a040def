package io.matriarch.core.election;

import static io.matriarch.core.election.ElectionFixture.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.ServerId;
import org.junit.jupiter.api.Test;

/** Candidates whose election port is well, and whom nobody can follow: this server could not, or others could not follow it. */
class UnreachableLeaderTest {
    private static final Vote ONE = vote(1, 9, 1);
    private static final Vote TWO = vote(2, 9, 1);
    private static final Vote THREE = vote(3, 9, 1);
    private static final ServerId THIRD = new ServerId(3);
    private static final String MIN = Long.toString(Long.MIN_VALUE);

    /** Server 1 of three, which decided for server 3 and could not follow it. */
    private static ElectionFixture oneWithoutThree() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE).looks(3, THREE, 1);
        one.looks(2, THREE, 1);
        assertThat(one.decidedFor()).isEqualTo(3);
        one.couldNotJoin(THIRD);
        return one;
    }

    // --- others that cannot be followed ------------------------------------------------------------------------------

    @Test
    void itIsPassedOverInTheNextRound() {
        ElectionFixture one = oneWithoutThree();
        assertThat(one.saidTo(2)).endsWith("LOOKING (1, 9, 1) round 2");
        one.looks(3, THREE, 2).looks(2, TWO, 2);
        assertThat(one.decidedFor()).isEqualTo(2);
    }

    /** Votes for it are remembered, so that nobody has to say anything again. */
    @Test
    void itCountsAgainWhenNobodyElseIsElectedForAWhile() {
        ElectionFixture one = oneWithoutThree().looks(3, THREE, 2).afterMillis(999);
        assertThat(one.decidedFor()).isNull();
        one.afterMillis(1);
        assertThat(one.saidTo(2)).endsWith("LOOKING (3, 9, 1) round 2");
        one.afterMillis(30);
        assertThat(one.decidedFor()).isEqualTo(3);
    }

    @Test
    void eachFailureCountsForMoreRounds() {
        ExcludedCandidates passedOver = new ExcludedCandidates(new ServerId(1));
        ElectionFixture clock = new ElectionFixture(1, 3);
        assertThat(passedOver.add(clock.now(), THIRD)).isEqualTo(4);
        assertThat(passedOver.add(clock.now(), THIRD)).isEqualTo(8);
        for (int round = 0; round < 8; round++) {
            assertThat(passedOver.contains(THIRD)).isTrue();
            passedOver.roundBegins();
        }
        assertThat(passedOver.contains(THIRD)).isFalse();
        for (int failure = 0; failure < 100; failure++) {
            assertThat(passedOver.add(clock.now(), THIRD)).isLessThanOrEqualTo(64);
        }
        passedOver.forget(THIRD);
        assertThat(passedOver.add(clock.now(), THIRD)).isEqualTo(4);
    }

    @Test
    void oneThatWasFollowedCountsAtOnce() {
        ElectionFixture one = oneWithoutThree();
        one.election.reachability().joined(THIRD);
        one.looks(3, THREE, 2);
        assertThat(one.saidTo(2)).endsWith("LOOKING (3, 9, 1) round 2");
    }

    /** Its own word is not enough any more, since we cannot be the one that makes the quorum (ELECTION-F8). */
    @Test
    void itIsJoinedAsALeaderOnlyIfItHasAQuorumWithoutUs() {
        ElectionFixture one = oneWithoutThree().leads(3, THREE, 1);
        assertThat(one.decidedFor()).isNull();
        one.follows(2, THREE, 1);
        assertThat(one.decidedFor()).isEqualTo(3);
    }

    @Test
    void shortWaysToItAddUp() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE);
        one.election.reachability().triedToJoin(one.now(), THIRD, 1_500, 2_000, "refused");
        assertThat(one.election.passedOver().contains(THIRD)).isFalse();
        one.election.reachability().triedToJoin(one.now(), THIRD, 500, 2_000, "refused");
        assertThat(one.election.passedOver().contains(THIRD)).isTrue();
    }

    /** Server 3 still has the old zoo.cfg, with a server 4 that the others have removed. */
    @Test
    void aCandidateThatVotesForANonMemberIsExcludedAtOnce() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE).looks(3, THREE, 1);
        one.looks(2, THREE, 1);
        assertThat(one.decidedFor()).isEqualTo(3);

        one.looks(3, vote(4, 10, 1), 1);

        assertThat(one.decidedFor()).isNull();
        one.looks(3, THREE, 2).looks(2, TWO, 2);
        assertThat(one.decidedFor()).isEqualTo(2);
    }

    @Test
    void aVoteForANonMemberReplacesTheSendersEarlierVote() {
        ElectionFixture three = new ElectionFixture(3, 3).looking(THREE).looks(1, THREE, 1);
        assertThat(three.attempt.isLikelyToLead()).isTrue();

        three.looks(1, vote(4, 10, 1), 1);

        assertThat(three.attempt.isLikelyToLead()).isFalse();
    }

    // --- this server cannot be followed ------------------------------------------------------------------------------

    private static ElectionFixture threeWithoutPort() {
        ElectionFixture three = new ElectionFixture(3, 3);
        three.election.quorumPortChecked(three.now(), "taken");
        three.starts(THREE);
        return three;
    }

    @Test
    void withoutItsPortAServerVotesForNobodyAndThenForAnother() {
        ElectionFixture three = threeWithoutPort();
        assertThat(three.saidTo(1)).containsExactly("LOOKING (" + MIN + ", 9, 1) round 1");
        three.forget().looks(1, ONE, 1);
        assertThat(three.saidTo(1)).containsExactly("LOOKING (1, 9, 1) round 1");
        three.afterMillis(30);
        assertThat(three.decidedFor()).isEqualTo(1);
    }

    /** Inter alia an Apache server takes no notice of who votes for nobody, whatever its round. */
    @Test
    void itComesIntoTheRoundOfOthers() {
        ElectionFixture three = threeWithoutPort();
        three.starts(THREE);
        three.starts(THREE);
        three.forget().looks(2, TWO, 1);
        assertThat(three.saidTo(2)).containsExactly("LOOKING (2, 9, 1) round 1");
    }

    /** What it has and others lack may have been acknowledged. */
    @Test
    void itNeverVotesForAnOlderHistory() {
        ElectionFixture three = threeWithoutPort().forget();
        three.looks(1, vote(1, 8, 1), 1).looks(2, vote(2, 8, 1), 1).afterMillis(10_000);
        assertThat(three.decidedFor()).isNull();
        assertThat(three.saidTo(1)).isNotEmpty().allMatch(said -> said.startsWith("LOOKING (" + MIN));
    }

    @Test
    void itStandsAgainWhenThePortIsFree() {
        ElectionFixture three = threeWithoutPort().forget();
        three.election.quorumPortChecked(three.now(), null);
        assertThat(three.saidTo(1)).containsExactly("LOOKING (3, 9, 1) round 1");
    }

    @Test
    void itTakesItsCandidacyBackInANewRound() {
        ElectionFixture three = new ElectionFixture(3, 3).looking(THREE).looks(1, THREE, 1);
        three.afterMillis(30);
        assertThat(three.decidedFor()).isEqualTo(3);
        three.forget().election.quorumPortChecked(three.now(), "taken");
        assertThat(three.decidedFor()).isNull();
        assertThat(three.saidTo(1)).containsExactly("LOOKING (" + MIN + ", 9, 1) round 2");
    }

    /** It would be elected by itself, and nobody has to follow. */
    @Test
    void aServerAloneNeedsNoPort() {
        ElectionFixture alone = new ElectionFixture(1, 1);
        alone.election.quorumPortChecked(alone.now(), "taken");
        alone.looking(ONE);
        assertThat(alone.decidedFor()).isEqualTo(1);
    }

    /** Nobody connected to it after it was elected; yet no other has all that it has. */
    @Test
    void whomNobodyFollowedStandsIfItIsTheOnlyOneWithItsHistory() {
        ElectionFixture three = new ElectionFixture(3, 3);
        three.election.reachability().wasNotJoined(three.now(), 4_000);
        three.looking(THREE);
        three.looks(1, vote(1, 8, 1), 2);
        assertThat(three.saidTo(1)).endsWith("LOOKING (3, 9, 1) round 2");
    }

    /** Two of three, each of which was elected and not followed: the trouble may be over, and they would wait for each other. */
    @Test
    void whomNobodyFollowedStandsAgainWhenNobodyElseDoes() {
        ElectionFixture three = new ElectionFixture(3, 3);
        three.election.reachability().wasNotJoined(three.now(), 4_000);
        three.looking(THREE);
        three.looks(1, Vote.ofNonVoter(ONE.zxid(), 1), 1).afterMillis(3_999);
        assertThat(three.saidTo(1)).isNotEmpty().allMatch(said -> said.startsWith("LOOKING (" + MIN));
        three.afterMillis(1);
        assertThat(three.saidTo(1)).endsWith("LOOKING (3, 9, 1) round 1");
    }

    // --- who hears of it ---------------------------------------------------------------------------------------------

    @Test
    void aCandidateThatVotesForNobodyIsGivenUp() {
        ElectionFixture one =
                new ElectionFixture(1, 3).looking(ONE).looks(3, THREE, 1).forget();
        one.looks(3, Vote.ofNonVoter(THREE.zxid(), 1), 2);
        assertThat(one.saidTo(2)).containsExactly("LOOKING (1, 9, 1) round 2");
        assertThat(one.saidTo(3)).containsExactly("LOOKING (1, 9, 1) round 2");
    }

    @Test
    void anotherThatVotesForNobodyIsAnsweredAndDisturbsNobody() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE);
        one.looks(3, Vote.ofNonVoter(THREE.zxid(), 1), 7);
        assertThat(one.saidTo(3)).containsExactly("LOOKING (1, 9, 1) round 1");
        assertThat(one.saidTo(2)).isEmpty();
    }
}

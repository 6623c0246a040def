package io.matriarch.core.election;

import static io.matriarch.core.election.ElectionFixture.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.ServerId;
import org.junit.jupiter.api.Test;

/** ELECTION-2.4, ELECTION-3.2 and ELECTION-3.12: how an observer finds the leader that others elected, and what voters tell it. */
class ObserverElectionTest {
    private static final long OBSERVER = 4;

    private static ElectionFixture observer() {
        return new ElectionFixture(OBSERVER, 3).looking(Vote.OF_OBSERVER);
    }

    @Test
    void election3_2_anObserverSaysTheLeastOfAllVotesToTheVotersOnly() {
        ElectionFixture observer = new ElectionFixture(OBSERVER, 3);
        observer.starts(Vote.OF_OBSERVER);
        String least = "LOOKING (" + Long.MIN_VALUE + ", " + Long.MIN_VALUE + ", " + Long.MIN_VALUE + ") round 1";
        assertThat(observer.saidTo(1)).containsExactly(least);
        assertThat(observer.saidTo(3)).containsExactly(least);
        assertThat(observer.saidTo(OBSERVER)).isEmpty();
        assertThat(vote(1, 0, 0).isGreaterThan(Vote.OF_OBSERVER)).isTrue();
    }

    @Test
    void aQuorumOfVotesMovesNoObserver() {
        Vote three = vote(3, 9, 1);
        ElectionFixture observer = observer()
                .looks(1, three, 1)
                .looks(2, three, 1)
                .looks(3, three, 1)
                .afterMillis(300);
        assertThat(observer.decidedFor()).isNull();
    }

    /** The voters may need its vote by a configuration that is pending there. */
    @Test
    void election3_12_anObserverPassesTheBestVoteOnOnce() {
        Vote three = vote(3, 9, 1);
        ElectionFixture observer =
                observer().looks(2, vote(2, 5, 1), 4).looks(3, three, 4).looks(1, three, 4);
        assertThat(observer.saidTo(1)).containsExactly("LOOKING (2, 5, 1) round 4", "LOOKING (3, 9, 1) round 4");
        observer.forget();
        for (int times = 0; times < 10; times++) {
            observer.looks(1, three, 4).looks(2, three, 4);
        }
        assertThat(observer.saidTo(1)).isEmpty();
    }

    /** Seldom seen: servers that were started again begin at round 1, and it is in a later one. */
    @Test
    void election3_12_anObserverGoesBackToTheRoundOfTheVoters() {
        ElectionFixture observer = observer();
        for (int attempt = 0; attempt < 5; attempt++) {
            observer.looking(Vote.OF_OBSERVER);
        }
        observer.looks(3, vote(3, 9, 1), 2);
        assertThat(observer.saidTo(1)).containsExactly("LOOKING (3, 9, 1) round 2");
        observer.forget().looks(2, vote(2, 9, 1), 1);
        assertThat(observer.saidTo(1)).as("now it has a vote").isEmpty();
    }

    @Test
    void anObserverJoinsOnTheLeadersWordAndAQuorum() {
        Vote three = vote(3, 9, 1);
        ElectionFixture observer = observer().leads(3, three, 7);
        assertThat(observer.decidedFor()).as("it does not count itself").isNull();
        observer.follows(1, three, 7);
        assertThat(observer.decidedFor()).isEqualTo(3);
    }

    @Test
    void aQuorumThatFollowsALeaderThatSaysNothingIsNoEvidence() {
        Vote three = vote(3, 9, 1);
        assertThat(observer().follows(1, three, 7).follows(2, three, 7).decidedFor())
                .isNull();
    }

    @Test
    void aLeaderThatLooksAgainIsNotJoined() {
        Vote three = vote(3, 9, 1);
        ElectionFixture observer =
                observer().leads(3, three, 7).looks(3, vote(3, 9, 1), 8).follows(1, three, 7);
        assertThat(observer.decidedFor()).isNull();
    }

    @Test
    void election3_12_anObserverAsksAgainWithoutGrowingPatience() {
        ElectionFixture observer = observer();
        for (int ask = 0; ask < 20; ask++) {
            observer.afterMillis(400).looks(1, vote(1, 5, 1), 1);
        }
        assertThat(observer.saidTo(1)).hasSizeGreaterThanOrEqualTo(20);
    }

    /** Seed 11554: Apache's voters that took it for one of them, by a pending configuration, never spoke to each other again. */
    @Test
    void f10_whoHasNoVoteLeavesAVoterAloneThatDoesNotAnswer() {
        ElectionFixture observer = observer();
        for (int ask = 0; ask < 150; ask++) {
            observer.afterMillis(400).looks(1, vote(1, 5, 1), 1);
        }
        assertThat(observer.saidTo(2)).as("in a minute, ever more rarely").hasSizeBetween(8, 12);
        observer.forget().looks(2, vote(2, 5, 1), 1).afterMillis(400).afterMillis(400);
        assertThat(observer.saidTo(2)).as("the better vote, and two questions").hasSize(3);
        observer.attempt.linkUp(new ServerId(3));
        observer.forget().afterMillis(400).afterMillis(400);
        assertThat(observer.saidTo(3)).hasSizeBetween(2, 3);
    }

    /** Seed 6867: an Apache server went on to name the leader that it had lost, and the two spoke a thousand times a second. */
    @Test
    void anObserverDoesNotAskAgainBecauseOfAVoteForAServerThatIsDown() {
        Vote lost = vote(1, 5, 1);
        ElectionFixture observer = observer().looks(2, lost, 1).refuses(1).forget();
        for (int times = 0; times < 10; times++) {
            observer.looks(2, lost, 1).refuses(1);
        }
        assertThat(observer.saidTo(2)).isEmpty();
        observer.attempt.linkUp(new ServerId(1));
        observer.looks(2, lost, 1);
        assertThat(observer.saidTo(3)).as("it is back").containsExactly("LOOKING (1, 5, 1) round 1");
    }

    @Test
    void aLookingVoterAnswersALookingObserverWithProposalAndRound() {
        ElectionFixture one = new ElectionFixture(1, 3)
                .looking(vote(1, 5, 1))
                .looks(3, vote(3, 9, 1), 4)
                .forget();
        one.looks(OBSERVER, Vote.OF_OBSERVER, 1);
        assertThat(one.saidTo(OBSERVER)).containsExactly("LOOKING (3, 9, 1) round 4");
        assertThat(one.attempt.decision()).as("and does not count it").isNull();
    }

    @Test
    void election2_4_aVoterAndAnObserverDoNotAnswerEachOtherForEver() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(vote(1, 5, 1));
        for (int times = 0; times < 10; times++) {
            one.looks(OBSERVER, Vote.OF_OBSERVER, 9);
        }
        assertThat(one.saidTo(OBSERVER)).hasSize(1);
        one.afterMillis(VoteBroadcaster.ANSWER_GAP_MILLIS).looks(OBSERVER, Vote.OF_OBSERVER, 9);
        assertThat(one.saidTo(OBSERVER)).hasSize(2);
    }
}

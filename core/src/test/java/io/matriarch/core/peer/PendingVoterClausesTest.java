package io.matriarch.core.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import org.junit.jupiter.api.Test;

/** ELECTION-3.12 and ZAB-21: a leader whose pending configuration adds a voter. */
class PendingVoterClausesTest {
    @Test
    void theWinnerDoesNotWaitForThePollOfAnObserverThatIsBeingPromoted() {
        MemoryDisk disk = new MemoryDisk()
                .epochs(1, 1)
                .configurations(
                        PeerFixture.configuration(3, 4),
                        PeerFixture.configuration(4, 4).withVersion(5));
        PeerFixture three = PeerFixture.reconfigurable(3, 4, disk).refuses(2);

        three.looks(1, 3, Zxid.ZERO, 1).looks(4, 3, Zxid.ZERO, 1);

        assertThat(three.status().role()).isEqualTo(PeerState.LEADING);
        assertThat(three.toldTo(4)).last().asString().startsWith("LEADING (3,");
        assertThat(three.toldTo(1)).noneMatch(vote -> vote.startsWith("LEADING"));
    }

    /** The last of the members leads, and has seen a configuration with {@code after} members. */
    private static PeerFixture leaderWhileGrowing(int before, int after) {
        MemoryDisk disk = new MemoryDisk()
                .epochs(1, 1)
                .configurations(
                        PeerFixture.configuration(before, before),
                        PeerFixture.configuration(after, after).withVersion(5));
        return PeerFixture.reconfigurable(before, before, disk).elected().afterMillis(50);
    }

    @Test
    void anEmptyVoterCountsOnlyOnceTheServerWithWhichItMayHaveCommittedHasReported() {
        PeerFixture two = leaderWhileGrowing(2, 3);
        ScriptedLearner one = two.learner(1).ofOursThatIsEmpty().followerInfo(0).ackEpoch(0, Zxid.ZERO);
        assertThat(one.got()).noneMatch(packet -> packet.startsWith("NEWLEADER"));
        assertThat(two.status().integrity().uncountedSentence()).startsWith("server 1 has no data");

        two.learner(3).followerInfo(1).ackEpoch(1, Zxid.ZERO);
        assertThat(one.got()).anyMatch(packet -> packet.startsWith("NEWLEADER"));
    }

    @Test
    void anEmptyVoterCountsOnceTheAddedZooKeeperServerPollsAsAnObserver() {
        PeerFixture two = leaderWhileGrowing(2, 3);
        ScriptedLearner one = two.learner(1).ofOursThatIsEmpty().followerInfo(0).ackEpoch(0, Zxid.ZERO);
        two.looks(3, Long.MIN_VALUE, Zxid.of(1, 9), 1);
        assertThat(one.got()).noneMatch(packet -> packet.startsWith("NEWLEADER"));

        two.looks(3, Long.MIN_VALUE, new Zxid(Long.MIN_VALUE), Long.MIN_VALUE);
        assertThat(one.got()).anyMatch(packet -> packet.startsWith("NEWLEADER"));
    }

    @Test
    void anEmptyVoterCountsIfItAndTheAbsentServersAreNoQuorum() {
        PeerFixture three = leaderWhileGrowing(3, 4);
        ScriptedLearner two = three.learner(2).followerInfo(1);
        ScriptedLearner one =
                three.learner(1).ofOursThatIsEmpty().followerInfo(0).ackEpoch(0, Zxid.ZERO);

        two.ackEpoch(1, Zxid.ZERO);

        assertThat(one.got()).anyMatch(packet -> packet.startsWith("NEWLEADER"));
    }
}

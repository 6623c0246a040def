package io.matriarch.core.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** Server 1 is empty, the next {@code withData} servers have data, and all others but the leader are absent. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmptyVoterCountsExactlyIfItAndTheAbsentServersAreNoQuorumOfThePendingConfiguration(boolean reportsFirst) {
        for (int before = 2; before <= 6; before++) {
            for (int after = before + 1; after <= 7; after++) {
                for (int withData = 0; withData <= before - 2; withData++) {
                    int absent = after - withData - 2;
                    int counted = 1 + withData + (1 + absent > after / 2 ? 0 : 1);
                    assertThat(endsDiscovery(leaderWhileGrowing(before, after), withData, reportsFirst))
                            .as("%d voters grow to %d, and %d learners have data", before, after, withData)
                            .isEqualTo(counted > after / 2);
                }
            }
        }
    }

    private static boolean endsDiscovery(PeerFixture leader, int withData, boolean isEmptyFirst) {
        ScriptedLearner empty = leader.learner(1).ofOursThatIsEmpty().followerInfo(0);
        List<ScriptedLearner> others = IntStream.range(2, 2 + withData)
                .mapToObj(sid -> leader.learner(sid).followerInfo(1))
                .toList();
        if (empty.got().isEmpty()) {
            return false; // too few servers for a new epoch
        }
        if (isEmptyFirst) {
            empty.ackEpoch(0, Zxid.ZERO);
        }
        others.forEach(other -> other.ackEpoch(1, Zxid.ZERO));
        if (!isEmptyFirst) {
            empty.ackEpoch(0, Zxid.ZERO);
        }
        return empty.got().stream().anyMatch(packet -> packet.startsWith("NEWLEADER"));
    }
}

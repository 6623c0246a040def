package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.database.Overload;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.leader.BusyLeader.Kind;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.quorum.TreeLimit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** ZAB-R39: the tree limit is what a quorum can hold, and a smaller member stays out. */
class MemberTreeLimitsTest {
    private static final int SMALL = 50_000;

    private final BusyLeader leader = new BusyLeader(1_000);

    private ScriptedLearner connectSmall(long sid) {
        ScriptedLearner learner = leader.server.learner(sid).ofOursThatLimitsTree();
        return (sid == 4 ? learner.ofObservers() : learner)
                .followerInfo(2)
                .reportsTreeLimit(SMALL)
                .ackEpoch(-1, z(2, 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 7})
    void r39_theLimitIsTheHighestThatTheLeaderAndAConnectedQuorumHold(int voters) {
        long ownBytes = 900_000;
        Random random = new Random(voters);
        PeerFixture server = PeerFixture.withHistory(voters, voters)
                .with(new MemoryBudget(1L << 30, ownBytes))
                .elected();
        List<ScriptedLearner> followers = new ArrayList<>();
        for (int sid = 1; sid < voters; sid++) {
            followers.add(server.learner(sid).ofOursThatLimitsTree().followerInfo(1));
        }
        followers.forEach(follower -> follower.ackEpoch(1, z(1, 2)));
        followers.forEach(ScriptedLearner::ackNewLeader);
        ScriptedLearner stranger = server.learner(9).ofOursThatLimitsTree().synchronizes(2, -1, z(1, 2));
        List<Long> limits = new ArrayList<>(Collections.nCopies(followers.size(), MemoryBudget.NO_LIMIT));
        for (int step = 1; step < 100; step++) {
            int index = random.nextInt(followers.size());
            stranger.reportsTreeLimit(random.nextLong(SMALL, 1_000_000));
            if (step % 25 == 0 && followers.size() > voters / 2) {
                followers.remove(index).disconnects();
                limits.remove(index);
            } else {
                limits.set(index, random.nextLong(SMALL, 1_000_000));
                followers.get(index).reportsTreeLimit(limits.get(index));
            }
            long quorumBytes = limits.stream().sorted().toList().get(limits.size() - voters / 2);
            assertThat(server.peer().inspection().memory().treeLimitBytes()).isEqualTo(Math.min(ownBytes, quorumBytes));
        }
    }

    /** Its clients have lowered its limit. If it had to leave, they would take that memory on the other servers. */
    @ParameterizedTest
    @CsvSource({"200, true", "100, true", "99, true", "90, false"})
    void r39_aFollowerWithTheLeadersHeapLimitsTheTreeWhileItIsConnected(int heapPercent, boolean limits) {
        MemoryBudget own = new MemoryBudget(1L << 30, 900_000);
        PeerFixture server = PeerFixture.withHistory(3, 3).with(own).elected();
        ScriptedLearner crowded = server.learner(1).ofOursThatLimitsTree().followerInfo(1);
        ScriptedLearner other = server.learner(2).ofOursThatLimitsTree().followerInfo(1);
        List.of(crowded, other).forEach(follower -> follower.ackEpoch(1, z(1, 2)));
        List.of(crowded, other).forEach(ScriptedLearner::ackNewLeader);

        crowded.sends(new TreeLimit(new ServerId(1), SMALL, own.usableBytes() / 100 * heapPercent).packet());
        assertThat(server.peer().inspection().memory().treeLimitBytes())
                .isEqualTo(limits ? SMALL : own.treeLimitBytes());

        crowded.disconnects();
        assertThat(server.peer().inspection().memory().treeLimitBytes()).isEqualTo(own.treeLimitBytes());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 4})
    void r39_aSmallMemberStaysOutUntilTheTreeFits(long sid) {
        ScriptedLearner outgrown = connectSmall(sid).ackNewLeader();
        leader.write(1, SMALL);
        assertThat(outgrown.got()).doesNotContain("CLOSED");
        leader.write(1, 2 * SMALL);
        assertThat(outgrown.got()).endsWith("CLOSED");

        ScriptedLearner waiting = connectSmall(sid);
        leader.write(1, 2 * SMALL);
        leader.pass(5 * PeerFixture.TICK);
        assertThat(waiting.got()).hasSize(2).last().asString().startsWith("TREELIMIT");
        assertThat(leader.warnings()).singleElement().asString().contains("server " + sid, "-Xmx");
        assertThat(leader.count(Overload.LEARNER_TOO_SMALL)).isOne();

        leader.write(1, 0);
        leader.pass(PeerFixture.TICK);
        assertThat(waiting.ackNewLeader().got()).contains("UPTODATE");
    }

    @Test
    void r39_aSmallVoterIsAdmittedIfTheQuorumNeedsIt() {
        leader.write(1, 2 * SMALL);
        leader.server.crashAndRestart().elected();
        ScriptedLearner small = leader.server.learner(1).ofOursThatLimitsTree();
        small.followerInfo(2).reportsTreeLimit(SMALL).ackEpoch(2, z(2, 1));

        leader.server.afterMillis(PeerFixture.TICK);
        small.ackNewLeader()
                .forwards(BusyLeader.SESSION + 1, 0, new Request.CreateSession(1000))
                .ack(z(3, 1));

        assertThat(small.got()).contains("UPTODATE").endsWith("COMMIT (3,1)");
        assertThat(leader.server.peer().inspection().memory().treeLimitBytes()).isEqualTo(SMALL);
    }

    @Test
    void r39_aNeededVoterStaysOutIfTheTreeExceedsItsHeap() {
        leader.write(1, 2 * SMALL);
        leader.server.crashAndRestart().elected();
        ScriptedLearner small = leader.server.learner(1).ofOursThatLimitsTree();
        small.followerInfo(2)
                .sends(new TreeLimit(new ServerId(1), SMALL, 2 * SMALL).packet())
                .ackEpoch(2, z(2, 1));

        leader.server.afterMillis(2 * PeerFixture.TICK);

        assertThat(small.got()).last().asString().startsWith("TREELIMIT");
    }

    @Test
    void r39_aRejectionNamesTheFollowerThatSetsTheLimit() {
        leader.healthy.reportsTreeLimit(SMALL);
        leader.join(Kind.OBSERVER);

        leader.write(1, 2 * SMALL);

        assertThat(leader.warnings()).last().asString().contains("BadArguments", "server 2");
    }

    @Test
    void r39_aLearnerLogsWhyItStaysOut_andThenJoins() {
        PeerFixture small = PeerFixture.withHistory(1, 3).with(new MemoryBudget(8 << 20, SMALL));
        ScriptedLeader upstream = small.turnsTo(3).accepts().leaderInfoOfOurs(2);

        small.step(new Event.PacketReceived(upstream.link(), new TreeLimit(new ServerId(3), 200 << 10).packet()));

        assertThat(small.traced(TraceEvent.Warning.class))
                .singleElement()
                .asString()
                .contains("200 KB", "-Xmx");
        assertThat(small.peer().isTooSmall()).isTrue();
        upstream.diff(z(1, 2));
        assertThat(small.peer().isTooSmall()).isFalse();
        upstream.newLeader(2).upToDate();
        assertThat(small.status().isServing()).isTrue();
    }
}

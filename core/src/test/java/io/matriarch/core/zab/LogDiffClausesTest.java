package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.both;
import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.entry;
import static io.matriarch.core.peer.Entries.path;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.txn.SetDataTxn;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** ZAB-8.1 case 5 and ZAB-R11: a learner that missed more than memory holds is given it from the log on disk. */
class LogDiffClausesTest {
    /** More entries than the window keeps: those up to (1, TRIMMED) are on disk only. */
    private static final int TRIMMED = 9;

    private static final ReplicationConfig WINDOW = ReplicationConfig.DEFAULT.withWindow(3, 0.33);
    private static final int ENTRIES = WINDOW.windowEntries() + TRIMMED;

    private final PeerFixture leader = new PeerFixture(
                    3,
                    3,
                    new MemoryDisk()
                            .epochs(1, 1)
                            .log(both(entries(1, 1, 2), List.of(large(3)), entries(1, 4, ENTRIES))))
            .with(WINDOW);

    /** An entry that fills the send window. */
    private static LogEntry large(int counter) {
        return entry(
                0, 0, z(1, counter), OpCode.SET_DATA, new SetDataTxn(path(z(1, 1)), Bytes.wrap(new byte[600_000]), 1));
    }

    private ScriptedLearner behind(long sid, Zxid p) {
        return leader.learner(sid).ofOurs().followerInfo(1).ackEpoch(-1, p);
    }

    private long reads() {
        return leader.effects(Effect.ReadLog.class).size();
    }

    @Test
    void whatMemoryHoldsNoMoreIsReadPieceByPieceAsTheLearnerTakesIt() {
        leader.leadsWith(2);
        ScriptedLearner one = behind(1, z(1, 1));
        assertThat(one.got())
                .containsExactly(
                        "LEADERINFO (2,0)",
                        "DIFF (1," + ENTRIES + ")",
                        "PROPOSAL (1,2)",
                        "COMMIT (1,2)",
                        "PROPOSAL (1,3)",
                        "COMMIT (1,3)");
        assertThat(leader.effects(Effect.AwaitWritable.class)).hasSize(1);
        assertThat(reads())
                .as("only one batch is read ahead of a learner that takes nothing")
                .isEqualTo(2);
        one.takesSnapshot();
        assertThat(one.got()).endsWith("PROPOSAL (1," + ENTRIES + ")", "COMMIT (1," + ENTRIES + ")", "NEWLEADER (2,0)");
        assertThat(one.got()).hasSize(2 + 2 * (ENTRIES - 1) + 1).doesNotHaveDuplicates();
        assertThat(leader.effects(Effect.Trace.class))
                .extracting(Effect.Trace::event)
                .anyMatch(e -> e instanceof TraceEvent.LearnerSynced synced
                        && synced.how().equals("DIFF from the log"));
        one.ack(z(2, 0));
        assertThat(one.got()).endsWith("UPTODATE");
    }

    @Test
    void aDiffThatWillBeTooLargeDoesNotStart() {
        leader.with(new MemoryBudget(1L << 30, 1_500)).leadsWith(2);

        assertThat(behind(1, z(1, 1)).got()).startsWith("LEADERINFO (2,0)", "SNAP (2,0)");
    }

    /** The first batch does not predict the large entries. */
    @ParameterizedTest
    @CsvSource({"true, CLOSED, 'SNAP (2,0)'", "false, 'NEWLEADER (2,0)', 'DIFF (1,12)'"})
    void onlyALearnerThatBuffersTheDiffIsLimitedByItsHeap(boolean buffersAll, String end, String nextPlan) {
        MemoryDisk disk = new MemoryDisk()
                .epochs(1, 1)
                .log(both(entries(1, 1, 3), List.of(large(4), large(5)), entries(1, 6, ENTRIES)));
        PeerFixture small = new PeerFixture(3, 3, disk).with(WINDOW).with(new MemoryBudget(1L << 30, 1_000_000));
        small.leadsWith(2);
        ScriptedLearner one = buffersAll ? small.learner(1) : small.learner(1).ofOursThatSlowsDown();
        assertThat(one.followerInfo(1).ackEpoch(-1, z(1, 1)).readsAll().got()).endsWith(end);
        one.disconnects();

        assertThat(small.learner(1).followerInfo(1).ackEpoch(-1, z(1, 1)).got()).contains(nextPlan);
    }

    @Test
    void aBackupGetsEveryTransactionThatTheLogHas() {
        MemoryDisk disk = new MemoryDisk()
                .epochs(1, 1)
                .log(both(entries(1, 1, 1), List.of(large(2), large(3)), entries(1, 4, ENTRIES)));
        PeerFixture small = new PeerFixture(3, 3, disk).with(WINDOW).with(new MemoryBudget(1L << 30, 1_000_000));
        small.leadsWith(2);

        ScriptedLearner backup = small.learner(1_000_000_000)
                .withoutEnsembleId()
                .ofObservers()
                .followerInfo(1)
                .ackEpoch(-1, z(1, 1))
                .readsAll();

        assertThat(backup.packets(PacketType.PROPOSAL)).hasSize(ENTRIES - 1);
        assertThat(small.effects(Effect.ReadLog.class)).allMatch(read -> read.sizeFactor() == 0);
    }

    @Test
    void aDiffThatCostTheQuorumIsNotTriedAgainInTheNextEpoch() {
        leader.elected().disk().loseLogFrom(z(1, TRIMMED - 1));
        ScriptedLearner first = leader.learner(1).ofOurs().followerInfo(1).ackEpoch(1, z(1, 1));
        leader.step(new Event.LinkWritable(first.link()));
        assertThat(first.got()).endsWith("CLOSED");
        leader.afterMillis(2L * PeerFixture.INIT_LIMIT * PeerFixture.TICK);
        assertThat(leader.status().role()).isEqualTo(PeerState.LOOKING);

        ScriptedLearner second =
                leader.elected().learner(1).ofOurs().followerInfo(2).ackEpoch(1, z(1, 1));

        assertThat(second.got()).contains("SNAP (3,0)");
        second.takesSnapshot().ackNewLeader();
        assertThat(leader.status().isServing()).isTrue();
    }

    @Test
    void severalLearnersAreGivenTheirsFromSeveralPointsAtOnceAndTheLeaderWorksOn() {
        PeerFixture five = new PeerFixture(5, 5, leader.disk()).with(WINDOW);
        List<ScriptedLearner> quorum = five.leadsWith(3, 4);
        ScriptedLearner one = five.learner(1).ofOurs().followerInfo(1).ackEpoch(-1, z(1, 1));
        ScriptedLearner two = five.learner(2).followerInfo(1).ackEpoch(-1, z(1, 2));
        five.client().connects(1000);
        quorum.forEach(learner -> learner.ack(z(2, 1)));
        assertThat(five.status().lastCommitted()).isEqualTo(z(2, 1));
        two.takesSnapshot();
        one.takesSnapshot();
        assertThat(one.got()).contains("PROPOSAL (1,2)").endsWith("PROPOSAL (2,1)", "COMMIT (2,1)", "NEWLEADER (2,0)");
        assertThat(two.got())
                .doesNotContain("PROPOSAL (1,2)")
                .contains("PROPOSAL (1,3)")
                .endsWith("NEWLEADER (2,0)");
    }

    @Test
    void r11_aPositionThatTheLogDoesNotHoldGetsASnapshot() {
        leader.leadsWith(2);
        assertThat(behind(1, z(0, 3)).got()).startsWith("LEADERINFO (2,0)", "SNAP (2,0)");
    }

    @Test
    void aLogThatEndsInTheMiddleEndsTheLinkAndTheNextTimeASnapshotFollows() {
        leader.leadsWith(2);
        ScriptedLearner one = behind(1, z(1, 1));
        leader.disk().loseLogFrom(z(1, TRIMMED - 1));
        leader.step(new Event.LinkWritable(one.link()));
        assertThat(one.got()).endsWith("CLOSED");
        assertThat(behind(1, z(1, 1)).got())
                .as("not that DIFF again, which would end in the same place")
                .startsWith("LEADERINFO (2,0)", "SNAP (2,0)");
    }

    @Test
    void r31_theSnapshotAfterAFailedDiffContainsNoEcho() {
        leader.leadsWith(2);
        leader.disk().loseLogFrom(z(1, TRIMMED - 1));
        leader.step(new Event.LinkWritable(behind(1, z(1, 1)).link()));
        ScriptedLearner one = leader.learner(1).ofOursThatKeepsAlive().followerInfo(1);
        one.ackEpoch(-1, z(1, 1)).sends(PacketType.KEEPALIVE, Zxid.ZERO, null);
        assertThat(one.takesSnapshot().ackNewLeader().got())
                .contains("SNAP (2,0)", "UPTODATE")
                .noneMatch(packet -> packet.startsWith("KEEPALIVE"));
    }

    @Test
    void aFailedDiffDoesNotPreventOneFromALaterPartOfTheLog() {
        ScriptedLearner two = leader.leadsWith(2).get(0);
        leader.disk().loseLogFrom(z(1, TRIMMED - 1));
        leader.step(new Event.LinkWritable(behind(1, z(1, 1)).link()));
        leader.disk().loseLogFrom(z(3, 0));
        leader.client().connects(1000);
        two.ack(z(2, 1));
        assertThat(behind(1, z(1, TRIMMED - 1)).got()).contains("SNAP (2,1)");
        assertThat(behind(1, z(1, TRIMMED)).takesSnapshot().ackNewLeader().got())
                .contains("DIFF (2,1)", "UPTODATE");
    }

    /** A backup needs every transaction. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSearchThatTakesHalfOfInitLimitEndsInASnapshot_exceptForABackup(boolean isBackup) {
        ScriptedLearner two = leader.holdLogReads().leadsWith(2).get(0);
        ScriptedLearner waiting = isBackup
                ? leader.learner(1_000_000_000).ofObservers().followerInfo(1).ackEpoch(-1, z(1, 1))
                : behind(1, z(1, 1));
        for (int tick = 0; tick < PeerFixture.INIT_LIMIT / 2; tick++) {
            assertThat(waiting.got()).containsExactly("LEADERINFO (2,0)");
            two.ack(z(2, 0));
            leader.afterMillis(PeerFixture.TICK);
            leader.step(new Event.LogRead(waiting.link().value(), List.of(), Event.LogRead.Progress.MORE));
        }
        assertThat(leader.effects(Effect.EndLogRead.class)).hasSize(isBackup ? 0 : 1);
        if (isBackup) {
            assertThat(waiting.got()).containsExactly("LEADERINFO (2,0)");
        } else {
            assertThat(waiting.takesSnapshot().ackNewLeader().got()).contains("SNAP (2,0)", "UPTODATE");
        }
    }

    @Test
    void aLinkThatEndsEndsItsReading() {
        leader.leadsWith(2);
        behind(1, z(1, 1)).disconnects();
        assertThat(leader.effects(Effect.EndLogRead.class)).hasSize(1);
        assertThat(leader.disk().openReads()).isZero();
    }

    @Test
    void aPieceThatComesTooLateIsIgnored() {
        leader.leadsWith(2);
        ScriptedLearner one = behind(1, z(1, 1));
        one.disconnects();
        leader.forget();
        leader.step(new Event.LogRead(one.link().value(), entries(1, 2, 3), Event.LogRead.Progress.DONE));
        assertThat(leader.effects()).isEmpty();
    }

    @Test
    void aPieceAfterTheLastIsIgnored() {
        leader.leadsWith(2);
        ScriptedLearner one = behind(1, z(1, 1));
        one.takesSnapshot();
        assertThat(one.got()).endsWith("NEWLEADER (2,0)");
        leader.forget();
        leader.step(new Event.LogRead(one.link().value(), entries(1, 2, 3), Event.LogRead.Progress.DONE));
        assertThat(leader.effects()).isEmpty();
    }

    @Test
    void diffIsNotSentWhileTheLogIsSearched_soASnapshotCanStillFollow() {
        leader.leadsWith(2);
        leader.disk().searchesFor(2);
        leader.disk().loseLogFrom(z(1, 2));
        assertThat(behind(1, z(1, 1)).got()).startsWith("LEADERINFO (2,0)", "SNAP (2,0)");
    }
}

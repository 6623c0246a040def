package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.Overload;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.zab.leader.BusyLeader.Kind;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.quorum.PacketType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** ZAB-R36: a learner that is behind is reported, and is disconnected if it cannot keep up. */
class ReplicationLagTest {
    private static final int TICK = PeerFixture.TICK;
    private static final int SYNC_LIMIT = 6;

    private final BusyLeader leader = new BusyLeader(SYNC_LIMIT);

    @ParameterizedTest
    @EnumSource
    void r36_aLearnerThatIsBehindIsReported_andStaysWhileNoSnapshotIsShorter(Kind kind) {
        ScriptedLearner slow = leader.join(kind);
        leader.write(30, 3_000);
        leader.pass(TICK, slow);
        assertThat(leader.count(Overload.LEARNER_BEHIND)).isZero();

        for (int tick = 0; tick < 2 * SYNC_LIMIT; tick++) {
            slow.packets(PacketType.PROPOSAL).forEach(proposal -> slow.ack(new Zxid(proposal.zxid())));
            leader.pass(TICK, tick % 3 == 0 ? slow.readsWindow() : slow);
        }

        assertThat(leader.warnings()).singleElement().asString().contains("10.0.0.", "ms behind");
        assertThat(slow.got()).doesNotContain("CLOSED");
        assertThat(leader.count(Overload.COMMIT_DELAYED)).isZero();
    }

    /** ZooKeeper's rule, which limits how stale the reads of a follower can be. */
    @ParameterizedTest
    @EnumSource
    void r36_aFollowerThatTakesSyncLimitToAcknowledgeASentProposalIsDisconnected(Kind kind) {
        ScriptedLearner slow = leader.join(kind);
        leader.write(30, 3_000);
        slow.readsAll();

        for (int tick = 0; tick < SYNC_LIMIT; tick++) {
            leader.pass(TICK, slow.ack(z(2, 2 + tick)));
        }
        assertThat(slow.got()).doesNotContain("CLOSED");
        leader.pass(2 * TICK, slow);

        assertThat(slow.got().contains("CLOSED")).isEqualTo(kind.isFollower());
    }

    @Test
    void r36_theAckOfAnEarlierProposalDoesNotRestartTheTimeOfALaterOne() {
        ScriptedLearner slow = leader.join(Kind.FOLLOWER);
        leader.write(1, 100);
        Zxid earlier = leader.committed();
        leader.pass(TICK, slow);
        leader.write(1, 100);
        leader.pass((SYNC_LIMIT - 2) * TICK, slow);

        leader.pass(2 * TICK, slow.ack(earlier));
        assertThat(slow.got()).doesNotContain("CLOSED");
        leader.pass(TICK, slow);

        assertThat(slow.got()).contains("CLOSED");
    }

    @ParameterizedTest
    @EnumSource
    void r36_aMemberThatLacksMoreThanASnapshotIsDisconnected_howeverSlowlyTheLagGrew(Kind kind) {
        ScriptedLearner slow = leader.join(kind);
        leader.write(30, 3_000);
        int written = 0;
        while (written < 14 && !slow.got().contains("CLOSED")) {
            leader.write(1, 500_000);
            written++;
            leader.pass(3 * TICK, slow.ack(z(2, 1 + written)));
        }

        assertThat(written).isGreaterThan(8);
        assertThat(slow.got().contains("CLOSED")).isEqualTo(kind != Kind.BACKUP);
        assertThat(leader.count(Overload.LEARNER_DROPPED)).isEqualTo(kind == Kind.BACKUP ? 0 : 1);
    }

    @ParameterizedTest
    @EnumSource
    void r36_anIdleLearnerIsNotBehind(Kind kind) {
        leader.pass(2 * SYNC_LIMIT * TICK, leader.connect(kind, Zxid.NONE).ackNewLeader());

        assertThat(leader.warnings()).isEmpty();
    }

    @Test
    void r36_aFollowerThatAcknowledgesNothingIsCountedAsSlow() {
        ScriptedLearner hanging = leader.join(Kind.FOLLOWER);
        leader.write(1, 0);

        leader.pass((SYNC_LIMIT + 1) * TICK, hanging);

        assertThat(leader.count(Overload.LEARNER_DROPPED)).isOne();
    }

    @Test
    void r36_theTimeOfTheSynchronizationDoesNotCountAsLag() {
        ScriptedLearner slow = leader.connect(Kind.ZOOKEEPER_FOLLOWER, leader.committed());
        leader.write(10, 3_000);
        leader.pass(2 * SYNC_LIMIT * TICK);

        leader.pass(2 * TICK, slow.ackNewLeader());

        assertThat(slow.got()).contains("UPTODATE").doesNotContain("CLOSED");
    }

    @Test
    void r36_writesContinueWithASlowFollowerThatTheQuorumNeeds() {
        ScriptedLearner slow = leader.join(Kind.FOLLOWER);
        leader.write(30, 3_000);
        leader.proposeOverwrite(0);
        leader.healthy.disconnects();

        assertThat(slow.readsAll().got()).endsWith("PROPOSAL (2,32)");
        assertThat(slow.ack(z(2, 32)).got()).endsWith("COMMIT (2,32)");
    }

    @Test
    void r36_aSlowCommitNamesTheServersThatHaveNotStoredIt() {
        leader.proposeOverwrite(0);
        leader.pass(TICK / 2);
        assertThat(leader.warnings()).isEmpty();

        leader.pass(TICK / 2);

        assertThat(leader.count(Overload.COMMIT_DELAYED)).isOne();
        assertThat(leader.warnings()).singleElement().asString().contains("quorum", "1, 2.");
    }

    @Test
    void r36_aFollowerIsListedAsLaggingUntilItHasCaughtUp() {
        ScriptedLearner slow = leader.join(Kind.FOLLOWER);
        leader.write(1, 0);
        leader.pass(TICK / 2, slow);
        assertThat(leader.server.peer().inspection().lagging()).isEmpty();
        leader.pass(TICK, slow);
        assertThat(leader.server.peer().inspection().lagging()).containsExactly(1L);
        assertThat(leader.count(Overload.LEARNER_BEHIND)).isOne();

        leader.pass(TICK / 2, slow.ack(leader.committed()));
        assertThat(leader.server.peer().inspection().lagging()).isEmpty();
    }

    @Test
    void r36_aSynchronizationThatTheQuorumNeedsSwitchesToASnapshotAtOnce() {
        leader.write(10, 3_000);
        ScriptedLearner slow = leader.connect(Kind.FOLLOWER, z(2, 1));
        leader.write(10, 500_000);
        leader.healthy.disconnects();
        leader.pass(TICK / 2);

        assertThat(slow.got()).endsWith("CLOSED");
        assertThat(leader.warnings()).anyMatch(text -> text.contains("Restarting") && text.contains("server 1"));
    }

    @Test
    void r36_aLearnerThatLetsResponsesPileUpIsDisconnected() {
        ScriptedLearner slow = leader.join(Kind.OBSERVER);
        leader.write(10, 3_000);
        for (int i = 0; i < 20_001; i++) {
            slow.forwards(BusyLeader.SESSION, i, new Request.Sync("/"));
        }
        leader.pass(2 * TICK, slow);

        assertThat(leader.warnings()).anyMatch(text -> text.contains("Disconnecting") && text.contains("packets wait"));
        assertThat(slow.got()).endsWith("CLOSED");
    }

    @ParameterizedTest
    @EnumSource
    void r36_aSynchronizationThatLosesMoreThanASnapshotStartsAgain_exceptForABackup(Kind kind) {
        leader.write(10, 3_000);
        ScriptedLearner slow = leader.connect(kind, z(2, 1));
        leader.write(10, 500_000);
        leader.pass(SYNC_LIMIT * TICK);
        assertThat(slow.got()).doesNotContain("CLOSED");

        leader.pass(TICK);

        assertThat(slow.got().contains("CLOSED")).isEqualTo(kind != Kind.BACKUP);
    }

    @ParameterizedTest
    @CsvSource({"3000, 0", "500000, 1"})
    void r36_aFollowerThatTheQuorumNeedsIsDisconnectedOnlyIfASnapshotIsFaster(int dataBytes, int dropped) {
        ScriptedLearner slow = leader.join(Kind.FOLLOWER);
        leader.write(30, 3_000);
        leader.pass(TICK, slow);
        leader.write(12, dataBytes);
        leader.healthy.disconnects();

        for (int tick = 0; tick < 2 * SYNC_LIMIT; tick++) {
            leader.pass(TICK, slow.readsWindow().ack(z(2, 2 + tick)));
        }

        assertThat(leader.count(Overload.LEARNER_DROPPED)).isEqualTo(dropped);
        assertThat(slow.got().contains("CLOSED")).isEqualTo(dropped > 0);
    }
}

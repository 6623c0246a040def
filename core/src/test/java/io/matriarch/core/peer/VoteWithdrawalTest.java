package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.entry;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Damage;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.session.SessionRules;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.RepairMessage;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnDigest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a looking server stops acting on a vote that has become invalid (ZAB-20, ZAB-21, DISK-12, DISK-R17). */
class VoteWithdrawalTest {
    private static final SessionRules READ_ONLY = new SessionRules(false, false, true);
    private static final int READ_ONLY_AFTER_MILLIS = 2_000;

    /** A server of an ensemble without znodes that has just lost its leader, server 3. */
    private static PeerFixture unused(long self) {
        PeerFixture server = new PeerFixture(self, 3);
        ScriptedLeader leader = server.turnsTo(3).accepts().leaderInfo(1, new EnsembleId(7));
        leader.diff(Zxid.ZERO).newLeader(1).upToDate().disconnects();
        return server;
    }

    /** Server 3 returns with the znodes of another ensemble. The deletion of the unused history starts but does not finish. */
    private static void startDiscarding(PeerFixture server) {
        HistoryClaim foreign = new HistoryClaim(new EnsembleId(9), false, z(1, 5), null)
                .with(new HistoryClaim.Presence(0, 0, true, true));
        server.forget().holdStorage().claims(3, PeerState.LOOKING, 3, z(1, 5), foreign);
        assertThat(server.unstored()).hasAtLeastOneElementOfType(Effect.DiscardHistory.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVoterDisconnectsFromItsCandidate(boolean isDecided) {
        PeerFixture one = unused(1);
        ScriptedLeader candidate = (isDecided ? one.turnsTo(2) : one.dialed()).accepts();
        startDiscarding(one);
        assertThat(candidate.got()).containsExactly("CLOSED");
    }

    @Test
    void aCandidateDisconnectsItsLearners() {
        PeerFixture two = unused(2);
        ScriptedLearner early = two.learner(1);
        startDiscarding(two);
        assertThat(early.got()).containsExactly("CLOSED");
    }

    @Test
    void theNewDatabaseShowsTheConfiguration() {
        PeerFixture one = unused(1);
        startDiscarding(one);
        assertThat(one.stored().peer().tree().find("/zookeeper/config").data())
                .isEqualTo(Bytes.utf8(PeerFixture.configuration(3, 3).text()));
    }

    @Test
    void aRejectedTreeIsNotServedInReadOnlyMode() {
        PeerFixture one = new PeerFixture(1, 3, READ_ONLY);
        followWithMatchingDigest(one).disconnects();
        assertThat(one.afterMillis(READ_ONLY_AFTER_MILLIS).status().isReadOnly())
                .isTrue();
        rejectDigest(one);
        assertThat(one.status().isReadOnly()).isFalse();
    }

    @Test
    void aVoteThatWaitsForAnFsyncIsReplaced() {
        PeerFixture one = new PeerFixture(1, 3);
        ScriptedLeader leader = followWithMatchingDigest(one);
        one.holdStorage();
        leader.proposes(entry(1, 2)).disconnects();
        rejectDigest(one.forget());
        assertThat(one.stored().toldTo(3)).containsExactly("LOOKING (1, -1, -1)");
    }

    @Test
    void aDisputedLeaderGetsNoVoteUntilThisServerHasServedAgain() {
        PeerFixture one = new PeerFixture(1, 3);
        followWithDigest(one, 42);
        one.looks(2, 2, Zxid.ZERO, 1).afterMillis(3_000); // server 2 lags, so the dispute is adjourned
        assertThat(one.looks(3, 3, z(1, 1), 1).toldTo(2)).endsWith("LOOKING (1, (1,1), 1)");
        one.follows(2, 2).disconnects();
        assertThat(one.looks(3, 3, z(1, 1), 2).toldTo(2)).endsWith("LOOKING (3, (1,1), 2)");
    }

    @Test
    void anEmptyVoterWithdrawsWhenItLosesTouchWithAVoterThatMayHaveData() {
        PeerFixture one = new PeerFixture(1, 3).looks(3, 3, Zxid.ZERO, 0).looks(2, 2, z(1, 2), 1);
        assertThat(one.toldTo(2)).endsWith("LOOKING (2, (1,2), 1)");
        one.forget().step(new Event.ElectionLinkDown(new ServerId(3)));
        assertThat(one.effects(Effect.SendNotification.class))
                .extracting(send -> send.notification().zxid())
                .containsOnly(Zxid.NONE);
    }

    @Test
    void aRepairedServerStopsJoiningALeaderWhileItReloads() {
        Damage damage = new Damage("log.1 is damaged", "", new RepairMessage.Request(z(1, 1), z(1, 3)));
        PeerFixture one = new PeerFixture(1, 3, new MemoryDisk().epochs(1, 1).damaged(damage));
        ScriptedLeader leader = one.hearsOf(3, 2).dialed().accepts();
        one.forget().holdStorage().step(new Event.RepairApplied(new ServerId(2), null));
        assertThat(leader.leaderInfo(2).got()).containsExactly("CLOSED");
    }

    private static ScriptedLeader followWithMatchingDigest(PeerFixture server) {
        return followWithDigest(server, MemoryDisk.tree(entries(1, 1, 1)).digest());
    }

    /** Follows server 3, which commits (1,1) with this digest. */
    private static ScriptedLeader followWithDigest(PeerFixture server, long treeDigest) {
        LogEntry plain = entry(1, 1);
        Txn txn = Txn.decode(plain.payload());
        TxnDigest digest = new TxnDigest(TxnDigest.VERSION, treeDigest);
        LogEntry digested = new LogEntry(plain.zxid(), new Txn(txn.header(), txn.body(), digest).encode());
        ScriptedLeader leader = server.turnsTo(3).accepts().leaderInfoOfOurs(1);
        return leader.diff(Zxid.ZERO).newLeader(1).upToDate().sendsCommitted(List.of(digested));
    }

    /** Server 2 reports that a quorum has another digest after (1,1). */
    private static void rejectDigest(PeerFixture server) {
        HistoryClaim.Dispute upheld = new HistoryClaim.Dispute(z(1, 1), 42, 1, true);
        server.claims(2, PeerState.LOOKING, 2, z(1, 1), new HistoryClaim(EnsembleId.NONE, false, z(1, 1), upheld));
    }
}

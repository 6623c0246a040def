package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.entry;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.HistoryClaim.Presence;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.txn.DeleteTxn;
import io.matriarch.wire.txn.ErrorTxn;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** ZAB-20: the evidence that a server needs before it discards a history without znodes. */
class UnusedHistoryTest {
    private static final EnsembleId OWN = new EnsembleId(11);
    private static final EnsembleId OTHER = new EnsembleId(13);
    private static final Zxid LAST = z(1, 7);
    private static final StandaloneMark STANDALONE = new StandaloneMark(1, Zxid.ZERO, StandaloneMark.Kind.STANDALONE);

    private static final HistoryClaim BARE = claim(OWN, false, false);
    private static final HistoryClaim USED = claim(OWN, true, false);
    private static final HistoryClaim FOREIGN = claim(OTHER, true, false);
    private static final HistoryClaim INVITING = claim(OTHER, true, true);

    private static HistoryClaim claim(EnsembleId id, boolean hasZnodes, boolean isRecipientNew) {
        return new HistoryClaim(id, false, LAST, null).with(new Presence(0, 0, isRecipientNew, hasZnodes));
    }

    private static MemoryDisk unused() {
        return new MemoryDisk().epochs(1, 1).ofEnsemble(OWN);
    }

    private static MemoryDisk withDeletedZnode() {
        LogEntry delete = entry(0, 0, z(1, 2), OpCode.DELETE, new DeleteTxn(Entries.path(z(1, 1))));
        return new MemoryDisk().epochs(1, 1).log(List.of(entry(1, 1), delete));
    }

    private static PeerFixture hears(PeerFixture server, long from, HistoryClaim claim) {
        return server.claims(from, PeerState.LOOKING, from, claim.verified(), claim);
    }

    /** The server starts serving when the returned leader sends UPTODATE. */
    private static ScriptedLeader synchronizes(PeerFixture server) {
        return server.turnsTo(3)
                .accepts()
                .leaderInfo(2, OWN)
                .diff(server.status().lastLogged())
                .newLeader(2);
    }

    private static List<Effect.DiscardHistory> discards(PeerFixture server) {
        return server.effects(Effect.DiscardHistory.class);
    }

    private static Presence lastPresence(PeerFixture server) {
        List<Effect.SendNotification> sent = server.effects(Effect.SendNotification.class);
        return sent.get(sent.size() - 1).notification().claim().presence();
    }

    @Test
    void theHistoryIsDiscardedOnceAndTheLogNamesTheServerWithTheData() {
        PeerFixture one = hears(new PeerFixture(1, 3, unused()), 2, INVITING);

        assertThat(discards(hears(one, 3, BARE))).hasSize(1);
        assertThat(one.traced(TraceEvent.Notice.class))
                .anySatisfy(notice -> assertThat(notice.sentence()).contains("empty database", "server 2"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pendingProposalsKeepTheHistoryOnlyIfOneWritesAZnode(boolean writes) {
        PeerFixture one = new PeerFixture(1, 3, unused());
        ScriptedLeader leader = synchronizes(one)
                .upToDate()
                .proposes(Entries.opens(7, 1_000, z(2, 1)))
                .proposes(entry(7, 1, z(2, 2), OpCode.ERROR, new ErrorTxn(ErrorCode.NO_NODE)))
                .proposes(Entries.closes(7, z(2, 3)));
        if (writes) {
            leader.proposes(entry(2, 4));
        }

        assertThat(discards(hears(one, 2, FOREIGN))).hasSize(writes ? 0 : 1);
        assertThat(one.status().isServing()).isEqualTo(writes);
    }

    @Test
    void anEnsembleWhoseZnodesWereAllDeletedIsInUse() {
        PeerFixture one = new PeerFixture(1, 3, withDeletedZnode().ofEnsemble(OWN));

        assertThat(discards(hears(one, 2, INVITING))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStandaloneHistoryWhoseZnodesWereAllDeletedIsDiscardedOnlyForOtherData(boolean isOfZooKeeper) {
        PeerFixture one = new PeerFixture(1, 3, withDeletedZnode().marked(STANDALONE));
        HistoryClaim copy = new HistoryClaim(one.status().integrity().ensemble(), false, z(1, 2), null);
        HistoryClaim blank = new HistoryClaim(OTHER, true, Zxid.ZERO, null);
        assertThat(discards(hears(hears(one, 2, blank), 3, copy))).isEmpty();

        assertThat(discards(isOfZooKeeper ? one.looks(2, 2, LAST, 1) : hears(one, 2, FOREIGN)))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 0"})
    void aBlankStandaloneHistoryLosesItsEpochOnlyIfThereAreOtherVoters(int voters, long epoch) {
        PeerFixture one =
                new PeerFixture(1, voters, new MemoryDisk().epochs(1, 1).marked(STANDALONE));

        assertThat(one.disk().currentEpoch()).isEqualTo(epoch);
    }

    @Test
    void aVoterThatHasReceivedZnodesNoLongerCountsAsUnused() {
        PeerFixture one = hears(new PeerFixture(1, 3, unused()), 3, BARE);

        hears(one, 3, USED);

        assertThat(discards(hears(one, 2, FOREIGN))).isEmpty();
    }

    @Test
    void aDisconnectedVoterNoLongerCountsAsUnused() {
        PeerFixture one = hears(new PeerFixture(1, 3, unused()), 3, BARE);

        one.step(new Event.ElectionLinkDown(new ServerId(3)));

        assertThat(discards(hears(one, 2, FOREIGN))).isEmpty();
    }

    /** The leader may have created znodes since its last notification. */
    @Test
    void aLostLeaderNoLongerCountsAsUnused() {
        PeerFixture one = new PeerFixture(1, 3, unused());
        ScriptedLeader leader = synchronizes(one).upToDate();
        one.claims(3, PeerState.LEADING, 3, LAST, BARE);

        leader.disconnects();

        assertThat(discards(hears(one, 2, FOREIGN))).isEmpty();
    }

    /** A server with znodes must restart to lose them, which closes its connection. */
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void foreignDataThatWasReportedBeforeTheServerLastServedCountsOnlyWhileConnected(
            boolean isInvited, boolean isConnected) {
        HistoryClaim claim = isInvited ? INVITING : FOREIGN;
        PeerFixture one = new PeerFixture(1, 5, unused());
        ScriptedLeader leader = synchronizes(one);
        hears(one, 2, claim);
        if (!isConnected) {
            one.step(new Event.ElectionLinkDown(new ServerId(2)));
        }
        leader.upToDate().disconnects();

        hears(hears(one, 4, claim), 5, FOREIGN);
        assertThat(discards(one)).hasSize(isConnected ? 1 : 0);

        assertThat(discards(hears(one, 2, claim))).hasSize(1);
    }

    /** ZAB-21: incarnation 0 means that the sender has data. */
    @Test
    void everyEmptyServerHasItsOwnIncarnationWhetherItStartedEmptyOrDiscardedItsHistory() {
        List<PeerFixture> servers = new ArrayList<>();
        for (long seed = 1; seed <= 3; seed++) {
            servers.add(new PeerFixture(1, 3, new MemoryDisk(), ObserverConfig.DEFAULT, seed));
            servers.add(hears(new PeerFixture(1, 3, unused(), ObserverConfig.DEFAULT, seed), 2, INVITING));
        }

        assertThat(servers)
                .map(server -> lastPresence(server).incarnation())
                .doesNotContain(0L)
                .doesNotHaveDuplicates();
    }

    @Test
    void aServerThatHasStartedOverConfirmsItsFormerPeerAsNew() {
        PeerFixture one = hears(hears(new PeerFixture(1, 3, unused()), 3, BARE), 2, INVITING);
        HistoryClaim invitation =
                INVITING.with(new Presence(0, lastPresence(one).incarnation(), true, true));
        HistoryClaim empty =
                new HistoryClaim(EnsembleId.NONE, true, Zxid.ZERO, null).with(new Presence(7, 0, true, false));
        hears(hears(hears(one, 3, empty), 2, invitation), 2, invitation).afterMillis(500);
        one.dialed()
                .accepts()
                .leaderInfo(2, Claims.ensembleOf(3, 2).with(OTHER))
                .snap(LAST, MemoryDisk.tree(entries(1, 1, 7)))
                .newLeader(2)
                .upToDate();
        assertThat(one.status().isServing()).isTrue();

        assertThat(lastPresence(hears(one.forget(), 3, empty)).isRecipientNew()).isTrue();
    }

    @Test
    void aVoteFromBeforeTheDiscardIsNotThatOfAWitness() {
        PeerFixture one = new PeerFixture(1, 3, withDeletedZnode().marked(STANDALONE)).looks(2, 2, LAST, 1);
        assertThat(one.status().integrity().awaitedVoters())
                .map(ServerId::value)
                .containsExactly(2L, 3L);

        assertThat(one.looks(2, 2, LAST, 1).status().integrity().awaitedVoters())
                .map(ServerId::value)
                .containsExactly(3L);
    }
}

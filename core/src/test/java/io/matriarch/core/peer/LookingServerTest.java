package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.RepairMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a looking server's handling of events other than votes, and its cleanup after the election. */
class LookingServerTest {
    @Test
    void f2_aPeerThatConnectsAgainIsAwaited() {
        for (boolean isBack : new boolean[] {false, true}) {
            PeerFixture server = new PeerFixture(1, 3).refuses(3);
            if (isBack) {
                server.step(new Event.ElectionLinkUp(new ServerId(3)));
            }
            server.looks(2, 2, Zxid.ZERO, 0);
            assertThat(server.traced(TraceEvent.LeaderDecided.class)).hasSize(isBack ? 0 : 1);
        }
    }

    @Test
    void f5_learnersThatConnectedEarlyAreDisconnectedWhenAnotherServerLeads() {
        PeerFixture server = new PeerFixture(2, 3, new MemoryDisk().epochs(1, 1).log(entries(1, 1, 2))).votesForUs(1);
        ScriptedLearner early = server.learner(1);
        assertThat(early.got()).isEmpty();

        server.hearsOf(3, 2).dialed().accepts().leaderInfo(2);

        assertThat(server.status().role()).isEqualTo(PeerState.FOLLOWING);
        assertThat(early.got()).containsExactly("CLOSED");
        assertThat(server.effects(Effect.StopListening.class)).hasSize(1);
    }

    @Test
    void zab20_onlyARecoveredServerIgnoresALeaderOfEpochZero() {
        for (EnsembleId id : List.of(new EnsembleId(7), EnsembleId.ofRecovery(1, 8))) {
            MemoryDisk disk =
                    new MemoryDisk().epochs(1, 1).log(entries(1, 1, 2)).ofEnsemble(id);
            PeerFixture server = new PeerFixture(1, 3, disk).says(3, PeerState.LEADING, 3, Zxid.ZERO, 0);
            assertThat(server.traced(TraceEvent.VoteReceived.class)).hasSize(id.recoveryEpoch() > 0 ? 0 : 1);
        }
    }

    @Test
    void disk12_noRepairMessageIsSentOverANewConnectionBeforeANotification() {
        ServerId two = new ServerId(2);
        HistoryClaim claim = new HistoryClaim(EnsembleId.NONE, false, Zxid.NONE, null);
        Event read = new Event.RepairRead(two, RepairMessage.Response.unavailable(z(1, 2)));
        PeerFixture server = new PeerFixture(1, 3).claims(2, PeerState.LOOKING, 2, Zxid.NONE, claim);

        server.step(new Event.ElectionLinkUp(two)).step(read);
        assertThat(server.effects(Effect.SendRepair.class)).isEmpty();

        server.claims(2, PeerState.LOOKING, 2, Zxid.NONE, claim).step(read);
        assertThat(server.effects(Effect.SendRepair.class)).hasSize(1);
    }

    @Test
    void f15_earlyVotesAreKeptForHalfASecond() {
        EarlyVotes votes = new EarlyVotes();
        Notification vote = new Notification(PeerState.LOOKING, new ServerId(2), Zxid.ZERO, 1, 0, 2, null);
        votes.add(new Now(0, 0), new ServerId(2), vote);
        votes.add(new Now(1_000_000, 0), new ServerId(3), vote);
        assertThat(votes.recent(new Now(501_000_000, 0)).take()).containsOnlyKeys(new ServerId(3));
    }

    @Test
    void election2_4_onlyAReadableOlderConfigurationIsOutdated() {
        Configuration first = PeerFixture.configuration(3, 4).withVersion(z(1, 0).value());
        MemoryDisk disk = new MemoryDisk().epochs(1, 1).configurations(first, first);
        PeerFixture observer = PeerFixture.reconfigurable(4, 3, disk);
        observer.observes(3, 2);
        for (String text :
                List.of("version=zz", first.text(), first.withVersion(0).text())) {
            assertThat(observer.toldTo(1)).isEmpty();
            Notification n = new Notification(PeerState.LOOKING, new ServerId(1), Zxid.ZERO, 1, 0, 2, text);
            observer.step(new Event.NotificationReceived(new ServerId(1), n));
        }
        assertThat(observer.toldTo(1)).hasSize(1);
    }

    @Test
    void connectionsOfLearnersAndObserversAreClosed() {
        PeerFixture server = new PeerFixture(1, 3);
        assertThat(server.learner(2).got()).containsExactly("CLOSED");
        assertThat(server.observer(4).got()).containsExactly("CLOSED");
    }

    @Test
    void f5_atMostAThousandLearnersWaitForThisServerToLead() {
        PeerFixture server = new PeerFixture(2, 3, new MemoryDisk().epochs(1, 1).log(entries(1, 1, 2))).votesForUs(1);
        for (int i = 0; i < 1_000; i++) {
            server.learner(1);
        }
        assertThat(server.effects(Effect.CloseLink.class)).isEmpty();
        assertThat(server.learner(1).got()).containsExactly("CLOSED");
    }
}

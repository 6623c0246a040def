package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedClient;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.quorum.ForwardedRequest;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.txn.CloseSessionTxn;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.ErrorTxn;
import io.matriarch.wire.txn.TxnBody;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Session ownership, renewal and closing when a write reaches the leader (ZAB-12). */
class LeaderSessionsTest {
    private static final long SESSION = 0x100000000000001L;
    private static final Request WRITE = ScriptedClient.create("/a", 0);

    private final PeerFixture leader = new PeerFixture(3, 3);
    private final List<ScriptedLearner> followers = leader.leadsWith(1, 2);
    private final ScriptedLearner owner = followers
            .get(0)
            .forwards(SESSION, 0, new Request.CreateSession(200))
            .ack(z(1, 1));
    private final ScriptedLearner other = followers.get(1).ack(z(1, 1));

    private static void sends(ScriptedLearner learner, long session, Request request, String scheme) {
        Bytes data = new ForwardedRequest(session, 1, request.opcode(), request.encode()).encode();
        learner.sends(new QuorumPacket(PacketType.REQUEST, -1, data, List.of(new Id(scheme, ""))));
    }

    private TxnBody last() {
        return leader.logged().get(leader.logged().size() - 1).body();
    }

    @Test
    void onlyAnOperatorsCloseIsAcceptedFromAServerThatDoesNotOwnTheSession() {
        sends(other, SESSION, WRITE, "operator");
        assertThat(last()).isEqualTo(new ErrorTxn(ErrorCode.SESSION_MOVED));
        sends(other, SESSION, new Request.CloseSession(), "ip");
        assertThat(last()).isEqualTo(new ErrorTxn(ErrorCode.SESSION_MOVED));
        sends(other, SESSION + 1, new Request.CloseSession(), "operator");
        assertThat(last()).isEqualTo(new ErrorTxn(ErrorCode.SESSION_EXPIRED));
        sends(other, SESSION, new Request.CloseSession(), "operator");
        assertThat(last()).isInstanceOf(CloseSessionTxn.class);
    }

    @Test
    void aSessionCannotWriteOnceItsCloseIsProposed() {
        owner.forwards(SESSION, 1, new Request.CloseSession()).forwards(SESSION, 2, WRITE);
        assertThat(last()).isEqualTo(new ErrorTxn(ErrorCode.SESSION_EXPIRED));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAWriteThroughTheOwnerRenewsTheSession(boolean isOwner) {
        leader.afterMillis(150);
        (isOwner ? owner : other).forwards(SESSION, 1, WRITE);
        leader.afterMillis(180);
        assertThat(last()).isInstanceOf(isOwner ? CreateTxn.class : CloseSessionTxn.class);
    }

    @Test
    void readsOnTheLeaderRenewTheSession() {
        PeerFixture server = PeerFixture.standalone(new MemoryDisk());
        ScriptedClient client = server.client().connects(200);
        for (int xid = 1; xid <= 6; xid++) {
            server.afterMillis(100);
            client.asks(xid, new Request.Exists("/", false));
        }
        assertThat(client.answers()).endsWith("6 0");
    }

    @Test
    void aDisconnectDiscardsOnlyThatLearnersSyncsAndRevalidations() {
        owner.forwards(SESSION, 1, WRITE);
        followers.forEach(
                each -> each.forwards(SESSION, 2, new Request.Sync("/")).revalidates(SESSION, 200));
        assertThat(leader.status().pendingSyncs()).isEqualTo(2);
        other.disconnects();
        assertThat(leader.forget().status().pendingSyncs()).isEqualTo(1);
        leader.afterMillis(PeerFixture.TICK);
        assertThat(owner.echoesLast().ack(z(1, 2)).got()).contains("SYNC", "REVALIDATE true");
        assertThat(other.got()).isEmpty();
    }

    @Test
    void aRefusedCloseLeavesTheSessionOpen() {
        other.forwards(SESSION, 1, new Request.CloseSession());
        owner.forwards(SESSION, 2, WRITE);
        assertThat(last()).isInstanceOf(CreateTxn.class);
    }

    @Test
    void aSessionDoesNotExpireWhileItsCloseIsInFlight() {
        owner.forwards(SESSION, 1, new Request.CloseSession());
        assertThat(leader.forget().afterMillis(350).logged()).isEmpty();
    }

    @Test
    void theTimeSinceAMultiCountsFromTheLastMultiOrFromEstablishment() {
        owner.forwards(SESSION, 1, new Request.Multi(List.of(WRITE)));
        leader.afterMillis(30);
        owner.forwards(SESSION, 2, WRITE);
        assertThat(leader.peer().blockedSession(SESSION).millisSinceMulti()).isEqualTo(30);
        leader.crashAndRestart().leadsWith(1);
        assertThat(leader.afterMillis(10).peer().blockedSession(SESSION).millisSinceMulti())
                .isEqualTo(10);
    }

    @Test
    void aGlobalSessionMayOwnEphemeralZnodes() {
        owner.forwards(SESSION, 1, ScriptedClient.create("/lock", 1));
        assertThat(last()).isInstanceOf(CreateTxn.class);
    }
}

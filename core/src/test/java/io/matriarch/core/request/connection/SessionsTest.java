package io.matriarch.core.request.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.request.ClientQueueLimits;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.request.WriteRequest;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.SessionPassword;
import io.matriarch.wire.quorum.SessionTouch;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnHeader;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Handshakes, moves, ends of sessions, and what a lost leader does to links; CLIENT-3, CLIENT-10, N*. */
class SessionsTest {
    private final Server server = Server.serving();

    private static Bytes connectFrame(long lastZxid, int timeout, long session, Bytes passwd, boolean hasReadOnly) {
        return new ConnectRequest(0, lastZxid, timeout, session, passwd, hasReadOnly, false).encode();
    }

    // --- handshake -----------------------------------------------------------------------------------------------

    @Test
    void n1TimeoutsAreClamped() {
        for (int[] requestedAndGrantedTimeout :
                new int[][] {{1, 4000}, {0, 4000}, {-5, 4000}, {3_600_000, 40_000}, {5000, 5000}}) {
            TestClient client = server.client();
            client.connect(requestedAndGrantedTimeout[0]);
            server.settle();
            ConnectResponse response = client.connected();
            assertThat(response.timeoutMillis()).isEqualTo(requestedAndGrantedTimeout[1]);
            assertThat(response.sessionId() >>> 56).isEqualTo(1);
            assertThat(response.passwd()).isEqualTo(SessionPassword.of(response.sessionId()));
            assertThat(server.tree.sessions().get(response.sessionId())).isEqualTo(requestedAndGrantedTimeout[1]);
        }
    }

    @Test
    void n12TheReadOnlyByteIsMirrored() {
        for (boolean hasReadOnly : new boolean[] {true, false}) {
            TestClient client = server.client();
            client.frame(connectFrame(0, 5000, 0, null, hasReadOnly));
            server.settle();
            assertThat(client.connected().encode().length()).isEqualTo(hasReadOnly ? 37 : 36);
        }
    }

    @Test
    void n10AClientThatIsAheadIsClosedWithoutAReply() {
        server.connected();
        long ahead = server.tree.lastApplied().value() + 1;
        TestClient client = server.client();
        client.frame(connectFrame(ahead, 5000, 0, null, true));
        assertThat(client.received()).containsExactly("closed");
        client = server.client();
        client.frame(connectFrame(ahead - 1, 5000, 0, null, true));
        server.settle();
        client.connected();
    }

    @Test
    void aBrokenConnectRequestCloses() {
        TestClient client = server.client();
        client.frame(Bytes.EMPTY);
        assertThat(client.received()).containsExactly("closed");
    }

    @Test
    void requestsPipelinedAfterTheHandshakeRunInOrder() {
        TestClient client = server.client();
        client.connect(5000);
        client.auth("digest", "a:b");
        client.create("/a");
        assertThat(server.outcomesToCome()).isEqualTo(1);
        server.settle();
        client.connected();
        assertThat(client.received()).containsExactly("#-4 0", "#1 0 /a");
    }

    // --- resuming ------------------------------------------------------------------------------------------------

    @Test
    void n2ASessionIsResumedWithItsEphemerals() {
        TestClient client = server.connected();
        client.err(TestClient.create(OpCode.CREATE, "/e", 1));
        server.clientService.linkDown(server.now(), client.link, "reset");
        TestClient again = server.client();
        again.resume(client.sessionId);
        server.settle();
        assertThat(again.connected().sessionId()).isEqualTo(client.sessionId);
        assertThat(again.stat("/e").ephemeralOwner()).isEqualTo(client.sessionId);
    }

    @Test
    void n3AWrongPasswordIsRejectedAndKeepsTheLiveConnection() {
        TestClient client = server.connected();
        TestClient thief = server.client();
        thief.frame(connectFrame(0, 5000, client.sessionId, Bytes.wrap(new byte[16]), false));
        assertThat(thief.connected()).isEqualTo(ConnectResponse.expired(false));
        assertThat(thief.received()).containsExactly("closed");
        assertThat(client.err(new Request.Exists("/", false))).isZero();
    }

    @Test
    void n3AnEndedSessionCannotBeResumed() {
        TestClient client = server.connected();
        server.expire(client.sessionId);
        assertThat(client.received()).containsExactly("closed");
        TestClient again = server.client();
        again.resume(client.sessionId);
        server.settle();
        assertThat(again.connected()).isEqualTo(ConnectResponse.expired(true));
        assertThat(again.received()).containsExactly("closed");
    }

    @Test
    void resumingOnTheSameServerClosesTheOldLinkAtOnce() {
        TestClient client = server.connected();
        TestClient again = server.client();
        again.resume(client.sessionId);
        assertThat(client.received()).containsExactly("closed");
        server.settle();
        assertThat(again.connected().sessionId()).isEqualTo(client.sessionId);
    }

    @Test
    void twoResumesAtOnceTheLaterWins() {
        TestClient client = server.connected();
        TestClient second = server.client();
        second.resume(client.sessionId);
        TestClient third = server.client();
        third.resume(client.sessionId);
        server.settle();
        assertThat(third.connected().sessionId()).isEqualTo(client.sessionId);
        assertThat(second.received()).contains("closed");
        third.create("/a");
        server.settle();
        assertThat(third.received()).containsExactly("#1 0 /a");
    }

    @Test
    void writesOfTwoConnectionsWithTheSameXidAreNotConfused() {
        TestClient client = server.connected();
        client.create("/old");
        TestClient again = server.client();
        again.resume(client.sessionId);
        server.settleOne();
        server.settleOne();
        again.connected();
        again.create("/new");
        server.settle();
        assertThat(again.received()).containsExactly("#1 0 /new");
        client = server.connected();
        client.create("/first");
        again = server.client();
        again.resume(client.sessionId);
        server.clientService.revalidated(server.now(), client.sessionId, true);
        again.connected();
        again.create("/second");
        server.settleOne();
        assertThat(again.received()).isEmpty();
        server.settle();
        assertThat(again.received()).containsExactly("#1 0 /second");
    }

    /** kazoo's clients count their requests from one on each connection. */
    @Test
    void aWriteThatWasLostWithTheLeaderTakesNoOutcomeFromTheNextLinkWithTheSameXid() {
        TestClient client = server.connected();
        client.create("/lost");
        server.loseOutcomes();
        server.clientService.suspend(server.now(), "the leader is lost");
        server.clientService.linkDown(server.now(), client.link, "reset");
        TestClient again = server.client();
        again.resume(client.sessionId);
        server.mayYetPropose = false;
        server.clientService.serve(server.now(), server);
        server.settle();
        again.connected();
        again.create("/kept");
        server.settle();
        assertThat(again.received()).containsExactly("#1 0 /kept");
    }

    /** Proposed by the leader before, committed by the next: its outcome comes while this server does not serve. */
    @Test
    void theOutcomeThatComesWithTheNextLeadersHistoryIsTheEarlierLinks() {
        TestClient client = server.connected();
        client.create("/first");
        TestClient again = server.client();
        again.resume(client.sessionId);
        server.clientService.revalidated(server.now(), client.sessionId, true);
        again.connected();
        again.create("/second");
        server.clientService.suspend(server.now(), "the leader is lost");
        server.settle();
        assertThat(again.received()).containsExactly("#1 0 /second");
    }

    @Test
    void aWriteThatTheSameLeaderDidNotGetTakesNoOutcomeOfALaterOne() {
        TestClient client = server.connected();
        client.create("/lost");
        client.create("/late");
        TestClient again = server.client();
        again.resume(client.sessionId);
        server.loseOutcome();
        server.settle();
        again.connected();
        again.create("/first");
        again.create("/second");
        server.settle();
        assertThat(again.received()).containsExactly("#1 0 /first", "#2 0 /second");
    }

    @Test
    void revalidationAfterWritesLeavesNoWriteInDoubt() {
        server.revalidatesBehindWrites = true;
        TestClient client = server.connected();
        client.create("/lost");
        server.loseOutcomes();
        TestClient again = server.client();
        again.resume(client.sessionId);
        server.settle();
        again.connected();
        again.create("/kept");
        server.settle();
        assertThat(again.received()).containsExactly("#1 0 /kept");
    }

    @Test
    void n5N6M14AWriteOfASessionThatMovedClosesWithoutReply() {
        for (Request write : List.of(
                TestClient.create(OpCode.CREATE, "/x", 0),
                new Request.Multi(List.of(TestClient.create(OpCode.CREATE, "/x", 0))))) {
            TestClient client = server.connected();
            server.moved.add(client.sessionId);
            assertThat(client.err(new Request.Exists("/", false))).isZero();
            client.send(write);
            server.settle();
            assertThat(client.received()).containsExactly("closed");
            assertThat(server.tree.find("/x")).isNull();
        }
        assertThat(server.clientService.metrics().stats().outstanding()).isZero();
    }

    // --- ends ----------------------------------------------------------------------------------------------------

    @Test
    void n4ExpiryDeletesEphemeralsAndNotifiesWatchersOfNodeAndParent() {
        TestClient owner = server.connected();
        owner.err(TestClient.create(OpCode.CREATE, "/e", 1));
        TestClient watcher = server.connected();
        watcher.send(new Request.Exists("/e", true));
        watcher.send(new Request.GetChildren("/", true, false));
        watcher.received();
        owner.create("/unanswered");
        server.expire(owner.sessionId);
        assertThat(watcher.received()).containsExactly("Deleted /e", "ChildrenChanged /");
        assertThat(owner.received()).endsWith("closed");
        assertThat(server.clientService.touches())
                .extracting(SessionTouch::sessionId)
                .doesNotContain(owner.sessionId);
    }

    @Test
    void expiryWhileARefusalWaitsClosesTheLinkOnly() {
        TestClient client = server.connected();
        client.create("/a");
        client.send(888, Bytes.EMPTY);
        server.expire(client.sessionId);
        assertThat(client.received()).containsExactly("closed");
        server.settle();
        assertThat(client.received()).isEmpty();
        assertThat(server.clientService.metrics().stats().outstanding()).isZero();
    }

    @Test
    void touchesListTheSessionsActiveSinceTheLastCall() {
        TestClient one = server.connected();
        TestClient two = server.connected();
        assertThat(server.clientService.touches()).hasSize(2);
        assertThat(server.clientService.touches()).isEmpty();
        two.send(-2, OpCode.PING, Bytes.EMPTY);
        assertThat(server.clientService.touches()).containsExactly(new SessionTouch(two.sessionId, 10_000));
        assertThat(one.received()).isEmpty();
    }

    @Test
    void touchesIncludeSessionsThatWaitForASync() {
        TestClient client = server.connected();
        client.send(new Request.Sync("/"));
        client.create("/held");
        server.clientService.touches();
        client.send(-2, OpCode.PING, Bytes.EMPTY);
        assertThat(server.clientService.touches()).containsExactly(new SessionTouch(client.sessionId, 10_000));
    }

    @Test
    void aSilentLinkIsClosedAfterItsTimeout() {
        TestClient client = server.connected();
        server.pass(9_000);
        client.send(-2, OpCode.PING, Bytes.EMPTY);
        server.pass(9_000);
        assertThat(client.received()).containsExactly("#-2 0");
        server.pass(1_001);
        assertThat(client.received()).containsExactly("closed");
    }

    @Test
    void aLinkWithoutConnectRequestIsClosedAfterTenSeconds() {
        TestClient client = server.client();
        server.pass(10_000);
        assertThat(client.received()).isEmpty();
        server.pass(1_000);
        assertThat(client.received()).containsExactly("closed");
        assertThat(server.clientService.deadlineNanos()).isEqualTo(Long.MAX_VALUE);
    }

    // --- no leader -----------------------------------------------------------------------------------------------

    @Test
    void beforeServingHandshakesAreHeldForOneTick() {
        Server waiting = new Server();
        TestClient patient = waiting.client();
        patient.connect(5000);
        waiting.pass(1500);
        TestClient late = waiting.client();
        late.connect(5000);
        waiting.pass(600);
        assertThat(patient.received()).containsExactly("closed");
        assertThat(late.received()).isEmpty();
        waiting.clientService.serve(waiting.now(), waiting);
        waiting.settle();
        assertThat(late.connected().sessionId()).isNotZero();
    }

    @Test
    void aLostLeaderClosesOnlyLinksInAHandshakeAndIfItComesBackThoseWithAWriteInDoubt() {
        TestClient idle = server.connected();
        TestClient writing = server.connected();
        TestClient syncing = server.connected();
        TestClient creating = server.client();
        TestClient resuming = server.client();
        TestClient fresh = server.client();
        long free = server.connected().sessionId;
        writing.create("/w");
        syncing.send(new Request.Sync("/"));
        creating.connect(5000);
        resuming.resume(free);
        server.clientService.suspend(server.now(), "the leader is lost");
        server.loseOutcomes();
        for (TestClient client : List.of(creating, resuming)) {
            assertThat(client.received()).containsExactly("closed");
        }
        assertThat(writing.received()).isEmpty();
        assertThat(idle.received()).isEmpty();
        assertThat(fresh.received()).isEmpty();
        idle.send(new Request.Exists("/", false));
        idle.create("/i");
        fresh.connect(5000);
        assertThat(idle.received()).isEmpty();
        server.clientService.serve(server.now(), server);
        server.settle();
        assertThat(idle.received()).containsExactly("#1 0", "#2 0 /i");
        assertThat(writing.received()).containsExactly("closed");
        assertThat(syncing.received()).containsExactly("#1 0");
        fresh.connected();
        assertThat(server.clientService.metrics().stats().outstanding()).isZero();
    }

    @Test
    void eventsOfMissedTransactionsReachAHeldLinkBeforeItsReads() {
        TestClient client = server.connected();
        client.err(new Request.Exists("/a", true));
        server.clientService.suspend(server.now(), "lost");
        client.send(new Request.Exists("/a", false));
        TxnHeader header = new TxnHeader(77, 1, new Zxid(0x200000001L), 1, OpCode.CREATE);
        server.apply(new Txn(header, new CreateTxn("/a", null, Acl.OPEN, false, 1), null));
        assertThat(client.received()).containsExactly("Created /a");
        server.clientService.serve(server.now(), server);
        assertThat(client.received()).containsExactly("#2 0");
    }

    @Test
    void aHeldLinkWhoseSessionEndedOrWroteElsewhereIsClosed() {
        TestClient ended = server.connected();
        TestClient wrote = server.connected();
        TestClient unknown = server.connected();
        server.clientService.suspend(server.now(), "lost");
        server.expire(ended.sessionId);
        assertThat(ended.received()).containsExactly("closed");
        wrote.create("/late");
        Bytes body = TestClient.create(OpCode.CREATE, "/elsewhere", 0).encode();
        server.commit(new WriteRequest(wrote.sessionId, 9, OpCode.CREATE, body, List.of()));
        assertThat(wrote.received()).containsExactly("closed");
        assertThat(unknown.received()).isEmpty();
        server.clientService.serve(server.now(), server);
        server.settle();
        assertThat(server.tree.find("/late")).isNull();
        assertThat(server.tree.find("/elsewhere")).isNotNull();
    }

    @Test
    void aHeldLinkWhoseSessionTheTreeDoesNotKnowIsClosedWhenServingResumes() {
        TestClient client = server.connected();
        server.clientService.suspend(server.now(), "lost");
        DataTree other = new DataTree();
        Server lagging = new Server();
        TestClient link = lagging.client();
        lagging.clientService.serve(lagging.now(), lagging);
        link.resume(client.sessionId);
        lagging.clientService.revalidated(lagging.now(), client.sessionId, true);
        link.connected();
        assertThat(link.received()).isEmpty();
        lagging.clientService.suspend(lagging.now(), "lost");
        lagging.clientService.serve(lagging.now(), lagging);
        assertThat(link.received()).containsExactly("closed");
        assertThat(other.hasSession(client.sessionId)).isFalse();
    }

    @Test
    void theQueueOfAHeldLinkIsBounded() {
        Server small =
                new Server(Server.CONFIG.withBounds(new ClientQueueLimits(4, 1 << 20, 100, 1 << 20, 1 << 20, 1 << 20)));
        small.clientService.serve(small.now(), small);
        TestClient client = small.connected();
        small.clientService.suspend(small.now(), "lost");
        for (int i = 0; i < 4; i++) {
            client.send(new Request.Exists("/", false));
        }
        assertThat(client.received()).containsExactly("paused");
        small.clientService.serve(small.now(), small);
        assertThat(client.received()).containsExactly("#1 0", "#2 0", "#3 0", "#4 0", "resumed");
    }

    @Test
    void aReplacedTreeClosesLinksWithSessionsAndKeepsWaitingHandshakes() {
        TestClient client = server.connected();
        client.send(new Request.Exists("/a", true));
        server.clientService.suspend(server.now(), "lost");
        TestClient waiting = server.client();
        waiting.connect(5000);
        server.database.replace(server.now(), new DataTree());
        assertThat(client.received()).endsWith("closed");
        assertThat(server.clientService.metrics().watchCount()).isZero();
        assertThat(waiting.received()).isEmpty();
    }
}

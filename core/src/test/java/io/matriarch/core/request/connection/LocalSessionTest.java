package io.matriarch.core.request.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.request.write.TxnPreparation;
import io.matriarch.core.request.write.WriteFixtures;
import io.matriarch.core.session.SessionRules;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.SessionPassword;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sessions that only their server knows, and how they become known to all; CLIENT-10.5, ZAB-12. */
class LocalSessionTest {
    private static final SessionRules LOCAL = new SessionRules(true, false, false);
    private static final SessionRules UPGRADING = new SessionRules(true, true, false);

    private final Server server = serving(UPGRADING);

    private static Server serving(SessionRules rules) {
        Server server = new Server(Server.CONFIG.withSessions(rules, 1_000));
        server.preparation = new TxnPreparation(
                server.tree, true, id -> true, WriteFixtures.noReconfig(), WriteFixtures.NO_LIMIT, ZnodeConfig.DEFAULT);
        server.clientService.serve(server.now(), server);
        return server;
    }

    private static Request ephemeral(String path) {
        return TestClient.create(OpCode.CREATE, path, 1);
    }

    // --- granted and ended by the server itself ------------------------------------------------------------------

    @Test
    void aNewSessionIsGrantedAtOnceAndNeverProposed() {
        TestClient client = server.client();
        client.connect(5_000);
        ConnectResponse granted = client.connected();
        assertThat(granted.timeoutMillis()).isEqualTo(5_000);
        assertThat(granted.passwd()).isEqualTo(SessionPassword.of(granted.sessionId()));
        assertThat(granted.readOnly()).isFalse();
        assertThat(server.outcomesToCome()).isZero();
        assertThat(server.tree.sessions()).isEmpty();
        assertThat(server.clientService.isLocal(granted.sessionId())).isTrue();
        assertThat(server.clientService.touches())
                .as("the leader hears nothing of it")
                .isEmpty();
    }

    @Test
    void aLocalSessionReadsAndWrites() {
        TestClient client = server.connected();
        assertThat(client.err(TestClient.create(OpCode.CREATE, "/a", 0))).isZero();
        assertThat(client.err(TestClient.set("/a", 0))).isZero();
        assertThat(client.err(new Request.GetData("/a", true))).isZero();
        assertThat(server.clientService.isLocal(client.sessionId)).isTrue();
        assertThat(server.tree.sessions()).isEmpty();
    }

    @Test
    void closeSessionIsAnsweredInOrderAndNotProposed() {
        TestClient client = server.connected();
        client.create("/a");
        client.send(OpCode.CLOSE_SESSION, Bytes.EMPTY);
        client.create("/never");
        assertThat(client.received()).isEmpty();
        assertThat(server.outcomesToCome()).isEqualTo(1);
        server.settle();
        assertThat(client.received()).containsExactly("#1 0 /a", "#2 0", "closed");
        assertThat(server.clientService.metrics().localSessionCount()).isZero();
        assertThat(server.tree.find("/never")).isNull();
    }

    @Test
    void aLocalSessionExpiresByTheClockOfItsServer() {
        TestClient client = server.connected();
        client.send(new Request.Exists("/", true));
        client.received();
        server.clientService.linkDown(server.now(), client.link, "reset");
        server.pass(9_999);
        assertThat(server.clientService.isLocal(client.sessionId)).isTrue();
        server.pass(2_001);
        assertThat(server.clientService.isLocal(client.sessionId)).isFalse();
        TestClient again = server.client();
        again.resume(client.sessionId);
        server.settle();
        assertThat(again.connected()).isEqualTo(ConnectResponse.expired(true));
    }

    @Test
    void everyRequestExtendsTheSession() {
        TestClient client = server.connected();
        for (int i = 0; i < 5; i++) {
            server.pass(9_000);
            client.send(-2, OpCode.PING, Bytes.EMPTY);
        }
        assertThat(server.clientService.isLocal(client.sessionId)).isTrue();
        assertThat(client.received()).hasSize(5).allMatch("#-2 0"::equals);
    }

    @Test
    void aPingHeldAfterASyncExtendsTheSession() {
        TestClient client = server.connected();
        client.send(new Request.Sync("/"));
        client.create("/held");
        server.pass(9_000);
        client.send(-2, OpCode.PING, Bytes.EMPTY);
        server.pass(9_000);
        assertThat(client.received()).as("the deadline of the sync").containsExactly("closed");
        assertThat(server.clientService.isLocal(client.sessionId)).isTrue();
    }

    @Test
    void theNumberOfLocalSessionsIsLimited() {
        Server small = new Server(Server.CONFIG.withSessions(LOCAL, 1));
        small.clientService.serve(small.now(), small);
        small.connected();
        TestClient second = small.client();
        second.connect(5_000);
        assertThat(second.received()).containsExactly("closed");
    }

    // --- resumed -------------------------------------------------------------------------------------------------

    @Test
    void aLocalSessionResumesWithoutTheLeader() {
        TestClient client = server.connected();
        TestClient again = server.client();
        again.resume(client.sessionId);
        assertThat(server.outcomesToCome()).isZero();
        assertThat(again.connected().sessionId()).isEqualTo(client.sessionId);
        assertThat(client.received()).containsExactly("closed");
        again.create("/b");
        server.settle();
        assertThat(again.received()).containsExactly("#1 0 /b");
    }

    @Test
    void aWrongPasswordIsRejectedWithoutSideEffects() {
        TestClient client = server.connected();
        TestClient thief = server.client();
        thief.frame(new ConnectRequest(0, 0, 5000, client.sessionId, Bytes.wrap(new byte[16]), true, false).encode());
        assertThat(thief.connected()).isEqualTo(ConnectResponse.expired(true));
        assertThat(client.err(new Request.Exists("/", false))).isZero();
    }

    @Test
    void aLocalSessionSurvivesLeaderLossWithOrWithoutAConnection() {
        TestClient idle = server.connected();
        TestClient writing = server.connected();
        writing.create("/w");
        server.clientService.suspend(server.now(), "lost");
        server.loseOutcomes();
        server.pass(2_000);
        server.clientService.serve(server.now(), server);
        assertThat(writing.received()).containsExactly("closed");
        assertThat(idle.err(new Request.Exists("/", false))).isZero();
        TestClient again = server.client();
        again.resume(writing.sessionId);
        server.settle();
        assertThat(again.connected().sessionId()).isEqualTo(writing.sessionId);
    }

    /** kazoo's clients count their requests from one on each connection; the leader is asked, though it knows no such session. */
    @Test
    void aNewConnectionGetsNoOutcomeOfThePreviousOne() {
        for (boolean isLost : new boolean[] {false, true}) {
            server.revalidatesBehindWrites = true;
            TestClient client = server.connected();
            client.create("/first" + isLost);
            if (isLost) {
                server.loseOutcomes();
            }
            TestClient again = server.client();
            again.resume(client.sessionId);
            again.create("/second" + isLost);
            server.settle();
            again.connected();
            assertThat(again.received()).containsExactly("#1 0 /second" + isLost);
        }
    }

    /** A resent write would find no session, because its client has closed it. */
    @Test
    void aWriteBeforeCloseSessionIsNotResent() {
        TestClient client = server.connected();
        client.create("/a");
        client.send(OpCode.CLOSE_SESSION, Bytes.EMPTY);
        server.clientService.handOver(server.now(), "the leader hands over");
        server.loseOutcomes();
        assertThat(client.received()).containsExactly("closed");
        server.clientService.serve(server.now(), server);
        assertThat(server.outcomesToCome()).isZero();
    }

    // --- made global ---------------------------------------------------------------------------------------------

    @Test
    void n11AnEphemeralZnodeUpgradesTheSessionAfterEarlierRequests() {
        TestClient client = server.connected();
        client.create("/first");
        client.send(ephemeral("/e"));
        client.create("/behind");
        client.send(new Request.Exists("/e", false));
        assertThat(server.outcomesToCome())
                .as("with the creation of the session")
                .isEqualTo(4);
        assertThat(server.clientService.isLocal(client.sessionId)).isFalse();
        server.settle();
        assertThat(client.received()).containsExactly("#1 0 /first", "#2 0 /e", "#3 0 /behind", "#4 0");
        assertThat(server.tree.sessions()).containsEntry(client.sessionId, 10_000);
        assertThat(client.stat("/e").ephemeralOwner()).isEqualTo(client.sessionId);
        assertThat(server.clientService.touches()).extracting("sessionId").containsExactly(client.sessionId);
    }

    @Test
    void create2AndMultiUpgradeTheSessionOnce() {
        for (Request request :
                List.of(TestClient.create(OpCode.CREATE2, "/s-", 3), new Request.Multi(List.of(ephemeral("/m"))))) {
            TestClient client = server.connected();
            assertThat(client.err(request)).isZero();
            assertThat(server.tree.hasSession(client.sessionId)).isTrue();
            client.send(TestClient.create(OpCode.CREATE, "/again-", 3));
            assertThat(server.outcomesToCome()).isEqualTo(1);
            server.settle();
        }
        TestClient client = server.connected();
        client.send(new Request.Multi(List.of(TestClient.create(OpCode.CREATE, "/plain", 0))));
        client.send(TestClient.create(OpCode.CREATE_CONTAINER, "/c", 4));
        server.settle();
        assertThat(server.clientService.isLocal(client.sessionId)).isTrue();
    }

    @Test
    void anUpgradedSessionIsClosedByATransaction() {
        TestClient client = server.connected();
        client.send(ephemeral("/e"));
        client.send(OpCode.CLOSE_SESSION, Bytes.EMPTY);
        assertThat(server.outcomesToCome()).isEqualTo(3);
        server.settle();
        assertThat(client.received()).containsExactly("#1 0 /e", "#2 0", "closed");
        assertThat(server.tree.find("/e")).isNull();
        assertThat(server.tree.sessions()).isEmpty();
    }

    @Test
    void theNextLeaderDecidesAnInterruptedUpgrade() {
        for (int outcomes = 0; outcomes <= 1; outcomes++) {
            TestClient client = server.connected();
            client.send(ephemeral("/e" + outcomes));
            for (int i = 0; i < outcomes; i++) {
                server.settleOne();
            }
            server.clientService.suspend(server.now(), "lost");
            server.loseOutcomes();
            assertThat(client.received()).containsExactly("closed");
            server.clientService.serve(server.now(), server);
            TestClient again = server.client();
            again.resume(client.sessionId);
            server.settle();
            assertThat(again.connected().sessionId()).isEqualTo(outcomes == 0 ? 0 : client.sessionId);
        }
    }

    @Test
    void withoutUpgradingTheEphemeralZnodeIsRefusedAndNothingElse() {
        Server strict = serving(LOCAL);
        TestClient client = strict.connected();
        assertThat(client.err(ephemeral("/e"))).isEqualTo(ErrorCode.EPHEMERAL_ON_LOCAL_SESSION);
        assertThat(client.err(TestClient.create(OpCode.CREATE, "/a", 0))).isZero();
        client.received();
        client.send(new Request.Multi(List.of(TestClient.create(OpCode.CREATE, "/b", 0), ephemeral("/e"))));
        client.send(new Request.Multi(List.of(TestClient.create(OpCode.CREATE, "/a", 0), ephemeral("/e"))));
        strict.settle();
        assertThat(client.received()).containsExactly("#3 0 [-1:0, -1:-120]", "#4 0 [-1:-110, -1:-2]");
        assertThat(strict.tree.sessions()).isEmpty();
        assertThat(strict.tree.find("/b")).isNull();
    }

    @Test
    void aRefusedUpgradeClosesTheConnection() {
        TestClient client = server.connected();
        server.moved.add(client.sessionId); // every transaction of it is refused
        client.send(ephemeral("/e"));
        server.settleOne(); // the upgrade, and not yet the write

        assertThat(client.received()).containsExactly("closed");
        server.settle();
        assertThat(client.received()).isEmpty();
    }

    @Test
    void aNewLocalSessionIsTraced() {
        TestClient client = server.client();
        client.connect(5_000);
        long sessionId = client.connected().sessionId();
        assertThat(server.effects).contains(new Effect.Trace(new TraceEvent.SessionOpened(sessionId, 5_000)));
    }
}

package io.matriarch.core.request.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.request.ClientQueueLimits;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.request.ThrottleFigures;
import io.matriarch.core.request.ThrottleRules;
import io.matriarch.core.request.write.TxnPreparation;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Request throttling under overload (CLIENT-17). */
class RequestThrottleTest {
    private static final int TIMEOUT_MILLIS = 10_000;

    private static Server server(ThrottleRules rules) {
        Server server = new Server(Server.CONFIG.withBounds(ClientQueueLimits.DEFAULT.withThrottle(1000, rules)));
        server.clientService.serve(server.now(), server);
        return server;
    }

    private static ThrottleRules writes(int inFlight, int waitMillis, boolean closesStale) {
        return new ThrottleRules(inFlight, waitMillis, closesStale, -1, 0);
    }

    private static ThrottleFigures metrics(Server server) {
        return server.clientService.metrics().stats().throttled();
    }

    @Test
    void writesBeyondTheLimit_takeTurns() {
        Server server = server(writes(2, 0, false));
        TestClient greedy = server.connected();
        TestClient modest = server.connected();
        for (int i = 0; i < 6; i++) {
            greedy.create("/g" + i);
        }
        modest.create("/m");
        assertThat(server.outcomesToCome()).isEqualTo(2);
        server.settleOne();
        server.settleOne();
        assertThat(server.outcomesToCome()).isEqualTo(2);
        server.settleOne();
        server.settleOne();
        server.settleOne();
        assertThat(modest.received()).as("before the last of the other").containsExactly("#1 0 /m");
        server.settle();
        assertThat(greedy.received())
                .containsExactly("#1 0 /g0", "#2 0 /g1", "#3 0 /g2", "#4 0 /g3", "#5 0 /g4", "#6 0 /g5");
        assertThat(metrics(server).waits()).isPositive();
    }

    @Test
    void readsAndPings_doNotWait() {
        Server server = server(writes(1, 0, false));
        TestClient writer = server.connected();
        TestClient other = server.connected();
        writer.create("/a");
        int read = other.send(new Request.Exists("/", false));
        other.create("/b");
        other.send(Reply.XID_PING, OpCode.PING, Bytes.EMPTY);
        assertThat(other.received()).containsExactly("#" + read + " 0", "#-2 0");
        server.settle();
        assertThat(other.received()).containsExactly("#2 0 /b");
    }

    @Test
    void aClosedConnection_makesRoom() {
        Server server = server(writes(1, 0, false));
        TestClient first = server.connected();
        TestClient second = server.connected();
        TestClient third = server.connected();
        first.create("/a");
        second.create("/b");
        third.create("/c");
        server.clientService.linkDown(server.now(), second.link, "reset");
        assertThat(metrics(server).stale()).isEqualTo(1);
        server.clientService.linkDown(server.now(), first.link, "reset");
        server.settle();
        assertThat(third.received()).containsExactly("#1 0 /c");
    }

    /** Simulator seed 98002088. */
    @Test
    void aWriteThatWaitsForItsTurn_doesNotOvertakeTheResentWritesOfItsConnection() {
        Server server = server(writes(2, 0, false));
        server.mayYetPropose = false;
        TestClient syncing = server.connected();
        TestClient writer = server.connected();
        syncing.send(1, OpCode.SYNC, new Request.Sync("/").encode());
        writer.create("/a");
        writer.create("/b");
        server.clientService.suspend(server.now(), "test");
        server.loseOutcomes();
        server.preparation = new TxnPreparation(server.tree, true);
        server.syncsWithinCall = true;
        server.clientService.serve(server.now(), server);
        server.settle();
        assertThat(writer.received()).containsExactly("#1 0 /a", "#2 0 /b");
    }

    @Test
    void aLostLeader_losesNoTurn() {
        Server server = server(writes(1, 0, false));
        server.mayYetPropose = false;
        TestClient first = server.connected();
        TestClient second = server.connected();
        first.create("/a");
        second.create("/b");
        server.clientService.suspend(server.now(), "test");
        server.loseOutcomes();
        server.preparation = new TxnPreparation(server.tree, true);
        server.clientService.serve(server.now(), server);
        server.settle();
        assertThat(first.received()).containsExactly("#1 0 /a");
        assertThat(second.received()).containsExactly("#1 0 /b");
    }

    @Test
    void aRequestThatWaitedTooLong_isRefusedInItsTurn() {
        Server server = server(writes(1, 100, false));
        TestClient first = server.connected();
        TestClient second = server.connected();
        first.create("/a");
        second.create("/b");
        second.send(OpCode.CLOSE_SESSION, Bytes.EMPTY);
        server.pass(101);
        server.settle();
        assertThat(second.received()).containsExactly("#1 -127", "#2 0", "closed");
        assertThat(first.stat("/")).isNotNull();
        assertThat(first.err(new Request.Exists("/b", false))).isEqualTo(-101);
        assertThat(metrics(server).refused()).isEqualTo(1);
    }

    @Test
    void aStaleRequest_closesItsConnection() {
        Server server = server(writes(1, 0, true));
        TestClient first = server.connected();
        TestClient second = server.connected();
        first.create("/a");
        second.create("/b");
        for (int i = 0; i <= TIMEOUT_MILLIS; i += 1000) {
            server.pass(1000);
            second.send(Reply.XID_PING, OpCode.PING, Bytes.EMPTY);
        }
        server.settle();
        assertThat(second.received()).endsWith("closed").doesNotContain("#1 0 /b");
        assertThat(metrics(server).stale()).isEqualTo(1);
    }

    @Test
    void largeRequests_areBoundedTogether() {
        Server server = server(new ThrottleRules(0, 0, false, 500, 1500));
        TestClient first = server.connected();
        TestClient second = server.connected();
        Request large = new Request.Create(OpCode.CREATE, "/l", Bytes.wrap(new byte[900]), Acl.OPEN, 0, -1);
        first.send(large);
        second.create("/small");
        second.send(large);
        assertThat(second.received()).containsExactly("closed");
        assertThat(metrics(server).largeRefused()).isEqualTo(1);
        server.settle();
        TestClient third = server.connected();
        third.send(large);
        server.settle();
        assertThat(third.received()).as("the first is answered").containsExactly("#1 -110");
    }

    @Test
    void connections_arePausedWhileTooManyRequestsAreOutstanding() {
        Server server =
                new Server(Server.CONFIG.withBounds(ClientQueueLimits.DEFAULT.withThrottle(2, ThrottleRules.DEFAULT)));
        server.clientService.serve(server.now(), server);
        TestClient first = server.connected();
        first.create("/a");
        first.create("/b");
        assertThat(first.received()).containsExactly("paused");
        assertThat(metrics(server).pauses()).isEqualTo(1);
        server.clientService.metrics().reset(false);
        assertThat(metrics(server)).isEqualTo(ThrottleFigures.NONE);
    }

    /** No scan for request deadlines is due in the last millisecond, so only the throttle can close the connection. */
    @ParameterizedTest
    @CsvSource({"0, #1 0 /b", "1, closed"})
    void aRequestIsStaleOnlyAfterItsSessionTimeout(int lateMillis, String outcome) {
        Server server = server(writes(1, 0, true));
        TestClient first = server.connected();
        TestClient second = server.connected();
        first.create("/a");
        second.create("/b");
        server.pass(TIMEOUT_MILLIS);
        server.pass(lateMillis);
        assertThat(second.received()).isEmpty();
        server.settle();
        assertThat(second.received()).containsExactly(outcome);
    }

    @Test
    void aRequestIsLargeOnlyAboveTheThreshold_whichMayBeZero() {
        Request read = new Request.Exists("/" + "x".repeat(100), false);
        int frameBytes = 2 * Integer.BYTES + read.encode().length();
        for (int threshold : new int[] {0, frameBytes - 1, frameBytes}) {
            TestClient client =
                    server(new ThrottleRules(0, 0, false, threshold, 100)).connected();
            client.send(read);
            assertThat(client.received()).containsExactly(threshold < frameBytes ? "closed" : "#1 -101");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void throttledWrites_continueUnderTheNextLeader(boolean isOutcomeInDoubt) {
        Server server = server(writes(1, 0, false));
        TestClient first = server.connected();
        List<TestClient> throttled = List.of(server.connected(), server.connected());
        first.send(new Request.SetData("/", Bytes.EMPTY, -1));
        throttled.forEach(client -> client.send(new Request.SetData("/", Bytes.EMPTY, -1)));

        server.loseOutcomes();
        server.clientService.suspend(server.now(), "the leader is lost");
        server.mayYetPropose = isOutcomeInDoubt;
        server.clientService.serve(server.now(), server);
        server.settle();

        assertThat(first.received()).containsExactly(isOutcomeInDoubt ? "closed" : "#1 0");
        assertThat(throttled).allSatisfy(client -> assertThat(client.received()).containsExactly("#1 0"));
    }
}

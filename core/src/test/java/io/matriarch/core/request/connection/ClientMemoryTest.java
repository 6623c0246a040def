package io.matriarch.core.request.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.database.Reservation;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.ClientQueueLimits;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The total limits on the memory for clients. The clients here never read their responses. */
class ClientMemoryTest {
    private static final int KB = 1024;
    private static final MemoryBudget BUDGET = MemoryBudget.of(4096 * KB, 0);
    private static final String LONG_NAME = "n".repeat(10 * KB);

    private final Server server = new Server(
            Server.CONFIG.withBounds(new ClientQueueLimits(1000, 4096 * KB, 1000, 4096 * KB, 200 * KB, 500 * KB)),
            BUDGET);
    private final TestClient modest;

    ClientMemoryTest() {
        server.clientService.serve(server.now(), server);
        modest = server.connected();
    }

    @Test
    void closesTheConnectionWithTheMostWatchesAndKeepsTheOthers() {
        TestClient greedy = server.connected();
        modest.send(new Request.Exists("/awaited", true));

        for (int i = 0; i < 400; i++) {
            greedy.send(new Request.Exists("/" + LONG_NAME + i, true));
        }

        assertThat(greedy.received()).endsWith("closed");
        assertThat(server.clientService.metrics().watchCount()).isOne();
        server.settle();
        assertThat(server.tree.hasSession(greedy.sessionId)).isFalse();
        assertThat(warnings()).singleElement().asString().contains(Long.toHexString(greedy.sessionId), "watches");
    }

    @Test
    void watchesThatFireOrAreRemovedFreeTheirMemory() {
        for (int i = 0; i < 400; i++) {
            modest.send(new Request.Exists("/" + LONG_NAME + i, true));
            modest.send(new Request.RemoveWatches("/" + LONG_NAME + i, 3));
        }

        assertThat(modest.received()).doesNotContain("closed");
    }

    @Test
    void theExpiryOfADisconnectedSessionFreesTheRoomForItsWatches() {
        Reservation reservation = server.database.memory().ledger().watches();
        long idleBytes = reservation.reservedBytes();
        TestClient absent = watching(60);
        server.clientService.linkDown(server.now(), absent.link, "reset");
        server.settle();
        assertThat(reservation.reservedBytes()).isGreaterThan(600L * KB);

        server.expire(absent.sessionId);
        server.settle();

        assertThat(reservation.reservedBytes()).isLessThan(idleBytes + KB);
    }

    @Test
    void roomStaysReservedForTheWatchesOfASessionUntilItEnds() {
        Reservation reservation = server.database.memory().ledger().watches();
        long idleBytes = reservation.reservedBytes();
        TestClient absent = watching(20);
        long absentBytes = reservation.usedBytes();
        TestClient closing = watching(60);
        server.clientService.linkDown(server.now(), absent.link, "reset");

        closing.answer(new Request.CloseSession());
        server.settle();

        assertThat(reservation.reservedBytes()).isBetween(absentBytes, absentBytes + idleBytes + KB);
    }

    private TestClient watching(int paths) {
        TestClient client = server.connected();
        for (int i = 0; i < paths; i++) {
            client.send(new Request.Exists("/" + LONG_NAME + client.sessionId + "-" + i, true));
        }
        return client;
    }

    @Test
    void limitsTheIdentitiesOfOneConnection() {
        for (int i = 0; i < 100; i++) {
            modest.auth("digest", LONG_NAME + ":same");
        }
        assertThat(modest.received()).doesNotContain("closed");

        for (int i = 0; i < 100; i++) {
            modest.auth("digest", LONG_NAME + i + ":password");
        }

        assertThat(modest.received()).endsWith("closed");
    }

    @Test
    void limitsTheIdentitiesOfAllConnections() {
        for (int i = 0; i < 40; i++) {
            server.connected().auth("digest", LONG_NAME.repeat(10) + ":password");
        }

        assertThat(server.clientService.metrics().stats().connections() * 100L * KB)
                .isLessThan(BUDGET.heapBytes() / 2);
        assertThat(modest.received()).doesNotContain("closed");
    }

    @Test
    void rejectsAListingThatIsTooLargeForTheHeap() {
        createChildren(20);
        assertThat(modest.err(new Request.GetChildren("/", false, false))).isZero();
        server.clientService.linkWritable(server.now(), modest.link);
        assertThat(modest.err(
                        new Request.MultiRead(Collections.nCopies(5, new Request.GetChildren("/", false, false)))))
                .isEqualTo(ErrorCode.BAD_ARGUMENTS);

        createChildren(100);

        assertThat(modest.err(new Request.GetChildren("/", false, false))).isEqualTo(ErrorCode.BAD_ARGUMENTS);
    }

    @Test
    void manyClientsThatListTheSameChildrenTakeTurnsAndAllGetTheirResponse() {
        for (int i = 0; i < 4_000; i++) {
            modest.create("/child-with-a-long-name-" + i);
            server.settle();
            server.clientService.linkWritable(server.now(), modest.link);
        }
        List<TestClient> clients = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            clients.add(server.connected());
        }

        clients.forEach(client -> client.send(new Request.GetChildren("/", false, false)));
        for (TestClient client : clients) {
            server.settle();
            server.clientService.linkWritable(server.now(), client.link);
        }

        assertThat(clients)
                .allSatisfy(client ->
                        assertThat(client.received()).singleElement().asString().startsWith("#1 0 "));
    }

    @Test
    void largeAclResponsesCountAgainstTheSendWindow() {
        List<Acl> acl = List.of(Acl.OPEN.get(0), new Acl(1, new Id("digest", LONG_NAME.repeat(10) + ":hash")));
        modest.answer(TestClient.create(OpCode.CREATE, "/a", 0, acl));

        for (int i = 0; i < 100; i++) {
            modest.send(new Request.GetAcl("/a"));
        }

        assertThat(modest.received()).hasSizeLessThan(5);
    }

    @Test
    void theOperationsOfAMultiCountAgainstTheRequestBacklog() {
        modest.send(new Request.Multi(Collections.nCopies(10_000, new Request.Check("/", -1))));

        assertThat(modest.received()).containsExactly("paused");
    }

    private void createChildren(int count) {
        for (int i = 0; i < count; i++) {
            modest.answer(TestClient.create(OpCode.CREATE, "/" + LONG_NAME + i, 0));
            server.clientService.linkWritable(server.now(), modest.link);
        }
    }

    private List<String> warnings() {
        return server.effects.stream()
                .filter(Effect.Trace.class::isInstance)
                .map(effect -> ((Effect.Trace) effect).event())
                .filter(TraceEvent.Warning.class::isInstance)
                .map(TraceEvent::sentence)
                .toList();
    }
}

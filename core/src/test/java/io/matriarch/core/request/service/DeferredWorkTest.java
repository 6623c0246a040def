package io.matriarch.core.request.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.port.Effect;
import io.matriarch.core.request.ClientQueueLimits;
import io.matriarch.core.request.ClientServiceMetrics;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.request.WorkBudget;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Counts the turns that large operations take with a budget of ten units, and checks what clients observe meanwhile. */
class DeferredWorkTest {
    private static final int UNITS = 10;
    private static final int EPHEMERAL = 1;
    private static final List<String> NAMES =
            IntStream.range(0, 100).mapToObj(i -> "c" + i).toList();

    private Server server;
    private TestClient heavy;
    private TestClient quiet;

    private void start(MemoryBudget memory) {
        server = new Server(
                Server.CONFIG.withBounds(ClientQueueLimits.DEFAULT.withWork(new WorkBudget(UNITS, 0))), memory);
        server.settlesDeferredWork = false;
        server.clientService.serve(server.now(), server);
        heavy = server.connected();
        quiet = server.connected();
        quiet.create("/wide");
        NAMES.forEach(name -> quiet.send(TestClient.create(OpCode.CREATE, "/wide/" + name, EPHEMERAL)));
        server.settle();
        turns();
        quiet.received();
    }

    private void start() {
        start(MemoryBudget.UNLIMITED);
    }

    /** Takes turns until no work is left, and returns their number. */
    private int turns() {
        int turns = 0;
        while (server.clientService.deadlineNanos() <= server.now().nanos()) {
            server.pass(0);
            assertThat(++turns).isLessThan(1000);
        }
        return turns;
    }

    private List<Reply> replies(TestClient client) {
        List<Reply> replies = new ArrayList<>();
        for (Effect effect : server.effects) {
            if (effect instanceof Effect.SendReply sent && sent.link().equals(client.link)) {
                replies.add(sent.reply());
            }
        }
        return replies;
    }

    private Reply last(TestClient client) {
        return replies(client).get(replies(client).size() - 1);
    }

    private void change() {
        quiet.send(new Request.Delete("/wide/c99", -1));
        quiet.create("/wide/new");
        server.settle();
    }

    @Test
    void aListingIsOneStateAndPrecedesItsWatchEventAndLaterReplies() {
        start();
        long zxid = server.tree.lastApplied().value();
        heavy.send(new Request.GetChildren("/wide", true, false));
        heavy.send(new Request.GetData("/wide/new", false));
        change();

        assertThat(quiet.received()).hasSize(2);
        assertThat(heavy.received()).isEmpty();
        assertThat(turns()).isBetween(9, 11);
        assertThat(heavy.received()).containsExactly("#1 0 " + NAMES, "ChildrenChanged /wide", "#2 0 x");
        assertThat(replies(heavy).get(0).zxid()).isEqualTo(zxid);
    }

    @Test
    void aListingBetweenTwoWritesOfItsClientSeesOnlyTheFirst() {
        start();
        heavy.send(new Request.Delete("/wide/c0", -1));
        heavy.send(new Request.GetChildren("/wide", false, false));
        heavy.send(new Request.Delete("/wide/c99", -1));
        server.settle();
        turns();

        assertThat(heavy.received()).containsExactly("#1 0", "#2 0 " + NAMES.subList(1, 100), "#3 0");
    }

    private Request watchAll(List<String> child, List<String> persistent) {
        List<String> data = NAMES.stream().map(name -> "/wide/" + name).toList();
        return new Request.SetWatches(
                server.tree.lastApplied().value(), data, List.of("/wide/new"), child, persistent, List.of(), true);
    }

    @Test
    void setWatchesReportsEachChangeBetweenItsSlicesOnceAndBeforeLaterReplies() {
        start();
        heavy.send(watchAll(List.of("/wide/c0", "/wide"), List.of()));
        heavy.send(new Request.GetData("/wide/new", false));
        quiet.send(new Request.Delete("/wide/c0", -1));
        change();

        assertThat(quiet.received()).hasSize(3);
        assertThat(heavy.received()).isEmpty();
        assertThat(turns()).isGreaterThan(10);
        assertThat(heavy.received())
                .containsExactly(
                        "Deleted /wide/c0",
                        "Deleted /wide/c99",
                        "Created /wide/new",
                        "ChildrenChanged /wide",
                        "#1 0",
                        "#2 0 x");

        quiet.create("/wide/c0");
        quiet.create("/wide/c0/below");
        quiet.send(new Request.Delete("/wide/c98", -1));
        server.settle();
        turns();
        assertThat(heavy.received()).containsExactly("Deleted /wide/c98");
    }

    @Test
    void aWriteAfterSetWatchesTriggersItsLastWatch() {
        for (boolean isBehindAWrite : List.of(false, true)) {
            start();
            if (isBehindAWrite) {
                heavy.create("/first");
            }
            heavy.send(watchAll(List.of(), List.of("/last")));
            heavy.create("/last");
            server.settle();
            turns();
            server.settle();
            turns();

            assertThat(heavy.received()).endsWith("Created /last", isBehindAWrite ? "#3 0 /last" : "#2 0 /last");
        }
    }

    @Test
    void setWatchesPausesWithoutALeaderAndThenContinues() {
        start();
        heavy.send(watchAll(List.of(), List.of()));
        server.clientService.suspend(server.now(), "the leader was lost");
        turns();
        assertThat(heavy.received()).isEmpty();

        server.clientService.serve(server.now(), server);
        turns();
        assertThat(heavy.received()).containsExactly("#1 0");
        assertThat(server.clientService.metrics().watchCount()).isEqualTo(NAMES.size() + 1);
    }

    @Test
    void setWatchesEndsWithItsConnection() {
        start();
        heavy.send(watchAll(List.of(), List.of()));
        server.clientService.linkDown(server.now(), heavy.link, "reset");
        turns();

        assertThat(server.clientService.metrics().watchCount()).isZero();
    }

    @Test
    void closingASessionDeliversTheListingBeforeIt() {
        start();
        heavy.create("/a");
        heavy.send(new Request.GetChildren("/wide", false, false));
        heavy.send(new Request.CloseSession());
        server.settle();

        assertThat(heavy.received()).containsExactly("#1 0 /a", "#2 0 " + NAMES, "#3 0", "closed");
        assertThat(turns()).isZero();
    }

    @Test
    void aLostConnectionCancelsItsRead() {
        start();
        heavy.send(new Request.GetChildren("/wide", false, false));
        server.clientService.linkDown(server.now(), heavy.link, "reset");

        assertThat(turns()).isZero();
    }

    @Test
    void countsMultiReadsAndEphemeralsAreSlicedToo() {
        start();
        Request list = new Request.GetChildren("/wide", false, false);
        heavy.send(new Request.GetAllChildrenNumber("/wide"));
        quiet.send(new Request.Delete("/wide/c99", -1));
        server.settle();
        assertThat(turns()).isBetween(9, 11);
        assertThat(last(heavy).body()).isEqualTo(new Response.ChildCount(100));

        heavy.send(new Request.MultiRead(List.of(list, list)));
        quiet.send(new Request.Delete("/wide/c98", -1));
        server.settle();
        assertThat(turns()).isBetween(19, 21);
        assertThat(((Response.MultiResults) last(heavy).body()).results())
                .hasSize(2)
                .allMatch(result -> result.body().equals(new Response.Children(NAMES.subList(0, 99))));

        quiet.send(new Request.GetEphemerals("/wide/c1"));
        assertThat(turns()).isBetween(9, 11);
        assertThat(((Response.Ephemerals) last(quiet).body()).paths()).hasSize(11);
    }

    @Test
    void aListingThatTurnsOutTooLargeLeavesNoWatch() {
        start(new MemoryBudget(16 * 500, MemoryBudget.NO_LIMIT));
        heavy.send(new Request.GetChildren("/wide", true, false));
        turns();

        assertThat(heavy.received()).containsExactly("#1 " + ErrorCode.BAD_ARGUMENTS);
        assertThat(server.clientService.metrics().watchCount()).isZero();
    }

    @Test
    void manyListingsAreAllAnswered() {
        start();
        List<TestClient> clients =
                IntStream.range(0, 30).mapToObj(i -> server.connected()).toList();
        clients.forEach(client -> client.send(new Request.GetChildren("/wide", false, false)));
        turns();

        assertThat(clients).allSatisfy(client -> assertThat(client.received()).containsExactly("#1 0 " + NAMES));
    }

    @Test
    void connectionsWithLargeResponsesTakeTurns() {
        start();
        Bytes data = Bytes.wrap(new byte[UNITS * WorkBudget.BYTES_PER_UNIT]);
        quiet.answer(new Request.Create(OpCode.CREATE, "/big", data, Acl.OPEN, 0, Request.Create.NO_TTL));
        TestClient other = server.connected();
        for (int i = 0; i < 3; i++) {
            heavy.send(new Request.GetData("/big", false));
            other.send(new Request.GetData("/big", false));
        }
        List<String> perTurn = new ArrayList<>();
        for (int turn = 0; turn < 5; turn++) {
            perTurn.add(heavy.received().size() + "+" + other.received().size());
            assertThat(quiet.err(new Request.Exists("/big", false))).isZero();
            server.pass(0);
        }

        assertThat(perTurn).containsExactly("1+1", "1+0", "0+1", "1+0", "0+1");
    }

    @Test
    void aListOfWatchesCopiesOnlyUpToItsLimitAndCountsTheRest() {
        start();
        NAMES.forEach(name -> heavy.send(new Request.GetData("/wide/" + name, true)));
        ClientServiceMetrics metrics = server.clientService.metrics();

        assertThat(List.of(metrics.watchesByPath(14, true), metrics.watchesByConnection(7)))
                .allSatisfy(list -> {
                    assertThat(list.size()).isEqualTo(7);
                    assertThat(list.totals()).isEqualTo(new WatchTable.Totals(100, 1, 100));
                });
    }

    @Test
    void preparingACloseSessionCopiesNoZnode() {
        start();
        quiet.send(new Request.CloseSession());
        assertThat(server.preparation.outstandingChanges()).isZero();
        heavy.create("/wide/c5");
        heavy.send(new Request.Delete("/wide/c6", -1));
        server.settle();

        assertThat(heavy.received()).containsExactly("#1 0 /wide/c5", "#2 " + ErrorCode.NO_NODE);
        assertThat(server.tree.find("/wide").childNames()).containsExactly("c5");
        assertThat(server.tree.digestMismatch()).isNull();
    }

    @Test
    void watchesOfAClosedConnectionEndAtOnceAndAreReleasedInSlices() {
        start();
        NAMES.forEach(name -> heavy.send(new Request.GetData("/wide/" + name, true)));
        quiet.send(new Request.GetData("/wide/c99", true));
        quiet.received();
        server.clientService.linkDown(server.now(), heavy.link, "reset");
        assertThat(server.clientService.metrics().watchCount()).isEqualTo(1);
        server.pass(0);
        change();

        assertThat(quiet.received()).containsOnlyOnce("Deleted /wide/c99");
        assertThat(turns()).isEqualTo(9);
        assertThat(server.clientService.metrics().watchCount()).isZero();
    }

    /** The number of znodes that a read visits decides, because each of these responses is tiny. */
    @Test
    void pipelinedReadsThatEachFitIntoATurnStillTakeTurns() {
        start();
        createNarrow(UNITS - 2);
        IntStream.range(0, 20).forEach(i -> heavy.send(new Request.GetAllChildrenNumber("/narrow")));

        // The second read exhausts the budget of a turn.
        assertThat(turns()).isGreaterThanOrEqualTo(20 / 2 - 1);
        assertThat(heavy.received()).hasSize(20);
    }

    @Test
    void aSmallListingDoesNotWaitForTheSlicedReadsOfOthers() {
        start();
        createNarrow(2);
        List<TestClient> counting =
                IntStream.range(0, 8).mapToObj(i -> server.connected()).toList();
        counting.forEach(client -> client.send(new Request.GetAllChildrenNumber("/wide")));
        heavy.send(new Request.GetChildren("/narrow", false, false));

        assertThat(heavy.received()).hasSize(1);
        assertThat(counting).allSatisfy(client -> assertThat(client.received()).isEmpty());
    }

    private void createNarrow(int children) {
        quiet.create("/narrow");
        IntStream.range(0, children).forEach(i -> quiet.create("/narrow/" + i));
        server.settle();
        turns();
    }
}

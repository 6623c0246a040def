package io.matriarch.core.request.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.port.Effect;
import io.matriarch.core.request.ClientQueueLimits;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.request.WorkBudget;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.request.flow.ConnectionOutput;
import io.matriarch.core.request.flow.OutputMemory;
import io.matriarch.core.request.flow.ReadCost;
import io.matriarch.core.request.flow.SendWindow;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.KeeperRequest.Filter;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a sliced read and the other requests of the same or another connection do not harm each other. */
class SlicedReadConflictsTest {
    private static final int UNITS = 500;
    private static final int CHILDREN = 3000;
    private static final int EPHEMERAL = 1;
    private static final ClientQueueLimits LIMITS = ClientQueueLimits.DEFAULT.withWork(new WorkBudget(UNITS, 0));
    private static final Request LIST = new Request.GetChildren("/wide", false, false);

    private static final List<Acl> UNREADABLE = List.of(new Acl(Permission.WRITE, new Id("world", "anyone")));

    private Server server;
    private TestClient owner;

    private void start(MemoryBudget memory) {
        ZnodeConfig keeper = ZnodeConfig.DEFAULT.withKeeper(true);
        server = new Server(Server.CONFIG.withAccess(null, keeper).withBounds(LIMITS), memory);
        server.hasFastReaders = memory.isBounded();
        server.clientService.serve(server.now(), server);
        owner = server.connected();
        createWithChildren(owner, "/wide", CHILDREN, 0);
    }

    private void createWithChildren(TestClient client, String parent, int count, int flags) {
        client.create(parent);
        client.answer(new Request.Multi(IntStream.range(0, count)
                .<Request>mapToObj(i -> TestClient.create(OpCode.CREATE, parent + "/" + i, flags))
                .toList()));
    }

    @ParameterizedTest
    @ValueSource(ints = {ErrorCode.NO_AUTH, ErrorCode.BAD_ARGUMENTS})
    void aListThatFailsLateKeepsTheWatchOfALaterRead(int error) {
        start(error == ErrorCode.NO_AUTH ? MemoryBudget.UNLIMITED : new MemoryBudget(2 << 20, MemoryBudget.NO_LIMIT));
        owner.answer(TestClient.create(OpCode.CREATE, "/wide/secret", 0, UNREADABLE));
        TestClient client = server.connected();
        server.settlesDeferredWork = false;

        client.create("/before");
        client.send(new KeeperRequest.ListWithData("/wide", true, Filter.ALL, true, true));
        client.send(new Request.GetChildren("/wide", true, false));
        client.create("/after");
        server.settlesDeferredWork = true;
        server.settle();
        assertThat(client.received().stream().map(line -> line.split(" ")[1]))
                .containsExactly("0", "" + error, "0", "0");
        owner.answer(TestClient.create(OpCode.CREATE, "/wide/new", 0));

        assertThat(client.received()).containsExactly("ChildrenChanged /wide");
    }

    static Stream<Request> keeperLists() {
        Request withData = new KeeperRequest.ListWithData("/wide", false, Filter.ALL, true, true);
        Request filtered = new KeeperRequest.FilteredList("/wide", false, Filter.PERSISTENT);
        Request recursive = new KeeperRequest.ListRecursive("/wide", KeeperRequest.NO_LIMIT);
        return Stream.of(withData, filtered, recursive, new Request.MultiRead(List.of(recursive, withData, filtered)));
    }

    @ParameterizedTest
    @MethodSource("keeperLists")
    void aKeeperListIsSlicedAndIgnoresLaterWrites(Request list) {
        start(MemoryBudget.UNLIMITED);
        Stream.of("/wide/2996/old", "/wide/2997/old").forEach(owner::create);
        Reply before = server.connected().answer(list);
        TestClient client = server.connected();
        server.settlesDeferredWork = false;

        client.send(list);
        owner.create("/wide/2995/new");
        owner.send(new Request.Delete("/wide/2996/old", -1));
        owner.send(new Request.SetAcl("/wide/2997", UNREADABLE, -1));
        owner.send(TestClient.set("/wide/2998", -1));
        owner.send(new Request.Delete("/wide/2999", -1));
        owner.send(TestClient.create(OpCode.CREATE, "/wide/2999", 0, UNREADABLE));
        server.settle();
        assertThat(client.received()).isEmpty();
        server.settlesDeferredWork = true;
        server.settle();

        assertThat(server.effects)
                .filteredOn(effect ->
                        effect instanceof Effect.SendReply sent && sent.link().equals(client.link))
                .extracting(effect -> ((Effect.SendReply) effect).reply().body())
                .containsExactly(before.body());
    }

    static Stream<Request> slicedReadsWithSmallResponses() {
        return Stream.of(
                new Request.GetAllChildrenNumber("/wide"),
                new Request.GetEphemerals("/none"),
                new Request.GetChildren("/own0", false, false));
    }

    @ParameterizedTest
    @MethodSource("slicedReadsWithSmallResponses")
    void repeatedReadsWithSmallResponsesDoNotStarveALargeListing(Request small) {
        start(MemoryBudget.UNLIMITED);
        List<TestClient> busy = clients(6);
        for (int i = 0; i < busy.size(); i++) {
            createWithChildren(busy.get(i), "/own" + i, 2 * UNITS, EPHEMERAL);
        }
        busy.forEach(client -> client.send(small));
        owner.send(LIST);

        for (int turn = 0; turn < 100; turn++) {
            server.pass(0);
            busy.stream().filter(client -> !client.received().isEmpty()).forEach(client -> {
                server.clientService.linkWritable(server.now(), client.link);
                client.send(small);
            });
        }

        assertThat(owner.received()).hasSize(1);
    }

    @Test
    void countsStaySlicedHoweverManyClientsAsk() {
        start(MemoryBudget.UNLIMITED);
        List<TestClient> clients = clients(30);

        clients.forEach(client -> client.send(new Request.GetAllChildrenNumber("/wide")));
        server.pass(0);
        server.pass(0);

        assertThat(clients).allSatisfy(client -> assertThat(client.received()).isEmpty());
        server.settle();
        assertThat(clients).allSatisfy(client -> assertThat(client.received()).containsExactly("#1 0"));
    }

    @Test
    void aReplyWithTheXidOfEventsDoesNotRaiseTheLimitOfQueuedEvents() {
        start(MemoryBudget.UNLIMITED);
        SendWindow window =
                new SendWindow(LIMITS, new OutputMemory(server.database.memory().ledger()), effect -> {});
        ConnectionOutput output = new ConnectionOutput(owner.link);
        SlicedRead read = new SlicedRead(server.tree, Long.MAX_VALUE);
        read.visitBelow(server.tree.find("/wide"), false, child -> 0);

        window.send(output, new Reply(Reply.XID_WATCH, 1, ErrorCode.OK, null), read, ReadCost.SMALL);
        window.flush(output);

        assertThat(output.unsentEventBytes()).isZero();
    }

    private List<TestClient> clients(int count) {
        return IntStream.range(0, count).mapToObj(i -> server.connected()).toList();
    }
}

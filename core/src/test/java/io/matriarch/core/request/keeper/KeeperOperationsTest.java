package io.matriarch.core.request.keeper;

import static io.matriarch.wire.client.KeeperRequest.NO_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.request.write.TxnLimit;
import io.matriarch.core.request.write.TxnPreparation;
import io.matriarch.core.request.write.WriteFixtures;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.KeeperFlag;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.KeeperRequest.Filter;
import io.matriarch.wire.client.KeeperResponse;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.OpResult;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of docs/internals/protocol/keeper.md that {@link KeeperEquivalenceTest} cannot derive from standard requests. */
class KeeperOperationsTest {
    private static final ZnodeConfig KEEPER = ZnodeConfig.DEFAULT.withKeeper(true);
    private static final Request FLAGS = new Request.GetData(KeeperFlag.FLAGS_PATH, false);
    private static final Request READ_MISSING = new Request.MultiRead(List.of(new Request.GetData("/missing", false)));

    private Server server = serving(KEEPER, WriteFixtures.NO_LIMIT, MemoryBudget.UNLIMITED);
    private TestClient client = server.connected();

    static Server serving(ZnodeConfig config, TxnLimit limit, MemoryBudget budget) {
        Server server = new Server(Server.CONFIG.withAccess(null, config).withAudit(true), budget);
        server.preparation =
                new TxnPreparation(server.tree, true, session -> false, WriteFixtures.noReconfig(), limit, config);
        server.clientService.serve(server.now(), server);
        return server;
    }

    private void restart(ZnodeConfig config, TxnLimit limit, MemoryBudget budget) {
        server = serving(config, limit, budget);
        client = server.connected();
    }

    @Test
    void withoutTheSettingTheServerAnswersLikeZooKeeper() {
        restart(ZnodeConfig.DEFAULT, WriteFixtures.NO_LIMIT, MemoryBudget.UNLIMITED);
        assertThat(client.err(FLAGS)).isEqualTo(ErrorCode.NO_NODE);
        assertThat(client.err(new Request.Multi(List.of(removeAll("/a"))))).isEqualTo(ErrorCode.MARSHALLING_ERROR);
        client.send(removeAll("/a"));
        assertThat(client.received()).containsExactly("#3 -6", "closed");
    }

    @Test
    void theVirtualPathsAreReadableButNeverZnodes() {
        assertThat(data(FLAGS).toByteArray()).containsExactly(0xFF, 0xF0);
        assertThat(data(new Request.GetData(KeeperFlag.API_VERSION_PATH, false)).asUtf8())
                .isEqualTo("2");
        assertThat(server.tree.find("/keeper")).isNull();

        create("/keeper", "/keeper/own");
        assertThat(client.err(ensure(KeeperFlag.FLAGS_PATH, 0))).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(client.err(TestClient.create(OpCode.CREATE, KeeperFlag.API_VERSION_PATH, 0)))
                .isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(server.tree.find("/keeper").childNames()).containsExactly("own");

        restart(KEEPER.withTtl(true), WriteFixtures.NO_LIMIT, MemoryBudget.UNLIMITED);
        assertThat(data(FLAGS).toByteArray()).containsExactly(0xFF, 0xF8);
    }

    @Test
    void onlyAClientThatReadTheFlagsWithoutProbingGetsKeepersFormOfAFailedPart() {
        assertThat(results(READ_MISSING)).containsExactly(OpResult.failed(ErrorCode.NO_NODE));
        client.answer(FLAGS);
        assertThat(results(READ_MISSING)).containsExactly(new OpResult(OpCode.GET_DATA, ErrorCode.NO_NODE, null));
        assertThat(client.err(new Request.Check("/", 7))).isEqualTo(ErrorCode.BAD_VERSION);

        client = server.connected();
        assertThat(client.stat(KeeperFlag.FLAGS_PATH).czxid()).isZero();
        client.answer(FLAGS);
        assertThat(results(READ_MISSING)).containsExactly(OpResult.failed(ErrorCode.NO_NODE));
    }

    @Test
    void thePartsOfAMultiReadSetWatches() {
        create("/a", "/b", "/c");
        List<OpResult> results = results(new Request.MultiRead(List.of(
                new KeeperRequest.FilteredList("/a", true, Filter.EPHEMERAL),
                new KeeperRequest.ListWithData("/b", true, Filter.ALL, true, true),
                new Request.GetData("/c", true),
                new Request.Exists("/d", true),
                new Request.GetData("/e", true))));
        assertThat(results).extracting(OpResult::type).containsExactly(12, 506, 4, -1, -1);

        TestClient other = server.connected();
        Stream.of("/a/x", "/b/x", "/d", "/e").forEach(other::create);
        other.answer(TestClient.set("/c", -1));
        assertThat(client.received())
                .containsExactly("ChildrenChanged /a", "ChildrenChanged /b", "Created /d", "DataChanged /c");
    }

    @Test
    void listsRevealNothingAboutAnUnreadableChild() {
        create("/a", "/a/open");
        client.answer(TestClient.create(OpCode.CREATE, "/a/secret", 0, anyoneMay(Permission.CREATE)));
        create("/a/secret/below");

        assertThat(client.err(new KeeperRequest.FilteredList("/a", false, Filter.ALL)))
                .isZero();
        assertThat(Stream.of(
                                new KeeperRequest.FilteredList("/a", true, Filter.EPHEMERAL),
                                new KeeperRequest.ListWithData("/a", true, Filter.ALL, true, false),
                                new KeeperRequest.ListWithData("/a", true, Filter.ALL, false, true),
                                new KeeperRequest.ListRecursive("/a/secret", 1),
                                new KeeperRequest.CheckNotExists("/a/secret", 5),
                                new KeeperRequest.CheckStat("/a/secret", -1, KeeperChecks.ANY_STAT))
                        .map(client::err))
                .containsOnly(ErrorCode.NO_AUTH);
        assertThat(server.clientService.metrics().watchCount()).isZero();
        assertThat(client.answer(new KeeperRequest.ListRecursive("/a", NO_LIMIT))
                        .body())
                .isEqualTo(new KeeperResponse.Descendants(List.of("/a/open")));
        assertThat(results(new Request.Multi(List.of(new KeeperRequest.CheckNotExists("/a/secret", 5)))))
                .containsExactly(OpResult.failed(ErrorCode.NO_AUTH));
    }

    @Test
    void writesNeedTheirPermissionsEvenIfNothingWouldChange() {
        create("/a", "/a/b", "/a/b/leaf");
        client.answer(new Request.SetAcl("/a/b/leaf", anyoneMay(Permission.READ), -1));
        assertThat(client.err(removeAll("/a"))).isEqualTo(ErrorCode.NO_AUTH);

        client.answer(new Request.SetAcl("/a", anyoneMay(Permission.READ), -1));
        assertThat(Stream.of(ensure("/a/b", 0), new KeeperRequest.TryRemove("/a/no", -1), removeAll("/a/no"))
                        .map(client::err))
                .containsOnly(ErrorCode.NO_AUTH);
        assertThat(server.tree.find("/a/b/leaf")).isNotNull();
    }

    @Test
    void rejectsReservedPathsAndSequentialCreates() {
        assertThat(Stream.of(removeAll("/"), removeAll(""), removeAll("/zookeeper"), ensure("/s", 2), ensure("/s", -4))
                        .map(client::err))
                .containsOnly(ErrorCode.BAD_ARGUMENTS);
    }

    @Test
    void aHardQuotaRejectsOnlyACreateThatHappensAndRemovalsFreeIt() {
        restart(KEEPER.withQuotas(true), WriteFixtures.NO_LIMIT, MemoryBudget.UNLIMITED);
        create("/q", "/q/a", "/q/a/b", "/zookeeper/quota/q");
        client.answer(new KeeperRequest.CreateIfNotExists(
                "/zookeeper/quota/q/zookeeper_limits",
                Bytes.utf8("count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=3"),
                Acl.OPEN,
                0));
        create("/zookeeper/quota/q/zookeeper_stats");

        assertThat(client.err(ensure("/q/a", 0))).isZero();
        assertThat(client.err(ensure("/q/c", 0))).isEqualTo(ErrorCode.QUOTA_EXCEEDED);
        assertThat(Stream.of(removeAll("/q/a"), ensure("/q/c", 0), ensure("/q/d", 0))
                        .map(client::err))
                .containsOnly(ErrorCode.OK);
    }

    @Test
    void auditsEachChangeAndFailureAndCountsEachOperation() {
        client.answer(new Request.Multi(List.of(ensure("/a", 0), ensure("/a", 0), ensure("/a/b", 1))));
        client.answer(new KeeperRequest.TryRemove("/a", -1));
        client.answer(new KeeperRequest.RemoveRecursive("/a", 1));
        client.answer(new Request.Multi(List.of(removeAll("/a"), ensure("/c", 0))));

        assertThat(server.effects.stream()
                        .filter(Effect.Audit.class::isInstance)
                        .map(effect -> ((Effect.Audit) effect).change())
                        .map(change -> OpCode.name(change.opcode()) + " " + change.path() + " " + change.isDone()))
                .containsExactly(
                        "create /a true",
                        "create /a/b true",
                        "delete /a false",
                        "delete /a/b true",
                        "delete /a true",
                        "create /c true");
        assertThat(server.clientService.keeper().status().operations())
                .containsEntry("createIfNotExists", 4L)
                .containsEntry("removeRecursive", 2L);
    }

    @Test
    void theRemovalsOfOneTransactionShareALimitOfZnodes() {
        create("/a", "/b");
        createChildren("/a", WriteFixtures.MAX_REMOVED_ZNODES - 1);

        assertThat(results(new Request.Multi(List.of(removeAll("/a"), removeAll("/b")))))
                .containsExactly(OpResult.failed(ErrorCode.OK), OpResult.failed(ErrorCode.NOT_EMPTY));
        assertThat(client.err(removeAll("/a"))).isZero();
        assertThat(server.tree.find("/a")).isNull();
    }

    @Test
    void aSessionThatRepeatsFailingRemovalsIsLimitedForTheRestOfTheSecond() {
        create("/a", "/small", "/small/x");
        createChildren("/a", WriteFixtures.MAX_REMOVED_ZNODES - 1);
        Request failing = new Request.Multi(List.of(removeAll("/a"), new Request.Check("/missing", -1)));
        for (int i = 0; i < 5; i++) {
            assertThat(results(failing).get(1).err()).isEqualTo(ErrorCode.NO_NODE);
        }

        assertThat(client.err(removeAll("/a"))).isEqualTo(ErrorCode.NOT_EMPTY);
        assertThat(client.err(removeAll("/small"))).isZero();
        server.pass(1000);
        assertThat(client.err(removeAll("/a"))).isZero();
    }

    @Test
    void failingRemovalsOutsideAMultiUseUpTheSameAllowance() {
        int half = WriteFixtures.MAX_REMOVED_ZNODES / 2;
        create("/a", "/a/wide");
        createChildren("/a", half - 1);
        createChildren("/a/wide", half);
        for (int i = 0; i < 8; i++) {
            assertThat(client.err(removeAll("/a"))).isEqualTo(ErrorCode.NOT_EMPTY);
        }

        assertThat(client.err(removeAll("/a/wide"))).isEqualTo(ErrorCode.NOT_EMPTY);
        server.pass(1000);
        assertThat(client.err(removeAll("/a/wide"))).isZero();
    }

    @Test
    void aRemovalAboveTheTransactionSizeIsNotEmptyAtEveryLimit() {
        for (int maxBytes = 200; maxBytes < 300; maxBytes++) {
            restart(KEEPER, new TxnLimit(maxBytes, (request, size) -> {}), MemoryBudget.UNLIMITED);
            create("/a", "/a/b");
            IntStream.range(0, 8).forEach(i -> create("/a/b/" + i));
            int err = client.err(removeAll("/a"));
            assertThat(err).isEqualTo(server.tree.find("/a") == null ? ErrorCode.OK : ErrorCode.NOT_EMPTY);
            assertThat(err == ErrorCode.OK).isEqualTo(maxBytes >= 222);
        }
    }

    @Test
    void aListAboveTheResponseLimitFailsInsteadOfBeingCut() {
        restart(KEEPER, WriteFixtures.NO_LIMIT, new MemoryBudget(800 << 10, MemoryBudget.NO_LIMIT));
        server.hasFastReaders = true;
        create("/a");
        createChildren("/a", 3_000);
        Request some = new KeeperRequest.ListRecursive("/a", 1_000);

        assertThat(client.err(some)).isZero();
        assertThat(Stream.of(
                                new KeeperRequest.ListRecursive("/a", NO_LIMIT),
                                new KeeperRequest.ListWithData("/a", true, Filter.ALL, true, true),
                                new Request.MultiRead(List.of(new Request.Exists("/a", true), some, some, some)))
                        .map(client::err))
                .containsOnly(ErrorCode.BAD_ARGUMENTS);
        assertThat(server.clientService.metrics().watchCount()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"10,use_compression", "11,use_xid_64", "12,pass_opentelemetry_tracing_context"})
    void refusesOtherFramingsWithOneWarningThatNamesTheSetting(int version, String setting) {
        for (int attempt = 0; attempt < 3; attempt++) {
            TestClient refused = server.client();
            refused.frame(new ConnectRequest(version, 0, 10_000, 0, Bytes.wrap(new byte[16]), true, true).encode());
            server.settle();
            assertThat(refused.received()).containsExactly("closed");
        }
        assertThat(server.tree.sessionCount()).isOne();
        assertThat(server.effects)
                .filteredOn(
                        effect -> effect instanceof Effect.Trace trace && trace.event() instanceof TraceEvent.Warning)
                .singleElement()
                .asString()
                .contains(setting, "10.0.0.1");
    }

    private void create(String... paths) {
        for (String path : paths) {
            assertThat(client.err(TestClient.create(OpCode.CREATE, path, 0))).isZero();
        }
    }

    private void createChildren(String parent, int count) {
        client.answer(new Request.Multi(IntStream.range(0, count)
                .<Request>mapToObj(i -> TestClient.create(OpCode.CREATE, parent + "/" + i, 0))
                .toList()));
    }

    private Bytes data(Request request) {
        return ((Response.Data) client.answer(request).body()).data();
    }

    private List<OpResult> results(Request request) {
        return ((Response.MultiResults) client.answer(request).body()).results();
    }

    private static Request ensure(String path, int flags) {
        return new KeeperRequest.CreateIfNotExists(path, Bytes.EMPTY, Acl.OPEN, flags);
    }

    private static Request removeAll(String path) {
        return new KeeperRequest.RemoveRecursive(path, NO_LIMIT);
    }

    private static List<Acl> anyoneMay(int permission) {
        return List.of(new Acl(permission, new Id("world", "anyone")));
    }
}

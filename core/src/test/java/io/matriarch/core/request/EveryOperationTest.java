package io.matriarch.core.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.port.Effect;
import io.matriarch.core.request.acl.ClientIdentities;
import io.matriarch.core.request.flow.OutputMemory;
import io.matriarch.core.request.flow.ReadCost;
import io.matriarch.core.request.read.ReadCostEstimator;
import io.matriarch.core.request.write.TxnPreparation;
import io.matriarch.core.request.write.WriteFixtures;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.KeeperRequest.Filter;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.OpType;
import io.matriarch.wire.client.OpType.Kind;
import io.matriarch.wire.client.OpType.Trait;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs every declared operation on a server, so that a new one fails here until it is implemented as it is declared. */
class EveryOperationTest {
    private static final ZnodeConfig KEEPER = ZnodeConfig.DEFAULT.withKeeper(true);
    private static final Bytes DATA = Bytes.utf8("data");

    private final Server server =
            new Server(Server.CONFIG.withAccess(null, KEEPER).withAudit(true));
    private TestClient client;

    /** Returns a request that succeeds if /a exists and is watched, or null if the operation is never a request. */
    private Request sample(OpType type) {
        return switch (type) {
            case CREATE, CREATE2 -> TestClient.create(type.code(), "/b", 0);
            case CREATE_CONTAINER -> TestClient.create(type.code(), "/b", 4);
            case CREATE_TTL -> new Request.Create(type.code(), "/b", DATA, Acl.OPEN, 5, 1000);
            case DELETE -> new Request.Delete("/a", -1);
            case DELETE_CONTAINER -> new Request.DeleteContainer("/a");
            case EXISTS -> new Request.Exists("/a", false);
            case GET_DATA -> new Request.GetData("/a", false);
            case SET_DATA -> new Request.SetData("/a", DATA, -1);
            case GET_ACL -> new Request.GetAcl("/a");
            case SET_ACL -> new Request.SetAcl("/a", Acl.OPEN, -1);
            case GET_CHILDREN, GET_CHILDREN2 -> new Request.GetChildren("/", false, type == OpType.GET_CHILDREN2);
            case SYNC -> new Request.Sync("/a");
            case PING -> new Request.Ping();
            case CHECK -> new Request.Check("/a", -1);
            case MULTI -> new Request.Multi(List.of(sample(OpType.CREATE)));
            case MULTI_READ -> new Request.MultiRead(List.of(sample(OpType.GET_DATA)));
            case RECONFIG -> new Request.Reconfig(null, "2", null, -1);
            case CHECK_WATCHES -> new Request.CheckWatches("/", 3);
            case REMOVE_WATCHES -> new Request.RemoveWatches("/", 3);
            case ADD_WATCH -> new Request.AddWatch("/a", 0);
            case AUTH -> new Request.Auth(0, "digest", Bytes.utf8("user:password"));
            case SASL -> new Request.Sasl(DATA);
            case SET_WATCHES, SET_WATCHES2 ->
                new Request.SetWatches(
                        0, List.of(), List.of("/b"), List.of(), List.of(), List.of(), type == OpType.SET_WATCHES2);
            case GET_EPHEMERALS -> new Request.GetEphemerals("/");
            case GET_ALL_CHILDREN_NUMBER -> new Request.GetAllChildrenNumber("/");
            case WHO_AM_I -> new Request.WhoAmI();
            case FILTERED_LIST -> new KeeperRequest.FilteredList("/", false, Filter.ALL);
            case CHECK_NOT_EXISTS -> new KeeperRequest.CheckNotExists("/b", -1);
            case CREATE_IF_NOT_EXISTS -> new KeeperRequest.CreateIfNotExists("/b", DATA, Acl.OPEN, 0);
            case REMOVE_RECURSIVE -> new KeeperRequest.RemoveRecursive("/a", 10);
            case CHECK_STAT -> new KeeperRequest.CheckStat("/a", -1, client.stat("/a"));
            case TRY_REMOVE -> new KeeperRequest.TryRemove("/a", -1);
            case LIST_WITH_DATA -> new KeeperRequest.ListWithData("/", false, Filter.ALL, true, true);
            case LIST_RECURSIVE -> new KeeperRequest.ListRecursive("/", 10);
            case CREATE_SESSION -> new Request.CreateSession(1000);
            case CLOSE_SESSION -> new Request.CloseSession();
            case NOTIFICATION, ERROR, UNKNOWN -> null;
        };
    }

    @BeforeEach
    void serve() {
        server.preparation = new TxnPreparation(
                server.tree, true, session -> false, WriteFixtures.noReconfig(), WriteFixtures.NO_LIMIT, KEEPER);
        server.clientService.serve(server.now(), server);
        client = server.connected();
        client.answer(TestClient.create(OpCode.CREATE, "/a", 0));
        client.answer(new Request.GetData("/", true));
        client.received();
    }

    @Test
    void eachNumber_hasOneDeclaration() throws IllegalAccessException {
        assertThat(OpType.values())
                .allSatisfy(type -> assertThat(OpType.of(type.code())).isSameAs(type));
        for (Field constant : OpCode.class.getFields()) {
            assertThat(OpType.of(constant.getInt(null)).name()).isEqualTo(constant.getName());
        }
    }

    @ParameterizedTest
    @EnumSource(
            names = {"NOTIFICATION", "ERROR", "UNKNOWN"},
            mode = EnumSource.Mode.EXCLUDE)
    void request_isDecodedAsItWasEncoded(OpType type) {
        Request request = sample(type);
        assertThat(request.opcode()).isEqualTo(type.code());
        assertThat(KeeperRequest.decode(type.code(), request.encode())).isEqualTo(request);
    }

    /** Authentication and the restoring of watches use special xids, and have tests of their own. */
    static Stream<OpType> answeredInOrder() {
        return Arrays.stream(OpType.values())
                .filter(type -> type.kind() != Kind.INTERNAL && type.kind() != Kind.CONNECTION)
                .filter(type -> !type.has(Trait.NOT_ALONE));
    }

    @ParameterizedTest
    @MethodSource("answeredInOrder")
    void request_isAnswered_andHasTheEffectsOfItsKind(OpType type) {
        Request request = sample(type);
        long zxid = server.tree.lastApplied().value();
        long audited = auditedChanges();

        Reply reply = client.answer(request);

        assertThat(reply.err()).isEqualTo(expectedError(type));
        assertThat(server.tree.lastApplied().value() - zxid)
                .as("transactions")
                .isEqualTo(type.kind() == Kind.WRITE || type.kind() == Kind.CLOSE ? 1 : 0);
        assertThat(auditedChanges() - audited).as("audit entries").isEqualTo(type.kind() == Kind.WRITE ? 1 : 0);
        if (reply.err() == ErrorCode.OK) {
            JuteReader body = new JuteReader(encoded(reply.body()));
            assertThat(encoded(Response.decode(type.code(), body))).isEqualTo(encoded(reply.body()));
        }
    }

    static Stream<OpType> largeReads() {
        return Arrays.stream(OpType.values()).filter(type -> type.has(Trait.LARGE_RESPONSE));
    }

    @ParameterizedTest
    @MethodSource("largeReads")
    void largeRead_hasACostEstimate(OpType type) {
        ClientIdentities identities = new ClientIdentities("10.0.0.1", List.of(), 0);
        OutputMemory memory = new OutputMemory(new HeapLedger(MemoryBudget.of(1 << 20, 0), () -> 0));
        assertThat(ReadCostEstimator.of(sample(type), client.sessionId, identities, server.tree, memory))
                .isNotSameAs(ReadCost.SMALL);
    }

    static Stream<OpType> parts() {
        return Arrays.stream(OpType.values())
                .filter(type -> type.has(Trait.IN_MULTI)
                        || type.has(Trait.IN_MULTI_READ)
                        || type.has(Trait.IN_KEEPER_MULTI_READ));
    }

    @ParameterizedTest
    @MethodSource("parts")
    void part_isAnsweredInItsMulti(OpType type) {
        List<Request> parts = List.of(sample(type));

        Reply reply = client.answer(type.has(Trait.IN_MULTI) ? new Request.Multi(parts) : new Request.MultiRead(parts));

        assertThat(((Response.MultiResults) reply.body()).results())
                .singleElement()
                .satisfies(result -> assertThat(result.err()).isEqualTo(expectedError(type)));
    }

    /** Two operations are disabled by default. */
    private static int expectedError(OpType type) {
        if (type == OpType.RECONFIG) {
            return ErrorCode.RECONFIG_DISABLED;
        }
        return type == OpType.CREATE_TTL ? ErrorCode.UNIMPLEMENTED : ErrorCode.OK;
    }

    private long auditedChanges() {
        return server.effects.stream().filter(Effect.Audit.class::isInstance).count();
    }

    private static Bytes encoded(Response response) {
        JuteWriter out = new JuteWriter();
        if (response != null) {
            response.encode(out);
        }
        return out.toBytes();
    }
}

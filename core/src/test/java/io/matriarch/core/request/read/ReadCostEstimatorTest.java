package io.matriarch.core.request.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.request.acl.ClientIdentities;
import io.matriarch.core.request.flow.OutputMemory;
import io.matriarch.core.request.flow.ReadCost;
import io.matriarch.core.request.flow.ReplySize;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** ADR 14: the cost of a read is known before its response is built. */
class ReadCostEstimatorTest {
    private static final int CHILDREN = 20;
    private static final KeeperRequest.Filter ALL = KeeperRequest.Filter.ALL;

    private final Server server = new Server(Server.CONFIG.withAccess(null, ZnodeConfig.DEFAULT.withKeeper(true)));
    private final ClientIdentities identities = new ClientIdentities("10.0.0.1", List.of(), 0);
    private final OutputMemory memory = new OutputMemory(new HeapLedger(MemoryBudget.of(1 << 20, 0), () -> 0));
    private final TestClient client;

    ReadCostEstimatorTest() {
        server.clientService.serve(server.now(), server);
        server.hasFastReaders = true;
        client = server.connected();
        create("/p", 1_000, 0);
        create("/large", 50_000, 0);
        IntStream.range(0, CHILDREN).forEach(i -> create("/p/child-", 500, 3));
    }

    private void create(String path, int dataBytes, int flags) {
        Bytes data = Bytes.wrap(new byte[dataBytes]);
        assertThat(client.err(new Request.Create(OpCode.CREATE, path, data, Acl.OPEN, flags, Request.Create.NO_TTL)))
                .isZero();
    }

    private ReadCost cost(Request read) {
        return ReadCostEstimator.of(read, client.sessionId, identities, server.tree, memory);
    }

    static List<Request> lists() {
        return List.of(
                new Request.GetChildren("/p", false, false),
                new Request.GetEphemerals("/"),
                new KeeperRequest.FilteredList("/p", false, ALL),
                new KeeperRequest.ListWithData("/p", false, ALL, true, false),
                new KeeperRequest.ListWithData("/p", false, ALL, false, true),
                new KeeperRequest.ListWithData("/p", false, ALL, true, true),
                new KeeperRequest.ListRecursive("/p", CHILDREN));
    }

    @ParameterizedTest
    @MethodSource("lists")
    void theEstimateOfAListCoversItsResponse(Request read) {
        long bytes = ReplySize.of(client.answer(read));

        assertThat(ReadCostEstimator.mayBeLarge(read.opcode())).isTrue();
        assertThat(cost(read).heapBytes()).isBetween(bytes, 3 * bytes);
        assertThat(cost(read).znodes()).isEqualTo(CHILDREN);
    }

    @Test
    void smallDataIsCopied_andLargeDataIsShared() {
        ReadCost large = cost(new Request.GetData("/large", false));

        assertThat(ReadCostEstimator.mayBeLarge(OpCode.GET_DATA)).isFalse();
        assertThat(cost(new Request.GetData("/p", false))).isEqualTo(new ReadCost(ReplySize.FIXED_BYTES + 1_000, 0, 0));
        assertThat(large).isEqualTo(new ReadCost(ReplySize.FIXED_BYTES, 0, 50_000));
        assertThat(large.totalBytes()).isEqualTo(ReplySize.FIXED_BYTES + 50_000);
    }

    @Test
    void aclsIdentitiesAndCountsHaveACost() {
        identities.add(List.of(new Id("digest", "u".repeat(5_000))));
        Request acl = new Request.GetAcl("/p");

        assertThat(cost(acl).heapBytes()).isEqualTo(ReplySize.of(client.answer(acl)));
        assertThat(cost(new Request.WhoAmI()).heapBytes()).isBetween(5_000L, 11_000L);
        assertThat(cost(new Request.GetAllChildrenNumber("/p")).znodes()).isGreaterThan(CHILDREN);
    }

    @Test
    void readsThatFailOrFindNothingDoNotWait() {
        IntStream.range(0, 3).forEach(i -> create("/p/" + "n".repeat(100_000), 0, 2));

        assertThat(List.<Request>of(
                        new Request.GetData("/absent", false),
                        new Request.GetAcl("/absent"),
                        new Request.GetChildren("/absent", false, false),
                        new Request.GetChildren("/p", false, false),
                        new Request.GetAllChildrenNumber("/absent"),
                        new Request.GetAllChildrenNumber("/large"),
                        new KeeperRequest.FilteredList("/absent", false, ALL),
                        new Request.Exists("/large", false)))
                .map(this::cost)
                .containsOnly(ReadCost.SMALL);
    }

    @Test
    void aMultiReadAddsUpItsParts_untilItIsTooLarge() {
        Request list = new Request.GetChildren("/p", false, false);
        long listBytes = cost(list).heapBytes();

        assertThat(cost(new Request.MultiRead(List.of(list, new Request.GetData("/large", false)))))
                .isEqualTo(new ReadCost(
                        listBytes + 2 * (ReplySize.FIXED_BYTES + ReplySize.RESULT_BYTES), CHILDREN, 50_000));
        assertThat(cost(new Request.MultiRead(Collections.nCopies(10_000, list)))
                        .heapBytes())
                .isBetween(memory.maxResponseBytes(), memory.maxResponseBytes() + 2 * listBytes);
    }

    @Test
    void theDataOfVeryManyChildrenIsBoundedByTheTreeInsteadOfAddedUp() {
        Request list = new KeeperRequest.ListWithData("/p", false, ALL, false, true);
        IntStream.range(CHILDREN, 2_048).forEach(i -> create("/p/", 0, 2));
        long weighedBytes = cost(list).heapBytes();
        create("/p/", 0, 2);

        assertThat(cost(list).heapBytes() - weighedBytes).isBetween(50_000L, server.tree.approximateDataBytes());
    }
}

package io.matriarch.core.request.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.port.Effect;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.request.write.WriteFixtures;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Stat;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.KeeperRequest.Filter;
import io.matriarch.wire.client.KeeperResponse;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.OpResult;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Runs random Keeper operations on one server, and their equivalents in standard requests on a server without the extensions. Responses,
 * watch events and trees must be equal. The first server gets its writes in batches, so that it prepares them against pending changes.
 *
 * <p>{@code -Dmatriarch.seeds=N} runs it longer.
 */
class KeeperEquivalenceTest {
    private static final int SEEDS = Integer.getInteger("matriarch.seeds", 60);
    private static final int FIRST_SEED = Integer.getInteger("matriarch.seed", 0);
    private static final Request NOTHING = new Request.Check("/", -1);
    private static final Request FAILURE = new Request.Check("/never", -1);

    private Random random = new Random(0);
    private TestClient keeper;
    private TestClient standard;

    @Test
    void eachOperationEqualsItsStandardRequests() {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            random = new Random(seed);
            keeper = KeeperOperationsTest.serving(
                            ZnodeConfig.DEFAULT.withKeeper(true), WriteFixtures.NO_LIMIT, MemoryBudget.UNLIMITED)
                    .connected();
            standard = Server.serving().connected();
            keeper.answer(new Request.AddWatch("/", 1));
            standard.answer(new Request.AddWatch("/", 1));
            for (int round = 0; round < 30; round++) {
                compareWrites("seed " + seed);
                compareReads("seed " + seed);
            }
            assertThat(events(keeper)).as("seed %d", seed).isEqualTo(events(standard));
        }
    }

    private void compareWrites(String seed) {
        List<String> expected = new ArrayList<>();
        for (int left = 1 + random.nextInt(8); left > 0; left--) {
            Request write = write();
            if (write instanceof KeeperRequest.CheckStat
                    || write instanceof KeeperRequest.CheckNotExists
                    || !(write instanceof KeeperRequest op)
                    || random.nextBoolean()) {
                expected.add(multi(write, random.nextInt(4) == 0 ? recreate(write) : TestClient.set("/", -1)));
            } else {
                int err = apply(write, List.of()).get(0);
                boolean hasPath = err == 0 && write instanceof KeeperRequest.CreateIfNotExists;
                expected.add("#" + keeper.send(write) + " " + err + (hasPath ? " " + op.path() : ""));
            }
        }
        keeper.server.settle();
        assertThat(keeper.received().stream().filter(line -> line.startsWith("#")))
                .as(seed)
                .isEqualTo(expected);
        assertThat(keeper.server.tree.digest()).as(seed).isEqualTo(standard.server.tree.digest());
        assertThat(keeper.server.tree.digestMismatches()).as(seed).isZero();
    }

    /** Sends a multi of two parts, and returns the expected reply. */
    private String multi(Request first, Request last) {
        List<Integer> errors = apply(first, List.of(last));
        int xid = keeper.send(new Request.Multi(List.of(first, last)));
        if (errors.get(0) != 0 || errors.get(1) != 0) {
            return "#" + xid + " 0 [-1:" + errors.get(0) + ", -1:" + errors.get(1) + "]";
        }
        return "#" + xid + " 0 [" + first.opcode() + ":0, " + last.opcode() + ":0]";
    }

    private Request recreate(Request first) {
        return TestClient.create(OpCode.CREATE, first instanceof KeeperRequest op ? op.path() : path(), 0);
    }

    /** Applies the equivalent of {@code first} and then {@code rest} as one multi. Returns the errors of the first and the last. */
    private List<Integer> apply(Request first, List<Request> rest) {
        List<Request> ops = new ArrayList<>();
        int err = translate(first, ops);
        if (ops.isEmpty()) {
            ops.add(err == 0 ? NOTHING : FAILURE);
        }
        ops.addAll(rest);
        List<OpResult> results =
                ((Response.MultiResults) standard.answer(new Request.Multi(ops)).body()).results();
        return List.of(
                err != 0 ? err : results.get(0).err(),
                results.get(results.size() - 1).err());
    }

    /** Adds the standard writes for {@code op}, chosen by standard reads. Returns the error if the reads show that it fails. */
    private int translate(Request op, List<Request> ops) {
        Stat stat = op instanceof KeeperRequest extension ? stat(extension.path()) : null;
        if (op instanceof KeeperRequest.CreateIfNotExists create && stat == null) {
            ops.add(create.create());
        } else if (op instanceof KeeperRequest.TryRemove remove && hasVersion(stat, remove.version())) {
            ops.addAll(stat.numChildren() == 0 ? List.of(new Request.Delete(remove.path(), -1)) : List.of());
        } else if (op instanceof KeeperRequest.RemoveRecursive remove && stat != null) {
            List<String> paths = subtree(remove.path());
            if (paths.size() > remove.limit()) {
                return ErrorCode.NOT_EMPTY;
            }
            paths.forEach(path -> ops.add(0, new Request.Delete(path, -1)));
        } else if (op instanceof KeeperRequest.CheckNotExists check) {
            return hasVersion(stat, check.version()) ? ErrorCode.NODE_EXISTS : 0;
        } else if (op instanceof KeeperRequest.CheckStat check) {
            boolean isSame = check.stat().equals(stat) || check.stat().equals(KeeperChecks.ANY_STAT);
            int ifPresent = isSame && hasVersion(stat, check.version()) ? 0 : ErrorCode.BAD_VERSION;
            return stat == null ? ErrorCode.NO_NODE : ifPresent;
        } else if (!(op instanceof KeeperRequest)) {
            ops.add(op);
        }
        return 0;
    }

    private void compareReads(String seed) {
        String path = random.nextInt(10) == 0 ? "/" : path();
        Filter filter = Filter.values()[random.nextInt(3)];
        boolean withStat = random.nextBoolean();
        boolean withData = random.nextBoolean();
        int limit = random.nextInt(12);
        List<Request> reads = List.of(
                new KeeperRequest.FilteredList(path, false, filter),
                new KeeperRequest.ListWithData(path, false, filter, withStat, withData),
                new KeeperRequest.ListRecursive(path, limit));
        List<Reply> alone = reads.stream().map(keeper::answer).toList();
        List<OpResult> together = ((Response.MultiResults)
                        keeper.answer(new Request.MultiRead(reads)).body())
                .results();
        Stat stat = stat(path);
        assertThat(alone).as(seed).extracting(Reply::err).containsOnly(stat == null ? ErrorCode.NO_NODE : 0);
        assertThat(together)
                .as(seed)
                .extracting(OpResult::err)
                .containsOnly(alone.get(0).err());
        if (stat != null) {
            List<String> paths = children(path).stream()
                    .filter(child ->
                            filter == Filter.ALL || (stat(child).ephemeralOwner() != 0) == (filter == Filter.EPHEMERAL))
                    .toList();
            List<String> names =
                    paths.stream().map(child -> child.replaceAll(".*/", "")).toList();
            List<Response> expected = List.of(
                    new Response.ChildrenWithStat(names, stat),
                    new KeeperResponse.ChildrenWithData(
                            names,
                            stat,
                            paths.stream()
                                    .filter(child -> withStat)
                                    .map(this::stat)
                                    .toList(),
                            paths.stream()
                                    .filter(child -> withData)
                                    .map(this::data)
                                    .toList()),
                    new KeeperResponse.Descendants(
                            subtree(path).stream().skip(1).limit(limit).toList()));
            assertThat(alone.stream().map(Reply::body)).as(seed).isEqualTo(expected);
            assertThat(together.stream().map(OpResult::body)).as(seed).isEqualTo(expected);
        }
        Request check = check();
        assertThat(keeper.err(check)).as(seed).isEqualTo(translate(check, new ArrayList<>()));
    }

    private Request write() {
        return switch (random.nextInt(12)) {
            case 0 -> new KeeperRequest.TryRemove(path(), random.nextInt(3) - 1);
            case 1 -> new KeeperRequest.RemoveRecursive(path(), random.nextInt(10));
            case 2, 3 -> check();
            case 4 -> TestClient.set(path(), -1);
            default -> ensure();
        };
    }

    private Request ensure() {
        Bytes data = random.nextBoolean() ? null : Bytes.utf8("v" + random.nextInt(100));
        return new KeeperRequest.CreateIfNotExists(path(), data, Acl.OPEN, random.nextInt(8) == 0 ? 1 : 0);
    }

    private Request check() {
        String path = path();
        int version = random.nextInt(3) - 1;
        Stat stat = stat(random.nextInt(4) == 0 ? path() : path);
        return random.nextBoolean()
                ? new KeeperRequest.CheckNotExists(path, version)
                : new KeeperRequest.CheckStat(path, version, stat == null ? KeeperChecks.ANY_STAT : stat);
    }

    private String path() {
        StringBuilder path = new StringBuilder();
        for (int depth = 1 + random.nextInt(3); depth > 0; depth--) {
            path.append(random.nextBoolean() ? "/a" : "/ab");
        }
        return path.toString();
    }

    private static boolean hasVersion(@Nullable Stat stat, int version) {
        return stat != null && (version == -1 || version == stat.version());
    }

    private @Nullable Stat stat(String path) {
        return standard.answer(new Request.Exists(path, false)).body() instanceof Response.StatOnly found
                ? found.stat()
                : null;
    }

    private Bytes data(String path) {
        Bytes data = ((Response.Data)
                        standard.answer(new Request.GetData(path, false)).body())
                .data();
        return data == null ? Bytes.EMPTY : data;
    }

    private List<String> children(String path) {
        Response.Children children = (Response.Children)
                standard.answer(new Request.GetChildren(path, false, false)).body();
        return children.names().stream()
                .map(name -> (path.equals("/") ? "" : path) + "/" + name)
                .toList();
    }

    private List<String> subtree(String root) {
        List<String> paths = new ArrayList<>(List.of(root));
        for (int i = 0; i < paths.size(); i++) {
            paths.addAll(children(paths.get(i)));
        }
        return paths;
    }

    /** The events by zxid. Within one transaction, the order of siblings is not specified. */
    private static List<String> events(TestClient client) {
        return client.server.effects.stream()
                .flatMap(effect -> effect instanceof Effect.SendReply sent ? Stream.of(sent.reply()) : Stream.empty())
                .filter(reply -> reply.xid() == Reply.XID_WATCH)
                .map(reply -> reply.zxid() + " " + TestClient.text(reply))
                .sorted()
                .toList();
    }
}

package io.matriarch.console.znode;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.batch.ChildPage;
import io.matriarch.admin.batch.SubtreeDeletion;
import io.matriarch.admin.report.Outcome;
import io.matriarch.console.request.ApiException;
import io.matriarch.console.request.JsonList;
import io.matriarch.console.request.ReadLimit;
import io.matriarch.console.request.RequestParameters;
import io.matriarch.console.request.WriteLimit;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.json.Json;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.text.Hex;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles the API's write requests. Updates and deletes carry the expected version to prevent lost updates; -1 matches any version.
 *
 * <p>The failure of a write is an {@link ApiException} with its outcome. A {@link KeeperException} comes from a read before the write.
 */
public final class Writes {
    /** Logging configurations refer to this name. */
    private static final Logger LOG = LoggerFactory.getLogger("io.matriarch.cli.console.Writes");

    /** This many operations fit into one transaction with the server's default limits. */
    private static final int MAX_MULTI_OPS = 1000;

    /** The most znodes that Keeper's removeRecursive deletes. */
    private static final int MAX_ATOMIC_ZNODES = 12_000;

    private static final int MAX_ACL_ENTRIES = 10_000;
    /** An upper bound on what a delete adds to a multi request, apart from its path. */
    private static final int DELETE_OVERHEAD_BYTES = 40;

    private static final Set<String> OP_FIELDS = Set.of("op", "path", "version", "data", "encoding", "acl");
    private static final Set<String> ACL_FIELDS = Set.of("scheme", "id", "perms");

    private final WriteLimit limit;

    public Writes(WriteLimit limit) {
        this.limit = limit;
    }

    /** Handles a write to the endpoint {@code what}: znode, acl or multi. */
    public ObjectNode answer(BatchClient client, String what, String path, HttpRequest request, Bytes body)
            throws ApiException, KeeperException, InterruptedException {
        String method = request.method();
        if (what.equals("multi") && method.equals("POST")) {
            return multi(client, body);
        } else if (what.equals("acl") && method.equals("PUT")) {
            List<ACL> acl = JsonList.parse(body, MAX_ACL_ENTRIES, ACL_FIELDS, Writes::acl);
            int version = version(request);
            return update(
                    client,
                    path,
                    request,
                    new SetACLRequest(path, acl, version),
                    () -> client.setACL(path, acl, version));
        } else if (!what.equals("znode")) {
            throw new ApiException(405, "BAD_METHOD", method + " is not supported for " + what);
        }
        return switch (method) {
            case "POST" -> create(client, path, request, body);
            case "PUT" -> set(client, path, body.toByteArray(), request);
            case "DELETE" -> delete(client, path, request);
            default -> throw new ApiException(405, "BAD_METHOD", method + " is not supported for znodes");
        };
    }

    private ObjectNode set(ZooKeeper client, String path, byte[] data, HttpRequest request)
            throws ApiException, KeeperException, InterruptedException {
        int version = version(request);
        return update(
                client,
                path,
                request,
                new SetDataRequest(path, data, version),
                () -> client.setData(path, data, version));
    }

    private ObjectNode update(
            ZooKeeper client, String path, HttpRequest request, Record record, WriteLimit.Write<Stat> write)
            throws ApiException, KeeperException, InterruptedException {
        Long czxid = requireSameZnode(client, path, request);
        Stat stat = limit.send(path, record, write);
        ObjectNode result = stat(path, stat);
        if (czxid != null && stat.getCzxid() != czxid) {
            result.putArray("warnings")
                    .add("Another client created " + path + " again during the write, which changed the new znode.");
        }
        return result;
    }

    /**
     * Compares the znode with the request's czxid, and returns that; null if there is none. A version does not identify a znode, because it
     * starts at 0 after each create. The protocol has no condition on the czxid, so the check precedes the write by one round trip.
     */
    private static @Nullable Long requireSameZnode(ZooKeeper client, String path, HttpRequest request)
            throws ApiException, KeeperException, InterruptedException {
        String text = request.parameter("czxid");
        if (text == null) {
            return null;
        } else if (!text.matches("0x[0-9a-f]{1,16}")) {
            throw ApiException.badRequest("czxid must be a hexadecimal zxid, such as 0x100000002, not '" + text + "'");
        }
        long czxid = Long.parseUnsignedLong(text.substring(2), 16);
        sync(client);
        if (existing(client, path).getCzxid() != czxid) {
            throw new ApiException(
                    409,
                    "RECREATED",
                    path + " was deleted and created again after " + Hex.of(czxid) + "; read it again");
        }
        return czxid;
    }

    private static Stat existing(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        Stat stat = client.exists(path, false);
        if (stat == null) {
            throw KeeperException.create(KeeperException.Code.NONODE, path);
        }
        return stat;
    }

    /** Waits until the client's server has applied the writes that the leader has received so far. */
    public static void sync(ZooKeeper client) throws KeeperException {
        CompletableFuture<Integer> result = new CompletableFuture<>();
        client.sync("/", (code, path, context) -> result.complete(code), null);
        KeeperException.Code code = KeeperException.Code.get(result.join());
        if (code != KeeperException.Code.OK) {
            throw KeeperException.create(code);
        }
    }

    private ObjectNode stat(String path, Stat stat) {
        ObjectNode node = Json.MAPPER.createObjectNode().put("path", path);
        ZnodeJson.stat(node, stat);
        return node;
    }

    private static int version(HttpRequest request) throws ApiException {
        if (request.parameter("version") == null) {
            throw ApiException.badRequest("version is missing: pass the expected version, or -1 for any");
        }
        return RequestParameters.number(request, "version", -1);
    }

    /** Ephemeral znodes are not offered: they would belong to the console's short-lived session. */
    private ObjectNode create(ZooKeeper client, String path, HttpRequest request, Bytes body)
            throws ApiException, KeeperException, InterruptedException {
        boolean isSequential = "true".equals(request.parameter("sequential"));
        boolean isContainer = "true".equals(request.parameter("container"));
        CreateMode mode = isSequential
                ? CreateMode.PERSISTENT_SEQUENTIAL
                : isContainer ? CreateMode.CONTAINER : CreateMode.PERSISTENT;
        Stat stat = new Stat();
        byte[] data = body.toByteArray();
        List<ACL> acl = new NewAcls(client).of(path, RequestParameters.parameter(request, "acl", ""));
        String made = limit.send(
                path,
                new CreateRequest(path, data, acl, mode.toFlag()),
                () -> client.create(path, data, acl, mode, stat));
        return stat(made, stat);
    }

    private ObjectNode delete(BatchClient client, String path, HttpRequest request)
            throws ApiException, KeeperException, InterruptedException {
        int version = version(request);
        requireSameZnode(client, path, request);
        ObjectNode result = Json.MAPPER.createObjectNode().put("path", path);
        if ("true".equals(request.parameter("recursive"))) {
            return result.put("deleted", deleteAll(client, path, version, request));
        }
        return limit.send(path, new DeleteRequest(path, version), () -> {
            client.delete(path, version);
            return result.put("deleted", 1);
        });
    }

    /** Deletes a subtree. One that does not fit into a transaction is deleted in steps, with {@code path} itself last. */
    private long deleteAll(BatchClient client, String path, int version, HttpRequest request)
            throws ApiException, KeeperException, InterruptedException {
        Stat stat = existing(client, path);
        if (version >= 0 && stat.getVersion() != version) {
            throw KeeperException.create(KeeperException.Code.BADVERSION, path);
        } else if (path.equals("/") || path.equals("/zookeeper")) {
            throw ApiException.badRequest(path + " is reserved and cannot be deleted");
        }
        int count = client.getAllChildrenNumber(path);
        request.reserveMemory((long) Math.min(count, MAX_ATOMIC_ZNODES) * (ReadLimit.BYTES_PER_NAME + path.length()));
        OptionalInt atomically = OptionalInt.empty();
        try {
            if (count < MAX_ATOMIC_ZNODES) {
                atomically = tryRemoveRecursive(client, path, version, count);
            }
            if (atomically.isEmpty() && count < MAX_MULTI_OPS) {
                atomically = tryDeleteInOneMulti(client, path, version);
            }
        } catch (KeeperException e) {
            throw ApiException.ofWrite(e, path);
        }
        return atomically.isPresent() ? atomically.getAsInt() : deleteInSteps(client, path, version);
    }

    /** A denied removeRecursive does not name the znode at fault. A multi does, and is equally atomic. */
    private OptionalInt tryRemoveRecursive(BatchClient client, String path, int version, int count)
            throws ApiException, KeeperException, InterruptedException {
        try {
            return client.tryDeleteSubtree(path, version);
        } catch (KeeperException.NoAuthException e) {
            OptionalInt deleted =
                    count < MAX_MULTI_OPS ? tryDeleteInOneMulti(client, path, version) : OptionalInt.empty();
            if (deleted.isEmpty()) {
                throw ApiException.of(new KeeperException.NoAuthException(), path + " or a znode below it");
            }
            return deleted;
        }
    }

    private static long deleteInSteps(ZooKeeper client, String path, int version)
            throws ApiException, InterruptedException {
        SubtreeDeletion deletion = new SubtreeDeletion(
                client,
                path,
                version,
                MAX_MULTI_OPS,
                deleted -> {},
                warning -> LOG.warn("Recursive delete: {}", warning));
        try {
            deletion.run();
        } catch (KeeperException e) {
            ApiException cause = ApiException.of(e, path);
            Outcome outcome = deletion.outcome();
            if (outcome == Outcome.NOT_DONE) {
                throw cause;
            } else if (outcome != Outcome.DONE) {
                String message = String.format(
                        Locale.ROOT,
                        "Deleted %s%,d znodes below %s, and then stopped: %s",
                        outcome == Outcome.UNKNOWN ? "at least " : "",
                        deletion.deleted(),
                        path,
                        cause.getMessage());
                throw new ApiException(cause.status(), cause.code(), message, outcome);
            }
        }
        return deletion.deleted();
    }

    /** Returns empty if the subtree does not fit into one request, or has changed since it was listed. */
    private OptionalInt tryDeleteInOneMulti(ZooKeeper client, String path, int version)
            throws KeeperException, InterruptedException {
        List<String> all =
                ChildPage.smallSubtree(client, path, limit.maxBytes()).orElse(List.of());
        List<Op> ops = new ArrayList<>();
        long bytes = 0;
        for (int i = all.size() - 1; i >= 0; i--) {
            bytes += DELETE_OVERHEAD_BYTES + all.get(i).getBytes(StandardCharsets.UTF_8).length;
            ops.add(Op.delete(all.get(i), i == 0 ? version : -1));
        }
        if (ops.isEmpty() || bytes > limit.maxBytes()) {
            return OptionalInt.empty();
        }
        try {
            return OptionalInt.of(execute(client, ops).size());
        } catch (KeeperException.NoNodeException | KeeperException.NotEmptyException e) {
            return OptionalInt.empty();
        }
    }

    // --- multi ---

    /** A valid operation. A create still needs its ACL. */
    private interface PlannedOp {
        Op complete(NewAcls acls) throws ApiException, KeeperException, InterruptedException;
    }

    private ObjectNode multi(ZooKeeper client, Bytes body) throws ApiException, KeeperException, InterruptedException {
        List<PlannedOp> planned = JsonList.parse(body, MAX_MULTI_OPS, OP_FIELDS, Writes::op);
        if (planned.isEmpty()) {
            throw ApiException.badRequest("the body must be a list of 1 to " + MAX_MULTI_OPS + " operations");
        }
        NewAcls acls = new NewAcls(client);
        List<Op> ops = new ArrayList<>();
        for (PlannedOp op : planned) {
            ops.add(op.complete(acls));
        }
        ObjectNode root = Json.MAPPER.createObjectNode();
        ArrayNode results = root.putArray("results");
        for (OpResult result : limit.send("/", new MultiOperationRecord(ops), () -> execute(client, ops))) {
            ObjectNode node = results.addObject();
            if (result instanceof OpResult.CreateResult created) {
                node.put("path", created.getPath());
            } else if (result instanceof OpResult.SetDataResult set) {
                node.put("version", set.getStat().getVersion());
            }
        }
        return root;
    }

    /** Adds the path of the failed operation, which the client's exception lacks. */
    private static List<OpResult> execute(ZooKeeper client, List<Op> ops) throws KeeperException, InterruptedException {
        try {
            return client.multi(ops);
        } catch (KeeperException e) {
            List<OpResult> results = Objects.requireNonNullElse(e.getResults(), List.of());
            for (int i = 0; i < results.size(); i++) {
                if (results.get(i) instanceof OpResult.ErrorResult error
                        && error.getErr() == e.code().intValue()) {
                    throw KeeperException.create(e.code(), ops.get(i).getPath());
                }
            }
            throw e;
        }
    }

    private static PlannedOp op(JsonNode one) throws ApiException {
        String path = text(one, "path");
        RequestParameters.requirePath(path);
        boolean isCreation = text(one, "op").equals("create");
        JsonNode expected = one.path("version");
        if (!isCreation && !(expected.isNumber() && expected.asIntOpt().isPresent())) {
            throw ApiException.badRequest(
                    "an operation on " + path + " has no version: pass the expected version, or -1 for any");
        }
        int version = expected.asInt(0);
        return switch (text(one, "op")) {
            case "create" -> {
                byte[] data = data(one);
                String acl = text(one, "acl");
                yield acls -> Op.create(path, data, acls.of(path, acl), CreateMode.PERSISTENT);
            }
            case "set" -> {
                byte[] data = data(one);
                yield _ -> Op.setData(path, data, version);
            }
            case "delete" -> _ -> Op.delete(path, version);
            case "check" -> _ -> Op.check(path, version);
            default -> throw ApiException.badRequest("op must be create, set, delete or check");
        };
    }

    private static byte[] data(JsonNode one) throws ApiException {
        String text = text(one, "data");
        try {
            return text(one, "encoding").equals("base64")
                    ? Base64.getDecoder().decode(text)
                    : text.getBytes(StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("data is not valid base64");
        }
    }

    private static ACL acl(JsonNode one) throws ApiException {
        if (one.path("perms").isNull()) {
            throw ApiException.badRequest("perms may contain only the letters cdrwa");
        }
        return NewAcls.entry(text(one, "scheme"), text(one, "id"), text(one, "perms"));
    }

    /** Returns "" for a field that is missing or null. */
    private static String text(JsonNode one, String field) {
        return one.path(field).asString("");
    }
}

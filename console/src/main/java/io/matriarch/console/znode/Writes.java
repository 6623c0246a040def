package io.matriarch.console.znode;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.batch.ChildPage;
import io.matriarch.admin.batch.SubtreeDeletion;
import io.matriarch.console.request.ApiException;
import io.matriarch.console.request.JsonList;
import io.matriarch.console.request.ReadLimit;
import io.matriarch.console.request.RequestParameters;
import io.matriarch.console.request.WriteLimit;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.json.Json;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Permission;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Handles the API's write requests. Updates and deletes carry the expected version to prevent lost updates; -1 matches any version. */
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

    private static final Set<String> OP_FIELDS = Set.of("op", "path", "version", "data", "encoding");
    private static final Set<String> ACL_FIELDS = Set.of("scheme", "id", "perms");

    private final WriteLimit limit;

    public Writes(WriteLimit limit) {
        this.limit = limit;
    }

    /** Handles a write to the endpoint {@code what}: znode, acl or multi. */
    public JsonNode answer(BatchClient client, String what, String path, HttpRequest request, Bytes body)
            throws ApiException, KeeperException, InterruptedException {
        String method = request.method();
        if (what.equals("multi") && method.equals("POST")) {
            return multi(client, body);
        } else if (what.equals("acl") && method.equals("PUT")) {
            List<ACL> acl = JsonList.parse(body, MAX_ACL_ENTRIES, ACL_FIELDS, Writes::acl);
            int version = version(request);
            return stat(
                    path, limit.send(new SetACLRequest(path, acl, version), () -> client.setACL(path, acl, version)));
        } else if (!what.equals("znode")) {
            throw new ApiException(405, "BAD_METHOD", method + " is not supported for " + what);
        }
        return switch (method) {
            case "POST" -> create(client, path, request, body);
            case "PUT" -> set(client, path, body.toByteArray(), version(request));
            case "DELETE" -> delete(client, path, request);
            default -> throw new ApiException(405, "BAD_METHOD", method + " is not supported for znodes");
        };
    }

    private ObjectNode set(ZooKeeper client, String path, byte[] data, int version)
            throws ApiException, KeeperException, InterruptedException {
        return stat(
                path, limit.send(new SetDataRequest(path, data, version), () -> client.setData(path, data, version)));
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
        String made = limit.send(
                new CreateRequest(path, data, Ids.OPEN_ACL_UNSAFE, mode.toFlag()),
                () -> client.create(path, data, Ids.OPEN_ACL_UNSAFE, mode, stat));
        return stat(made, stat);
    }

    private ObjectNode delete(BatchClient client, String path, HttpRequest request)
            throws ApiException, KeeperException, InterruptedException {
        int version = version(request);
        ObjectNode result = Json.MAPPER.createObjectNode().put("path", path);
        if ("true".equals(request.parameter("recursive"))) {
            return result.put("deleted", deleteAll(client, path, version, request));
        }
        client.delete(path, version);
        return result.put("deleted", 1);
    }

    /** Deletes a subtree. One that does not fit into a transaction is deleted in steps, with {@code path} itself last. */
    private long deleteAll(BatchClient client, String path, int version, HttpRequest request)
            throws ApiException, KeeperException, InterruptedException {
        Stat stat = client.exists(path, false);
        if (stat == null) {
            throw KeeperException.create(KeeperException.Code.NONODE, path);
        } else if (version >= 0 && stat.getVersion() != version) {
            throw KeeperException.create(KeeperException.Code.BADVERSION, path);
        } else if (path.equals("/") || path.equals("/zookeeper")) {
            throw ApiException.badRequest(path + " is reserved and cannot be deleted");
        }
        int count = client.getAllChildrenNumber(path);
        request.reserveMemory((long) Math.min(count, MAX_ATOMIC_ZNODES) * (ReadLimit.BYTES_PER_NAME + path.length()));
        OptionalInt atomically =
                count < MAX_ATOMIC_ZNODES ? client.tryDeleteSubtree(path, version) : OptionalInt.empty();
        if (atomically.isEmpty() && count < MAX_MULTI_OPS) {
            atomically = tryDeleteInOneMulti(client, path, version);
        }
        if (atomically.isPresent()) {
            return atomically.getAsInt();
        }
        SubtreeDeletion deletion = new SubtreeDeletion(
                client,
                path,
                version,
                MAX_MULTI_OPS,
                deleted -> {},
                warning -> LOG.warn("Recursive delete: {}", warning));
        deletion.run();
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
            return OptionalInt.of(client.multi(ops).size());
        } catch (KeeperException.NoNodeException | KeeperException.NotEmptyException e) {
            return OptionalInt.empty();
        }
    }

    // --- multi ---

    private ObjectNode multi(ZooKeeper client, Bytes body) throws ApiException, KeeperException, InterruptedException {
        List<Op> ops = JsonList.parse(body, MAX_MULTI_OPS, OP_FIELDS, Writes::op);
        if (ops.isEmpty()) {
            throw ApiException.badRequest("the body must be a list of 1 to " + MAX_MULTI_OPS + " operations");
        }
        ObjectNode root = Json.MAPPER.createObjectNode();
        ArrayNode results = root.putArray("results");
        for (OpResult result : limit.send(new MultiOperationRecord(ops), () -> execute(client, ops))) {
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

    private static Op op(JsonNode one) throws ApiException {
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
            case "create" -> Op.create(path, data(one), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            case "set" -> Op.setData(path, data(one), version);
            case "delete" -> Op.delete(path, version);
            case "check" -> Op.check(path, version);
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
        String letters = text(one, "perms");
        if (one.path("perms").isNull() || letters.chars().anyMatch(letter -> Permission.LETTERS.indexOf(letter) < 0)) {
            throw ApiException.badRequest("perms may contain only the letters cdrwa");
        }
        return new ACL(Permission.bits(letters), new Id(text(one, "scheme"), text(one, "id")));
    }

    /** Returns "" for a field that is missing or null. */
    private static String text(JsonNode one, String field) {
        return one.path(field).asString("");
    }
}

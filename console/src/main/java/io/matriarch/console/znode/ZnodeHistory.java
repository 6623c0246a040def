package io.matriarch.console.znode;

import io.matriarch.admin.connection.Credentials;
import io.matriarch.console.request.ApiException;
import io.matriarch.server.admin.PageServer;
import io.matriarch.server.history.HistoryPage;
import io.matriarch.server.history.SessionClient;
import io.matriarch.server.history.ZnodeChange;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.Hex;
import io.matriarch.wire.txn.TxnHeader;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The {@code history} endpoint: past changes to a subtree, from the log of the server that hosts the console. */
public final class ZnodeHistory {
    /** An estimate of the heap that one change takes as a JSON tree. */
    private static final int BYTES_PER_CHANGE = 1_000;

    private final @Nullable PageServer server;

    /** @param server null for a standalone console */
    public ZnodeHistory(@Nullable PageServer server) {
        this.server = server;
    }

    public boolean isAvailable() {
        return server != null;
    }

    /**
     * Returns one page.
     *
     * @param client the caller's session
     * @param until the newest zxid to return; null for the present
     */
    public JsonNode page(
            ZooKeeper client, List<Credentials> caller, String path, @Nullable String until, LongConsumer reserveMemory)
            throws ApiException, KeeperException, InterruptedException {
        PageServer host = host(client);
        Zxid newest = until == null ? null : zxid("until", until);
        try {
            HistoryPage page =
                    host.history(ChangeLog.proofs(caller), path, newest).get();
            reserveMemory.accept((long) page.changes().size() * BYTES_PER_CHANGE);
            return json(path, page);
        } catch (ExecutionException e) {
            throw unavailable(e);
        }
    }

    /** Returns the data that the transaction {@code zxid} wrote to {@code path}. */
    public JsonNode data(ZooKeeper client, List<Credentials> caller, String path, String zxid)
            throws ApiException, KeeperException, InterruptedException {
        Bytes data;
        try {
            data = host(client)
                    .dataAt(ChangeLog.proofs(caller), path, zxid("zxid", zxid))
                    .get();
        } catch (ExecutionException e) {
            throw unavailable(e);
        }
        if (data == null) {
            throw new ApiException(
                    404, "NO_WRITE", "the log has no write to " + path + " at " + zxid + " that you may read");
        }
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        ZnodeJson.data(node, data.toByteArray());
        return node;
    }

    private PageServer host(ZooKeeper client) throws ApiException, KeeperException, InterruptedException {
        if (server == null) {
            throw new ApiException(
                    403,
                    "NO_HISTORY",
                    "the history is available only on a server's admin port; run 'matriarch history' instead");
        }
        try {
            // The log is read without the session, so check that the client port would serve this caller.
            client.exists("/", false);
        } catch (KeeperException.NoAuthException e) {
            // The caller is admitted. The ACL of each znode decides the rest.
        }
        return server;
    }

    private static Zxid zxid(String parameter, String text) throws ApiException {
        if (!text.matches("0x[0-9a-f]{1,15}")) {
            throw ApiException.badRequest(parameter + " must be a zxid, such as 0x500000003, not '" + text + "'");
        }
        return new Zxid(Long.decode(text));
    }

    @SuppressWarnings("NullAway") // predates the check
    private static ApiException unavailable(ExecutionException e) {
        return new ApiException(
                503,
                "NO_SERVER",
                "cannot read the history: "
                        + (e.getCause() instanceof TimeoutException
                                ? "the server did not respond in time"
                                : e.getCause().getMessage())
                        + "; retry, use another server, or run 'matriarch history'");
    }

    private static JsonNode json(String path, HistoryPage page) {
        Map<Long, List<SessionClient>> clients = page.clients();
        ObjectNode answer = JsonNodeFactory.instance
                .objectNode()
                .put("path", path)
                .put("older", page.older() == null ? null : page.older().toString())
                .put("showsClients", clients != null);
        ArrayNode gaps = answer.putArray("gaps");
        page.gaps().forEach(gap -> gaps.add(gap.toString()));
        ArrayNode changes = answer.putArray("changes");
        for (ZnodeChange change : page.changes()) {
            TxnHeader header = change.header();
            SessionClient client = clients == null
                    ? null
                    : SessionClient.of(
                            clients.getOrDefault(header.clientId(), List.of()), header.zxid(), header.cxid());
            ObjectNode node = changes.addObject()
                    .put("timeMillis", header.timeMillis())
                    .put("zxid", header.zxid().toString())
                    .put("operation", change.operation().label())
                    .put("path", change.path())
                    .put(
                            "detail",
                            change.detail() == null ? null : change.detail().label())
                    .put("multi", change.isInMulti())
                    .put("session", header.clientId() == 0 ? null : Hex.of(header.clientId()))
                    .put("address", client == null ? null : client.address());
            (client == null ? List.<String>of() : client.users()).forEach(node.putArray("users")::add);
            change.aclText().forEach(node.putArray("acl")::add);
        }
        return answer;
    }
}

package io.matriarch.console.znode;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.console.request.ReadLimit;
import io.matriarch.server.json.Json;
import io.matriarch.wire.ZnodePath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads single znodes and pages of children for the API. */
public final class Znodes {
    private static final int MAX_PAGE = 1000;
    /** Lists with more names than this are slow to fetch, so they are cached for the next page. */
    private static final int MANY = 1000;

    private static final int MAX_KEPT = 4;
    /** The API lists permissions in the order of their bits, unlike zkCli. */
    private static final String LETTERS = "rwcda";

    /** A cached list of children. It is valid only for the same session, cversion and ACL version. */
    private record Names(long sessionId, int childrenVersion, int aclVersion, List<String> sorted) {}

    private final Map<String, Names> kept = new LinkedHashMap<>(16, 0.75f, true);

    /** The limit of the names in all cached lists. Guarded by {@link #kept}. */
    private long maxKeptNames;

    /** Limits the cache. The latest list may take eight times as much, which is half of what its request could reserve. */
    public void limitCache(long bytes) {
        synchronized (kept) {
            maxKeptNames = bytes / ReadLimit.BYTES_PER_NAME;
            trim();
        }
    }

    private void trim() {
        while (kept.size() > MAX_KEPT || keptNames() > (kept.size() > 1 ? maxKeptNames : 8 * maxKeptNames)) {
            kept.remove(kept.keySet().iterator().next());
        }
    }

    /** Returns a znode's data, stat and ACL. */
    public ObjectNode one(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        Stat stat = new Stat();
        byte[] data = client.getData(path, false, stat);
        ObjectNode node = Json.MAPPER.createObjectNode().put("path", path);
        ZnodeJson.data(node, data);
        ZnodeJson.stat(node, stat);
        ArrayNode acl = node.putArray("acl");
        for (ACL entry : client.getACL(path, new Stat())) {
            acl.addObject()
                    .put("scheme", entry.getId().getScheme())
                    .put("id", entry.getId().getId())
                    .put("perms", letters(entry.getPerms()));
        }
        return node;
    }

    private static String letters(int perms) {
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < LETTERS.length(); i++) {
            letters.append((perms & 1 << i) == 0 ? "" : LETTERS.charAt(i));
        }
        return letters.toString();
    }

    /**
     * A request for one page of children.
     *
     * @param after the last name on the previous page; null for the first page
     * @param find a case-insensitive substring that names must contain; empty for all
     */
    public record Page(int limit, @Nullable String after, String find, boolean hasData) {
        public Page {
            limit = Math.max(1, Math.min(limit, MAX_PAGE));
            find = find.toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Children in the order of their names, with their stat. A page with data ends early at {@link ReadLimit}.
     *
     * @param reserve reserves memory in bytes, or throws
     */
    public ObjectNode children(BatchClient client, LongConsumer reserve, String path, Page page)
            throws KeeperException, InterruptedException {
        List<String> all = names(client, reserve, path);
        int from = 0;
        String after = page.after();
        if (after != null) {
            int at = Collections.binarySearch(all, after);
            from = at < 0 ? -at - 1 : at + 1;
        }
        List<String> chosen = new ArrayList<>();
        int next = from;
        while (next < all.size() && chosen.size() < page.limit()) {
            if (all.get(next).toLowerCase(Locale.ROOT).contains(page.find())) {
                chosen.add(all.get(next));
            }
            next++;
        }
        boolean isMore = false;
        for (int i = next; i < all.size() && !isMore; i++) {
            isMore = all.get(i).toLowerCase(Locale.ROOT).contains(page.find());
        }
        // A batch has no pages, so it would read a long list again for each of them.
        Map<String, BatchClient.Child> batch =
                all.size() > MAX_PAGE || chosen.isEmpty() ? null : batch(client, path, page.hasData());
        if (page.hasData() && batch == null) {
            List<String> fitting = ReadLimit.childrenThatFit(client, path, chosen);
            isMore |= fitting.size() < chosen.size();
            chosen = fitting;
        }
        ObjectNode root = Json.MAPPER.createObjectNode().put("path", path).put("total", all.size());
        ArrayNode children = root.putArray("znodes");
        List<CompletableFuture<@Nullable ObjectNode>> asked = new ArrayList<>();
        for (String name : chosen) {
            ObjectNode node =
                    Json.MAPPER.createObjectNode().put("name", name).put("path", ZnodePath.childOf(path, name));
            if (batch == null) {
                asked.add(child(client, ZnodePath.childOf(path, name), node, page.hasData()));
            } else if (batch.containsKey(name)) {
                asked.add(CompletableFuture.completedFuture(fill(node, batch.get(name), page.hasData())));
            }
        }
        for (CompletableFuture<@Nullable ObjectNode> child : asked) {
            ObjectNode node = child.join();
            if (node != null) {
                children.add(node);
            }
        }
        root.put("next", isMore ? chosen.get(chosen.size() - 1) : null);
        return root;
    }

    /** Reads all children in one request. Returns null if the server declines, or if their data exceeds {@link ReadLimit}. */
    private static @Nullable Map<String, BatchClient.Child> batch(BatchClient client, String path, boolean hasData)
            throws KeeperException, InterruptedException {
        Map<String, BatchClient.Child> stats =
                client.tryListChildren(path, false).orElse(null);
        if (stats == null || !hasData) {
            return stats;
        }
        long dataBytes = stats.values().stream()
                .mapToLong(child -> child.stat().getDataLength())
                .sum();
        return dataBytes > ReadLimit.MAX_DATA_BYTES
                ? null
                : client.tryListChildren(path, true).orElse(null);
    }

    private static ObjectNode fill(ObjectNode node, BatchClient.Child child, boolean hasData) {
        if (hasData) {
            ZnodeJson.data(node, child.data());
        }
        ZnodeJson.stat(node, child.stat());
        return node.put("readable", true);
    }

    /** Reads a child asynchronously, so that the requests for a page are pipelined. The result is null if the znode was deleted. */
    private static CompletableFuture<@Nullable ObjectNode> child(
            ZooKeeper client, String path, ObjectNode node, boolean hasData) {
        CompletableFuture<@Nullable ObjectNode> found = new CompletableFuture<>();
        if (hasData) {
            client.getData(
                    path,
                    false,
                    (code, asked, context, data, stat) -> {
                        if (code == KeeperException.Code.OK.intValue()) {
                            ZnodeJson.data(node, data);
                            ZnodeJson.stat(node, stat);
                        }
                        found.complete(outcome(node, code));
                    },
                    null);
        } else {
            client.exists(
                    path,
                    false,
                    (code, asked, context, stat) -> {
                        if (code == KeeperException.Code.OK.intValue()) {
                            ZnodeJson.stat(node, stat);
                        }
                        found.complete(outcome(node, code));
                    },
                    null);
        }
        return found;
    }

    private static @Nullable ObjectNode outcome(ObjectNode node, int code) {
        return code == KeeperException.Code.NONODE.intValue()
                ? null
                : node.put("readable", code != KeeperException.Code.NOAUTH.intValue());
    }

    /** Returns the sorted names of the children. Reuses a cached list if it is still valid. */
    private List<String> names(ZooKeeper client, LongConsumer reserve, String path)
            throws KeeperException, InterruptedException {
        Names known;
        synchronized (kept) {
            known = kept.get(path);
        }
        Stat current = client.exists(path, false);
        if (known != null
                && current != null
                && known.sessionId() == client.getSessionId()
                && current.getCversion() == known.childrenVersion()
                && current.getAversion() == known.aclVersion()) {
            return known.sorted();
        }
        reserve.accept(current == null ? 0 : (long) current.getNumChildren() * ReadLimit.BYTES_PER_NAME);
        Stat stat = new Stat();
        List<String> names =
                client.getChildren(path, false, stat).stream().sorted().toList();
        if (names.size() > MANY) {
            synchronized (kept) {
                kept.put(path, new Names(client.getSessionId(), stat.getCversion(), stat.getAversion(), names));
                trim();
            }
        }
        return names;
    }

    private long keptNames() {
        return kept.values().stream().mapToLong(names -> names.sorted().size()).sum();
    }
}

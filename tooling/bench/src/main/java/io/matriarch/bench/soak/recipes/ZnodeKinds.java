package io.matriarch.bench.soak.recipes;

import io.matriarch.bench.soak.framework.Operator;
import io.matriarch.wire.ZnodePath;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;

/**
 * Finds the kinds of znodes that a running recipe uses, including short-lived ones, and deletes one znode of a kind. The syntax of a kind
 * is in docs/internals/testing.md.
 */
final class ZnodeKinds {
    static final String LAST = "@last";
    private static final Pattern VARIABLE =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|[0-9]+(@[\\w.~]+)?");
    private static final Pattern SEQUENTIAL = Pattern.compile(".*[0-9]{10}");

    private final Operator operator;
    private final String root;
    private final Set<String> kinds = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<String> created = new LinkedBlockingQueue<>();

    ZnodeKinds(Operator operator, String root) {
        this.operator = operator;
        this.root = root;
    }

    static String kindOf(String relativePath) {
        return VARIABLE.matcher(relativePath).replaceAll("*").replaceAll("\\*(-?\\*)+", "*");
    }

    private String kindAt(String path) {
        return kindOf(path.substring(root.length() + 1));
    }

    /** Starts to note the znodes that the recipe creates, except those that the same transaction deletes: no operator can reach them. */
    void watch() throws KeeperException, InterruptedException {
        Map<String, Long> createdAt = new HashMap<>();
        operator.watchTree(root, event -> {
            String path = event.getPath();
            if (event.getType() == Watcher.Event.EventType.NodeCreated && !path.equals(root)) {
                createdAt.put(path, event.getZxid());
                created.add(path);
            } else if (event.getType() == Watcher.Event.EventType.NodeDeleted) {
                Long zxid = createdAt.remove(path);
                if (zxid != null && (zxid != event.getZxid() || zxid == WatchedEvent.NO_ZXID)) {
                    kinds.add(kindAt(path));
                }
            }
        });
    }

    /** Returns the kinds that exist now or were created since {@link #watch}, sorted. */
    Set<String> kinds() throws KeeperException, InterruptedException {
        Set<String> all = new TreeSet<>(kinds);
        Set<String> queues = new HashSet<>();
        for (String path : operator.descendants(root)) {
            String kind = kindAt(path);
            all.add(kind);
            if (SEQUENTIAL.matcher(path).matches() && !queues.add(ZnodePath.parentOf(path) + kind)) {
                all.add(kind + LAST);
            }
        }
        return all;
    }

    /** Tries once to delete a znode of this kind. If none exists, waits briefly for one. The empty kind is the recipe's whole path. */
    boolean tryToDelete(String kind) throws KeeperException, InterruptedException {
        if (kind.isEmpty()) {
            return operator.deleteAll(root);
        }
        String plain = kind.replace(LAST, "");
        created.clear();
        List<String> live = operator.descendants(root).stream()
                .filter(path -> kindAt(path).equals(plain))
                .sorted(Comparator.comparing(path -> path.substring(Math.max(0, path.length() - 10))))
                .toList();
        if (!live.isEmpty()) {
            return operator.deleteAll(live.get(kind.equals(plain) ? 0 : live.size() - 1));
        }
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        while (true) {
            String path = created.poll(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (path == null || kindAt(path).equals(plain)) {
                return path != null && operator.deleteAll(path);
            }
        }
    }
}

package io.matriarch.admin.batch;

import io.matriarch.admin.batch.PipelinedWalk.Listing;
import io.matriarch.admin.batch.PipelinedWalk.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/** Lists the paths of a subtree with standard requests. */
public final class SubtreePaths {
    private SubtreePaths() {}

    /** Reports all paths depth-first, with siblings in sorted order. Fails for an unreadable znode, but only at the end. */
    public static void depthFirst(ZooKeeper client, String root, boolean isWatching, Consumer<String> paths)
            throws KeeperException, InterruptedException {
        List<Node> firstDenied = new ArrayList<>();
        Listing listing = isWatching ? Listing.WATCHED : Listing.COMPLETE;
        PipelinedWalk.run(client, root, listing, RequestWindow.DEFAULT_REQUESTS, new PipelinedWalk.Visitor() {
            @Override
            public List<String> select(ChildPage page) {
                return page.names().stream().sorted().toList();
            }

            @Override
            public boolean enter(Node node) throws KeeperException {
                if (node.isRoot()) {
                    node.check();
                }
                // Deviation: zkCli stops at NoAuth. Another application's subtree must not hide the caller's own.
                node.check(Code.NONODE, Code.NOAUTH);
                if (node.code() == Code.OK) {
                    paths.accept(node.path());
                } else if (node.code() == Code.NOAUTH && firstDenied.isEmpty()) {
                    firstDenied.add(node);
                }
                return true;
            }
        });
        if (!firstDenied.isEmpty()) {
            firstDenied.getFirst().check();
        }
    }

    /** Returns {@code root} and its descendants, level by level. */
    public static List<String> byLevel(ZooKeeper client, String root) throws KeeperException, InterruptedException {
        Levels levels = new Levels(client, Long.MAX_VALUE);
        PipelinedWalk.run(client, root, Listing.COMPLETE, RequestWindow.DEFAULT_REQUESTS, levels);
        return levels.paths();
    }

    /** Like {@link #byLevel}, but returns empty if the paths have more than {@code maxChars} characters. A missing znode is a leaf. */
    static Optional<List<String>> byLevelIfSmall(ZooKeeper client, String root, int maxChars)
            throws KeeperException, InterruptedException {
        Levels levels = new Levels(client, maxChars);
        return PipelinedWalk.run(client, root, Listing.PAGES, RequestWindow.DEFAULT_REQUESTS, levels)
                ? Optional.of(levels.paths())
                : Optional.empty();
    }

    /** Collects the paths of each level. */
    private static final class Levels implements PipelinedWalk.Visitor {
        private final ZooKeeper client;
        private final long maxChars;
        private final Map<Integer, List<String>> byDepth = new TreeMap<>();
        private int depth;
        private long chars;

        /** All children of the znode that was just entered, if its page was partial. */
        private List<String> relisted = List.of();

        Levels(ZooKeeper client, long maxChars) {
            this.client = client;
            this.maxChars = maxChars;
        }

        @Override
        public List<String> select(ChildPage page) {
            return page.isPartial() ? List.of() : page.names();
        }

        @Override
        public boolean enter(Node node) throws KeeperException, InterruptedException {
            node.check();
            String path = node.path();
            byDepth.computeIfAbsent(depth++, _ -> new ArrayList<>()).add(path);
            chars += path.length();
            ChildPage page = node.page();
            if (page.isPartial()) {
                double meanChars = Integer.BYTES
                        + page.names().stream()
                                .mapToInt(String::length)
                                .average()
                                .orElse(0);
                if (chars + meanChars * page.total() > maxChars) {
                    return false;
                }
                try {
                    relisted = client.getChildren(path, false);
                } catch (KeeperException.BadArgumentsException e) {
                    return false;
                }
            }
            return chars <= maxChars;
        }

        @Override
        public List<String> moreChildren(Node node) {
            List<String> names = relisted;
            relisted = List.of();
            return names;
        }

        @Override
        public void leave(Node node) {
            depth--;
        }

        List<String> paths() {
            return byDepth.values().stream().flatMap(List::stream).toList();
        }
    }
}

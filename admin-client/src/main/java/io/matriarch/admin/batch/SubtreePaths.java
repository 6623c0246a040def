package io.matriarch.admin.batch;

import io.matriarch.admin.batch.PipelinedWalk.Listing;
import io.matriarch.admin.batch.PipelinedWalk.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        Map<Integer, List<String>> byDepth = new TreeMap<>();
        PipelinedWalk.run(client, root, Listing.COMPLETE, RequestWindow.DEFAULT_REQUESTS, new PipelinedWalk.Visitor() {
            private int depth;

            @Override
            public boolean enter(Node node) throws KeeperException {
                node.check();
                byDepth.computeIfAbsent(depth++, _ -> new ArrayList<>()).add(node.path());
                return true;
            }

            @Override
            public void leave(Node node) {
                depth--;
            }
        });
        return byDepth.values().stream().flatMap(List::stream).toList();
    }
}

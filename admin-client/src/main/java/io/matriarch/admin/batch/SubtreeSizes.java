package io.matriarch.admin.batch;

import io.matriarch.admin.batch.PipelinedWalk.Listing;
import io.matriarch.admin.batch.PipelinedWalk.Node;
import io.matriarch.wire.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/** Finds the largest subtrees. A parent with more than one {@link ChildPage} is extrapolated from its first children. */
public final class SubtreeSizes {
    /** The approximate heap use of an empty znode, which ranks many small znodes against a few large ones. */
    private static final int BYTES_PER_ZNODE = 100;

    private final int count;
    private final LongConsumer progress;
    private final NavigableSet<Size> largest = new TreeSet<>(
            Comparator.comparingDouble((Size size) -> -(size.bytes + (double) BYTES_PER_ZNODE * size.znodes))
                    .thenComparing(Size::path));
    private long visited;

    /**
     * The size of a subtree, including its root.
     *
     * @param bytes the size of the names and the data
     * @param isEstimate whether a part was extrapolated or could not be read
     */
    public record Size(String path, long znodes, long bytes, boolean isEstimate) {}

    private static final class Level {
        final long ownBytes;
        final double scale;
        long znodesBelow;
        long bytesBelow;
        boolean isEstimate;

        Level(Node node, int dataBytes) {
            ChildPage page = node.page();
            ownBytes = (long) ZnodePath.nameOf(node.path()).getBytes(StandardCharsets.UTF_8).length + dataBytes;
            scale = Math.max(1, (double) page.total() / Math.max(1, page.names().size()));
            isEstimate = page.isPartial() || node.code() == Code.NOAUTH;
        }

        void add(Size child) {
            znodesBelow += child.znodes;
            bytesBelow += child.bytes;
            isEstimate |= child.isEstimate;
        }
    }

    private SubtreeSizes(int count, LongConsumer progress) {
        this.count = count;
        this.progress = progress;
    }

    /** Returns the {@code count} largest subtrees at or below {@code root}, largest first. Reports the number of visited znodes. */
    public static List<Size> largest(ZooKeeper client, String root, int count, LongConsumer progress)
            throws KeeperException, InterruptedException {
        int rootBytes = new RequestWindow(client).stat(root).value().getDataLength();
        SubtreeSizes sizes = new SubtreeSizes(count, progress);
        PipelinedWalk.run(
                client,
                root,
                Listing.PAGES_OF_BRANCHES,
                RequestWindow.DEFAULT_REQUESTS,
                sizes.new Summation(rootBytes));
        return List.copyOf(sizes.largest);
    }

    /** Adds the size of each subtree to that of its parent. */
    private final class Summation implements PipelinedWalk.Visitor {
        private final Deque<Level> levels = new ArrayDeque<>();
        private final int rootBytes;

        Summation(int rootBytes) {
            this.rootBytes = rootBytes;
        }

        @Override
        public boolean enter(Node node) throws KeeperException {
            node.check(Code.NONODE, Code.NOAUTH);
            levels.push(new Level(node, node.isRoot() ? rootBytes : node.dataBytes()));
            if (!node.isRoot()) {
                progress.accept(++visited);
            }
            return true;
        }

        @Override
        public void leave(Node node) {
            Level level = levels.pop();
            if (node.code() != Code.NONODE) {
                Size size = rank(node.path(), level);
                if (!node.isRoot()) {
                    levels.element().add(size);
                }
            }
        }
    }

    private Size rank(String path, Level level) {
        Size size = new Size(
                path,
                1 + Math.round(level.scale * level.znodesBelow),
                level.ownBytes + Math.round(level.scale * level.bytesBelow),
                level.isEstimate);
        largest.add(size);
        if (largest.size() > count) {
            largest.pollLast();
        }
        return size;
    }
}

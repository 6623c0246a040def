package io.matriarch.admin.batch;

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
import org.apache.zookeeper.data.Stat;

/** Finds the largest subtrees. A parent with more than one {@link ChildPage} is extrapolated from its first children. */
public final class SubtreeSizes {
    /** The approximate heap use of an empty znode, which ranks many small znodes against a few large ones. */
    private static final int BYTES_PER_ZNODE = 100;

    private final ZooKeeper client;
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
        final String name;
        final long ownBytes;
        final Deque<Level> branches = new ArrayDeque<>(0);
        int pathLength;
        double scale = 1;
        long znodesBelow;
        long bytesBelow;
        boolean isEstimate;

        Level(String name, int dataBytes) {
            this.name = name;
            this.ownBytes = (long) name.getBytes(StandardCharsets.UTF_8).length + dataBytes;
        }

        void add(Size child) {
            znodesBelow += child.znodes;
            bytesBelow += child.bytes;
            isEstimate |= child.isEstimate;
        }
    }

    private SubtreeSizes(ZooKeeper client, int count, LongConsumer progress) {
        this.client = client;
        this.count = count;
        this.progress = progress;
    }

    /** Returns the {@code count} largest subtrees at or below {@code root}, largest first. Reports the number of visited znodes. */
    public static List<Size> largest(ZooKeeper client, String root, int count, LongConsumer progress)
            throws KeeperException, InterruptedException {
        return new SubtreeSizes(client, count, progress).traverse(root);
    }

    private List<Size> traverse(String root) throws KeeperException, InterruptedException {
        RequestWindow.Response<Stat> top = new RequestWindow(client).stat(root);
        String path = root;
        Deque<Level> levels = new ArrayDeque<>();
        levels.push(new Level(top.name(), top.value().getDataLength()));
        list(path, levels.element());
        while (!levels.isEmpty()) {
            Level level = levels.element();
            path = path.substring(0, level.pathLength);
            if (level.branches.isEmpty()) {
                Size size = rank(path, levels.pop());
                if (!levels.isEmpty()) {
                    levels.element().add(size);
                }
            } else {
                levels.push(level.branches.remove());
                path = ZnodePath.childOf(path, levels.element().name);
                list(path, levels.element());
            }
        }
        return List.copyOf(largest);
    }

    private void list(String parent, Level level) throws KeeperException, InterruptedException {
        level.pathLength = parent.length();
        ChildPage page;
        try {
            page = ChildPage.first(client, parent);
        } catch (KeeperException.NoAuthException e) {
            level.isEstimate = true;
            return;
        }
        level.isEstimate = page.isPartial();
        level.scale =
                Math.max(1, (double) page.total() / Math.max(1, page.names().size()));
        RequestWindow window = new RequestWindow(client);
        RequestWindow.forEach(
                page.names(),
                RequestWindow.DEFAULT_REQUESTS,
                name -> window.stat(ZnodePath.childOf(parent, name)),
                response -> {
                    progress.accept(++visited);
                    if (response.code() == Code.NONODE) {
                        return;
                    }
                    boolean isHidden = response.code() == Code.NOAUTH;
                    Stat stat = isHidden ? new Stat() : response.value();
                    Level child = new Level(response.name(), stat.getDataLength());
                    child.isEstimate = isHidden;
                    if (stat.getNumChildren() > 0) {
                        level.branches.add(child);
                    } else {
                        level.add(rank(response.path, child));
                    }
                });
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

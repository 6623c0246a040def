package io.matriarch.cli.batch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/**
 * Deletes a subtree of any size, children first, while other clients may change it. It holds one {@link ChildPage} for each level and a
 * limited queue of paths. Deletes are deferred as long as possible, so an unreadable znode in a small subtree leaves all of it intact.
 */
public final class SubtreeDeletion {
    private static final int MAX_QUEUED_BYTES = 2 << 20;
    private static final int BYTES_PER_PATH = 48;

    private final ZooKeeper client;
    private final RequestWindow window;
    private final CreateBlocker blocker;
    private final String root;
    private final int rootVersion;
    private final int maxRequests;
    private final LongConsumer progress;
    private final List<String> queued = new ArrayList<>();
    private long queuedBytes;
    private long deleted;
    private boolean isRootGone;

    /** A znode on the way from the root to the current one. Its path is a prefix of the current path. */
    private static final class Level {
        final int pathLength;
        /** The listed children that have children of their own. */
        final Deque<String> branches = new ArrayDeque<>();

        int fewestChildren = Integer.MAX_VALUE;
        boolean hasUnlistedChildren;

        Level(int pathLength) {
            this.pathLength = pathLength;
        }
    }

    /**
     * Prepares one deletion.
     *
     * @param rootVersion the version that the root must have when it is deleted, or -1 for any
     * @param maxRequests the limit of requests in flight
     * @param progress receives the number of deleted znodes after each delete
     */
    public SubtreeDeletion(
            ZooKeeper client,
            String root,
            int rootVersion,
            int maxRequests,
            LongConsumer progress,
            Consumer<String> warnings) {
        this.client = client;
        this.window = new RequestWindow(client);
        this.blocker = new CreateBlocker(client, warnings);
        this.root = root;
        this.rootVersion = rootVersion;
        this.maxRequests = maxRequests;
        this.progress = progress;
    }

    /** The number of confirmed deletes. After a failure, the requests in flight may have deleted more. */
    public long deleted() {
        return deleted;
    }

    /** Deletes the subtree. Throws NoNode if the root is missing, and NotEmpty if another client cannot be kept from refilling it. */
    public void run() throws KeeperException, InterruptedException {
        if (client.exists(root, false) == null) {
            throw new KeeperException.NoNodeException(root);
        }
        try {
            while (!isRootGone) {
                traverse();
                flush();
            }
        } finally {
            blocker.restore();
        }
    }

    private void traverse() throws KeeperException, InterruptedException {
        String path = root;
        Deque<Level> levels = new ArrayDeque<>();
        levels.push(new Level(path.length()));
        list(path, levels.element());
        while (!levels.isEmpty()) {
            Level level = levels.element();
            path = path.substring(0, level.pathLength);
            if (!level.branches.isEmpty()) {
                path = ChildPage.pathOf(path, level.branches.remove());
                levels.push(new Level(path.length()));
                list(path, levels.element());
            } else if (level.hasUnlistedChildren) {
                flush();
                list(path, level);
            } else {
                enqueue(path);
                levels.pop();
            }
        }
    }

    private void list(String parent, Level level) throws KeeperException, InterruptedException {
        ChildPage page = ChildPage.first(client, parent);
        if (page.total() >= level.fewestChildren) {
            blocker.refilled(parent);
        }
        level.fewestChildren = Math.min(level.fewestChildren, page.total());
        level.hasUnlistedChildren = page.isPartial();
        RequestWindow.forEach(page.names(), maxRequests, name -> window.stat(ChildPage.pathOf(parent, name)), child -> {
            if (child.code() == Code.NONODE) {
                return;
            }
            if (child.value().getNumChildren() > 0) {
                level.branches.add(child.name());
            } else {
                enqueue(child.path);
            }
        });
    }

    private void enqueue(String path) throws KeeperException, InterruptedException {
        queued.add(path);
        queuedBytes += BYTES_PER_PATH + path.length();
        if (queuedBytes > MAX_QUEUED_BYTES) {
            flush();
        }
    }

    private void flush() throws KeeperException, InterruptedException {
        RequestWindow.forEach(
                queued, maxRequests, path -> window.delete(path, path.equals(root) ? rootVersion : -1), this::confirm);
        queued.clear();
        queuedBytes = 0;
    }

    private void confirm(RequestWindow.Response<Void> delete) throws KeeperException, InterruptedException {
        Code code = delete.code();
        switch (code) {
            case OK, NONODE -> {
                deleted += code == Code.OK ? 1 : 0;
                isRootGone |= delete.path.equals(root);
                blocker.deleted(delete.path);
                progress.accept(deleted);
            }
            case NOTEMPTY -> blocker.refilled(delete.path);
            default -> throw KeeperException.create(code, delete.path);
        }
    }
}

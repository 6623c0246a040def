package io.matriarch.admin.batch;

import io.matriarch.admin.report.Outcome;
import io.matriarch.wire.ZnodePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;

/**
 * Deletes a subtree of any size, children first, while other clients may change it. It holds one {@link ChildPage} for each level and a
 * limited queue of paths. A small subtree is read before the first delete, so an unreadable znode leaves all of it intact.
 */
public final class SubtreeDeletion {
    private static final int MAX_QUEUED_BYTES = 2 << 20;
    private static final int BYTES_PER_PATH = 48;

    /** A znode with more children is probably a queue, whose children are leaves. */
    private static final int WIDE_CHILDREN = 10_000;

    /** Far below jute.maxbuffer, because the client adds its chroot to each path. */
    private static final int MAX_MULTI_BYTES = 64 << 10;

    private final ZooKeeper client;
    private final RequestWindow window;
    private final CreateBlocker blocker;
    private final String root;
    private final int rootVersion;
    private final int maxRequests;
    private final LongConsumer progress;
    private final List<String> queued = new ArrayList<>();
    /** The deletes whose responses have not been counted, oldest first. */
    private final Deque<RequestWindow.Response<Void>> inFlight = new ArrayDeque<>();

    private long queuedBytes;
    private long deleted;
    private boolean isRootGone;
    private boolean isReplyLost;

    /** A znode on the way from the root to the current one. Its path is a prefix of the current path. */
    private static final class Level {
        final int pathLength;
        /** The listed children that have children of their own. */
        final Deque<String> branches = new ArrayDeque<>();

        int fewestChildren = Integer.MAX_VALUE;
        boolean hasUnlistedChildren;
        boolean isWide;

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

    /** The number of confirmed deletes. If the outcome is unknown, more znodes may have been deleted. */
    public long deleted() {
        return deleted;
    }

    /** Returns the effect of {@link #run}, also if it has failed. */
    public Outcome outcome() {
        if (isRootGone) {
            return Outcome.DONE;
        } else if (isReplyLost || !inFlight.isEmpty()) {
            return Outcome.UNKNOWN;
        }
        return deleted > 0 ? Outcome.PARTLY_DONE : Outcome.NOT_DONE;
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
        } catch (KeeperException e) {
            while (!inFlight.isEmpty()) {
                count(inFlight.getFirst());
            }
            throw e;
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
                path = ZnodePath.childOf(path, level.branches.remove());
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
        level.isWide |= page.isPartial() || page.total() > WIDE_CHILDREN;
        List<String> names = level.isWide ? deleteInBatches(parent, page.names()) : page.names();
        RequestWindow.forEach(names, maxRequests, name -> window.stat(ZnodePath.childOf(parent, name)), child -> {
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

    /** Deletes children without reading them first. Returns the names in the batches that were rejected. */
    private List<String> deleteInBatches(String parent, List<String> names)
            throws KeeperException, InterruptedException {
        List<String> remaining = new ArrayList<>();
        for (int next = 0; next < names.size(); ) {
            List<Op> ops = new ArrayList<>();
            for (long bytes = 0; next < names.size() && ops.size() < maxRequests; next++) {
                String path = ZnodePath.childOf(parent, names.get(next));
                bytes += BYTES_PER_PATH + path.length();
                if (bytes > MAX_MULTI_BYTES && !ops.isEmpty()) {
                    break;
                }
                ops.add(Op.delete(path, -1));
            }
            try {
                deleted += client.multi(ops).size();
                ops.forEach(op -> blocker.deleted(op.getPath()));
                progress.accept(deleted);
            } catch (KeeperException e) {
                if (WriteErrors.outcomeOf(e.code()) == Outcome.UNKNOWN) {
                    isReplyLost = true;
                    throw e;
                }
                // Single requests skip a missing child, descend into a branch, or name the znode at fault.
                remaining.addAll(names.subList(next - ops.size(), next));
            }
        }
        return remaining;
    }

    private void enqueue(String path) throws KeeperException, InterruptedException {
        queued.add(path);
        queuedBytes += BYTES_PER_PATH + path.length();
        if (queuedBytes > MAX_QUEUED_BYTES) {
            flush();
        }
    }

    private void flush() throws KeeperException, InterruptedException {
        RequestWindow.forEach(queued, maxRequests, this::send, this::confirm);
        queued.clear();
        queuedBytes = 0;
    }

    private RequestWindow.Response<Void> send(String path) {
        inFlight.add(window.delete(path, path.equals(root) ? rootVersion : -1));
        return inFlight.getLast();
    }

    private void confirm(RequestWindow.Response<Void> delete) throws KeeperException, InterruptedException {
        Code code = count(delete);
        switch (code) {
            case OK, NONODE -> progress.accept(deleted);
            case NOTEMPTY -> blocker.refilled(delete.path);
            default -> throw KeeperException.create(code, delete.path);
        }
    }

    /** Waits for the oldest delete in flight, and records its effect. */
    private Code count(RequestWindow.Response<Void> delete) throws InterruptedException {
        Code code = delete.code();
        inFlight.removeFirst();
        if (code == Code.OK || code == Code.NONODE) {
            deleted += code == Code.OK ? 1 : 0;
            isRootGone |= delete.path.equals(root);
            blocker.deleted(delete.path);
        } else {
            isReplyLost |= WriteErrors.outcomeOf(code) == Outcome.UNKNOWN;
        }
        return code;
    }
}

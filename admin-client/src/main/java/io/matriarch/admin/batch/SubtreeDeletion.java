package io.matriarch.admin.batch;

import io.matriarch.admin.batch.PipelinedWalk.Listing;
import io.matriarch.admin.batch.PipelinedWalk.Node;
import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.report.Outcome;
import io.matriarch.wire.ZnodePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;

/**
 * Deletes a subtree of any size, children first, while other clients may change it. It holds a {@code PipelinedWalk} and a limited queue of
 * paths. A small subtree is read before the first delete, so an unreadable znode leaves all of it intact.
 *
 * <p>Deletes are sent as multis. A rejected multi has changed nothing, and is repeated as single deletes, which skip a missing znode or
 * name the znode at fault.
 */
public final class SubtreeDeletion {
    private static final int MAX_QUEUED_BYTES = 2 << 20;
    private static final int BYTES_PER_PATH = 48;

    /** A znode with more children is probably a queue, whose children are leaves. */
    private static final int WIDE_CHILDREN = 10_000;

    /** A multi stays far below this client's jute.maxbuffer, because the server's can be lower, and a character can need three bytes. */
    private static final int MULTIS_PER_BUFFER = 16;

    private static final int MAX_MULTI_BYTES = 64 << 10;

    private final ZooKeeper client;
    private final RequestWindow window;
    private final CreateBlocker blocker;
    private final String root;
    private final int rootVersion;
    private final int maxRequests;
    private final int maxMultiBytes;

    /** Zero for a client that does not reveal its chroot, as that of zkCli.sh. */
    private final int chrootChars;

    private final LongConsumer progress;
    private final List<String> queued = new ArrayList<>();
    /** The deletes whose responses have not been counted, oldest first. */
    private final Deque<RequestWindow.Response<Void>> inFlight = new ArrayDeque<>();

    private long queuedBytes;
    private long deleted;
    private boolean isRootGone;
    private boolean isReplyLost;
    private boolean hasLostMulti;

    /**
     * Prepares one deletion.
     *
     * @param rootVersion the version that the root must have when it is deleted, or -1 for any
     * @param maxRequests the limit of znodes in flight, and in one transaction
     * @param progress receives the number of deleted znodes after each transaction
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
        this.maxMultiBytes =
                Math.min(MAX_MULTI_BYTES, BufferLimit.requestBytes(client.getClientConfig()) / MULTIS_PER_BUFFER);
        this.chrootChars = client instanceof BatchClient batch ? batch.chroot().length() : 0;
        this.progress = progress;
    }

    /** The number of confirmed deletes. If the outcome is unknown, more znodes may have been deleted. */
    public long deleted() {
        return deleted;
    }

    /** Whether the connection was lost during a multi with several deletes. A server closes it if a request is too large. */
    public boolean hasLostMulti() {
        return hasLostMulti;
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
                PipelinedWalk.run(client, root, Listing.PAGES_OF_BRANCHES, maxRequests, new Pass());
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

    /** One walk over the subtree, which queues each znode after its children. */
    private final class Pass implements PipelinedWalk.Visitor {
        /** The wide znodes on the way from the root to the current one. */
        private final Map<Node, WideParent> wide = new HashMap<>();

        @Override
        public List<String> select(ChildPage page) {
            return isWide(page) ? List.of() : page.names();
        }

        @Override
        public boolean enter(Node node) throws KeeperException {
            node.check(Code.NONODE);
            if (isWide(node.page())) {
                wide.put(node, new WideParent(node.page()));
            }
            return true;
        }

        @Override
        public List<String> moreChildren(Node node) throws KeeperException, InterruptedException {
            WideParent parent = wide.get(node);
            return parent == null ? List.of() : parent.deleteLeaves(node.path());
        }

        @Override
        public void leave(Node node) throws KeeperException, InterruptedException {
            wide.remove(node);
            if (node.code() == Code.OK || node.isRoot()) {
                enqueue(node.path());
            }
        }
    }

    private static boolean isWide(ChildPage page) {
        return page.isPartial() || page.total() > WIDE_CHILDREN;
    }

    /** A znode whose children are deleted page by page, without reading them first. */
    private final class WideParent {
        private ChildPage page;
        private boolean isPageSent;
        private int fewestChildren;

        WideParent(ChildPage first) {
            page = first;
            fewestChildren = first.total();
        }

        /** Stops at a page with rejected multis and returns their names, which need a visit. Returns none after the last page. */
        List<String> deleteLeaves(String path) throws KeeperException, InterruptedException {
            List<String> rejected = new ArrayList<>();
            while (rejected.isEmpty() && (!isPageSent || page.isPartial())) {
                if (isPageSent) {
                    flush();
                    page = ChildPage.first(client, path);
                    if (page.total() >= fewestChildren) {
                        blocker.refilled(path);
                    }
                    fewestChildren = Math.min(fewestChildren, page.total());
                }
                isPageSent = true;
                for (List<String> names : batches(page.names(), path.length() + 1)) {
                    if (!tryMulti(names.stream()
                            .map(name -> ZnodePath.childOf(path, name))
                            .toList())) {
                        rejected.addAll(names);
                    }
                }
            }
            return rejected;
        }
    }

    /** Splits paths, or names that get a prefix of {@code prefixChars}, into the parts that fit into a multi. */
    private List<List<String>> batches(List<String> items, int prefixChars) {
        List<List<String>> batches = new ArrayList<>();
        for (int next = 0; next < items.size(); ) {
            int first = next;
            for (long bytes = 0; next < items.size() && next - first < maxRequests; next++) {
                bytes += BYTES_PER_PATH
                        + chrootChars
                        + prefixChars
                        + items.get(next).length();
                if (bytes > maxMultiBytes && next > first) {
                    break;
                }
            }
            batches.add(items.subList(first, next));
        }
        return batches;
    }

    /** Deletes all znodes in one transaction. Returns false if the server has rejected it. */
    private boolean tryMulti(List<String> paths) throws KeeperException, InterruptedException {
        try {
            client.multi(paths.stream().map(path -> Op.delete(path, -1)).toList());
        } catch (InterruptedException e) {
            isReplyLost = true;
            throw e;
        } catch (KeeperException e) {
            if (WriteErrors.outcomeOf(e.code()) == Outcome.UNKNOWN) {
                isReplyLost = true;
                hasLostMulti = e.code() == Code.CONNECTIONLOSS && paths.size() > 1;
                throw e;
            }
            return false;
        }
        deleted += paths.size();
        paths.forEach(blocker::deleted);
        progress.accept(deleted);
        return true;
    }

    private void enqueue(String path) throws KeeperException, InterruptedException {
        queued.add(path);
        queuedBytes += BYTES_PER_PATH + path.length();
        if (queuedBytes > MAX_QUEUED_BYTES) {
            flush();
        }
    }

    private void flush() throws KeeperException, InterruptedException {
        // The root is deleted alone. It has a version, and often its parent forbids the delete.
        boolean hasRoot = !queued.isEmpty() && queued.getLast().equals(root);
        List<List<String>> batches = batches(queued.subList(0, queued.size() - (hasRoot ? 1 : 0)), 0);
        if (hasRoot) {
            batches.add(List.of(root));
        }
        for (List<String> paths : batches) {
            if (paths.size() == 1 || !tryMulti(paths)) {
                RequestWindow.forEach(paths, maxRequests, this::send, this::confirm);
            }
        }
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

package io.matriarch.admin.batch;

import io.matriarch.admin.batch.RequestWindow.Response;
import io.matriarch.wire.ZnodePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Visits a subtree depth-first, and reads ahead of the visitor.
 *
 * <p>Each round trip sends the requests that the visitor needs soonest, as many as a window allows. So a walk takes two or three round
 * trips for each level, and one for each full window. It holds at most two or three windows for each level, and the children of the znodes
 * on the current path. A child's stat is read before its listing, so that a window does not request many long listings at once. A
 * znode's error is reported when the visitor reaches it, and a lost connection at once.
 */
final class PipelinedWalk {
    /** The names that one window may request. A longer listing is sent alone. */
    private static final int MAX_NAMES = 20_000;

    private static final ChildPage NO_CHILDREN = new ChildPage(List.of(), 0);

    /** The listings that a walk requests. */
    enum Listing {
        /** The {@link ChildPage} of the root and of each znode with children. Leaves are visited before their siblings. */
        PAGES_OF_BRANCHES,
        /** All children of every znode. */
        COMPLETE,
        /** All children of every znode, with a watch. */
        WATCHED
    }

    /** Receives the znodes on the thread that runs the walk. */
    interface Visitor {
        /** Selects and orders the children to visit. Called ahead of {@link #enter}, so it must have no side effect. */
        default List<String> select(ChildPage page) {
            return page.names();
        }

        /** Called before the znode's children, also if it could not be read. Returns false to end the walk. */
        boolean enter(Node node) throws KeeperException, InterruptedException;

        /** Called after the selected children, and again until it returns no further children to visit. */
        default List<String> moreChildren(Node node) throws KeeperException, InterruptedException {
            return List.of();
        }

        default void leave(Node node) throws KeeperException, InterruptedException {}
    }

    /** A znode that has been found. It does not store its path, because the paths of a deep tree need quadratic memory. */
    static final class Node {
        private final @Nullable Node parent;

        /** The root has its whole path here. */
        private final String name;

        private Code code = Code.OK;
        private int dataBytes;
        private int childCount;
        private ChildPage page = NO_CHILDREN;

        /** The children that have not been visited. Valid once no stat is missing. */
        private List<Node> children = List.of();

        private int missingStats;
        private boolean needsListing = true;

        private Node(@Nullable Node parent, String name) {
            this.parent = parent;
            this.name = name;
        }

        boolean isRoot() {
            return parent == null;
        }

        String path() {
            Deque<String> names = new ArrayDeque<>();
            Node node = this;
            for (; node.parent != null; node = node.parent) {
                names.push(node.name);
            }
            return names.isEmpty() ? node.name : ZnodePath.childOf(node.name, String.join("/", names));
        }

        /** The result of reading the znode. It has no children after an error. */
        Code code() {
            return code;
        }

        /** Throws the error of reading the znode, unless it is one of {@code tolerated}. */
        void check(Code... tolerated) throws KeeperException {
            if (code != Code.OK && !List.of(tolerated).contains(code)) {
                throw KeeperException.create(code, path());
            }
        }

        /** Zero for the root, and if the stat could not be read. */
        int dataBytes() {
            return dataBytes;
        }

        ChildPage page() {
            return page;
        }
    }

    private enum Kind {
        STAT,
        FIRST_CHILDREN,
        ALL_CHILDREN
    }

    private record Read(Kind kind, Node node) {}

    /** A read in flight. */
    private interface Sent {
        /** Waits for the response, and appends the reads that follow from it. */
        void receive(List<Read> next) throws KeeperException, InterruptedException;
    }

    private final RequestWindow window;
    private final Listing listing;
    private final int maxReads;
    private final Visitor visitor;

    /** The reads that have not been sent, in the order in which the visitor needs them. */
    private final Deque<Read> unsent = new ArrayDeque<>();

    private PipelinedWalk(ZooKeeper client, Listing listing, int maxReads, Visitor visitor) {
        this.window = new RequestWindow(client);
        this.listing = listing;
        this.maxReads = maxReads;
        this.visitor = visitor;
    }

    /** Walks the subtree with at most {@code maxReads} znodes in flight. Returns false if the visitor has ended the walk. */
    static boolean run(ZooKeeper client, String root, Listing listing, int maxReads, Visitor visitor)
            throws KeeperException, InterruptedException {
        return new PipelinedWalk(client, listing, maxReads, visitor).visit(new Node(null, root));
    }

    /** Does not recurse, because a tree can be deep. */
    private boolean visit(Node root) throws KeeperException, InterruptedException {
        unsent.add(listingOf(root));
        await(root);
        if (!visitor.enter(root)) {
            return false;
        }
        for (Node node = root; node != null; ) {
            if (!node.children.isEmpty()) {
                node = node.children.removeLast();
                await(node);
                if (!visitor.enter(node)) {
                    return false;
                }
                continue;
            }
            List<Read> stats = new ArrayList<>();
            addChildren(node, visitor.moreChildren(node), stats);
            if (stats.isEmpty()) {
                visitor.leave(node);
                node = node.parent;
            } else {
                stats.reversed().forEach(unsent::push);
                await(node);
            }
        }
        return true;
    }

    private void await(Node node) throws KeeperException, InterruptedException {
        while (node.needsListing || node.missingStats > 0) {
            roundTrip();
        }
    }

    private void roundTrip() throws KeeperException, InterruptedException {
        List<Node> nodes = new ArrayList<>();
        List<Sent> inFlight = new ArrayList<>();
        long names = 0;
        long chars = 0;
        do {
            Read read = unsent.element();
            names += read.kind == Kind.STAT ? 0 : read.node.childCount;
            if (names > MAX_NAMES && !inFlight.isEmpty()) {
                break;
            }
            String path = read.node.path();
            chars += path.length();
            nodes.add(read.node);
            inFlight.add(send(unsent.remove(), path));
        } while (!unsent.isEmpty() && inFlight.size() < maxReads && chars < RequestWindow.MAX_PATH_CHARS);
        List<Read> next = new ArrayList<>();
        for (int i = 0; i < inFlight.size(); i++) {
            try {
                inFlight.get(i).receive(next);
            } catch (KeeperException.ConnectionLossException | KeeperException.SessionExpiredException e) {
                throw e; // Each further window would wait for another attempt to connect.
            } catch (KeeperException e) {
                nodes.get(i).code = e.code();
                nodes.get(i).needsListing = false;
            }
        }
        next.reversed().forEach(unsent::push);
    }

    private Sent send(Read read, String path) {
        Node node = read.node;
        return switch (read.kind) {
            case STAT -> {
                Response<Stat> stat = window.stat(path);
                yield next -> receiveStat(node, stat, next);
            }
            case FIRST_CHILDREN -> {
                ChildPage.Request request = new ChildPage.Request(window, path);
                yield next -> request.await()
                        .ifPresentOrElse(
                                page -> listed(node, page, next), () -> next.add(new Read(Kind.ALL_CHILDREN, node)));
            }
            case ALL_CHILDREN -> {
                Response<List<String>> all = window.children(path, listing == Listing.WATCHED);
                yield next -> listed(node, isPaged() ? ChildPage.ofAll(all) : ChildPage.of(all.value()), next);
            }
        };
    }

    private void receiveStat(Node node, Response<Stat> response, List<Read> next)
            throws KeeperException, InterruptedException {
        if (response.code() == Code.CONNECTIONLOSS || response.code() == Code.SESSIONEXPIRED) {
            throw KeeperException.create(response.code(), node.path());
        } else if (response.code() == Code.OK) {
            node.dataBytes = response.value().getDataLength();
            node.childCount = response.value().getNumChildren();
        }
        if (listing == Listing.PAGES_OF_BRANCHES) {
            node.code = response.code();
            node.needsListing = node.childCount > 0;
        }
        Node parent = Objects.requireNonNull(node.parent);
        if (--parent.missingStats == 0) {
            parent.children.sort(Comparator.comparing(child -> child.needsListing));
            parent.children.stream().filter(child -> child.needsListing).forEach(child -> next.add(listingOf(child)));
            // The visitor takes them from the end, which frees each visited subtree.
            Collections.reverse(parent.children);
        }
    }

    private void listed(Node node, ChildPage page, List<Read> next) {
        node.page = page;
        node.needsListing = false;
        addChildren(node, visitor.select(page), next);
    }

    private static void addChildren(Node parent, List<String> names, List<Read> next) {
        parent.children = new ArrayList<>(names.size());
        parent.missingStats = names.size();
        for (String name : names) {
            Node child = new Node(parent, name);
            parent.children.add(child);
            next.add(new Read(Kind.STAT, child));
        }
    }

    private Read listingOf(Node node) {
        return new Read(isPaged() ? Kind.FIRST_CHILDREN : Kind.ALL_CHILDREN, node);
    }

    private boolean isPaged() {
        return listing == Listing.PAGES_OF_BRANCHES;
    }
}

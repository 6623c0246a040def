package io.matriarch.candidate.internal.queue;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Keeps every list of children in a {@link PersistentQueue} short, so that an item costs the same at any queue length. Consumers take items only
 * from the head of the queue. When the head is full, producers append to numbered buckets. Items move from the oldest bucket to the head in
 * order, in transactions that any consumer may run. Thread-safe.
 */
final class QueueBacklog {
    /** The capacity of the head and of each bucket. */
    static final int CAPACITY = 1000;
    /** Long ids lower the capacity, to about this size of a list. */
    static final int LIST_BYTES = 128 * 1024;
    /** The head may exceed its capacity by this factor when most of its items are claimed. */
    private static final int OVERFILL = 4;
    /** The size up to which the head grows while all of its items are claimed. It leaves a margin to the default jute.maxbuffer. */
    private static final int MAX_HEAD_BYTES = 6 * LIST_BYTES;

    private static final int MOVE_ITEMS = 200;
    /** Below this many available items, every consumer refills the head. */
    private static final int ALMOST_EMPTY = 50;

    private static final int MOVE_BYTES = 256 * 1024;
    /** Few reads in flight, because each may return a megabyte ahead of a lease renewal. */
    private static final int READ_ITEMS = 16;
    /** The size of a delete and a create in a multi, without paths and content, with a short ACL. */
    private static final int OP_BYTES = 256;

    private final Session session;
    private final QueueLayout layout;
    private final SharedState shared;
    private volatile @Nullable Tail tail;

    /** The newest bucket as of the last change to the list of buckets. */
    private record Tail(long pzxid, long bucket) {}

    /** The state that all queues of a session share, by the path of the queue. */
    private static final class SharedState {
        /** The problems of the queues whose head has no room. */
        final Map<String, Problems.Slot> full = new ConcurrentHashMap<>();
    }

    QueueBacklog(Session session, QueueLayout layout) {
        this.session = session;
        this.layout = layout;
        this.shared = session.shared(SharedState.class, SharedState::new);
    }

    /** The znode under which a new item belongs. It may be deleted before the caller writes. */
    String parentFor(BlockingRequests calls, String prefix) throws KeeperException, InterruptedException {
        try {
            return findParent(calls, prefix);
        } catch (KeeperException.NoAuthException e) {
            if (isHeadMissing(calls)) {
                throw e;
            }
            return layout.items(); // a producer that may only create items cannot use the backlog
        }
    }

    private boolean isHeadMissing(BlockingRequests calls) throws KeeperException, InterruptedException {
        try {
            return calls.exists(layout.items()) == null;
        } catch (KeeperException.NoAuthException e) {
            return false;
        }
    }

    private String findParent(BlockingRequests calls, String prefix) throws KeeperException, InterruptedException {
        int capacity = Math.max(1, Math.min(CAPACITY, LIST_BYTES / Limits.bytes(prefix)));
        while (true) {
            // Both reads must follow the start of the call, or the item could overtake one that another producer has
            // added.
            Tail known = tail;
            List<BlockingRequests.StatReply> replies =
                    calls.exists(layout.backlog(), known == null ? layout.items() : bucket(known.bucket));
            Stat backlog = replies.getFirst().get();
            if (backlog == null) {
                tail = null;
                Stat head = known == null ? replies.getLast().get() : calls.exists(layout.items());
                if (head != null && head.getNumChildren() < capacity) {
                    return layout.items();
                }
                calls.make(head == null ? layout.items() : bucket(0), new byte[0]);
                continue;
            }
            Stat last;
            if (known != null && known.pzxid == backlog.getPzxid()) {
                last = replies.getLast().get();
            } else {
                List<String> buckets = buckets(calls.children(layout.backlog()));
                known = new Tail(
                        backlog.getPzxid(), buckets.isEmpty() ? 0 : Long.parseLong(buckets.get(buckets.size() - 1)));
                tail = known;
                last = calls.exists(bucket(known.bucket));
            }
            if (last != null && last.getNumChildren() < capacity) {
                return bucket(known.bucket);
            }
            calls.make(bucket(last == null ? known.bucket : known.bucket + 1), new byte[0]);
        }
    }

    private String bucket(long number) {
        return String.format(Locale.ROOT, "%s/%010d", layout.backlog(), number);
    }

    private static List<String> buckets(List<String> children) {
        return children.stream()
                .filter(name -> name.matches("\\d{10}"))
                .sorted()
                .toList();
    }

    /** The paths of all buckets, oldest first. */
    List<String> bucketPaths(BlockingRequests calls) throws KeeperException, InterruptedException {
        return buckets(calls.children(layout.backlog())).stream()
                .map(name -> layout.backlog() + "/" + name)
                .toList();
    }

    /** The paths of the overflow buckets, oldest first. */
    List<String> overflowPaths(BlockingRequests calls, boolean includesOwned, @Nullable WatchScope scope)
            throws KeeperException, InterruptedException {
        Set<String> names = new TreeSet<>();
        try {
            names.addAll(calls.children(layout.overflow(), scope).orElse(List.of()));
        } catch (KeeperException.NoAuthException e) {
            session.warn("This client may not read " + layout.overflow()
                    + ", so it does not count, remove or recover the items there. Grant it the permission READ there.");
        }
        return names.stream()
                .filter(name -> !name.endsWith(QueueLayout.OWNER))
                .filter(name -> includesOwned || !names.contains(name + QueueLayout.OWNER))
                .map(name -> layout.overflow() + "/" + name)
                .toList();
    }

    /** As {@link #refillIfLow}, for overflow buckets whose session has ended. They come before the backlog and before new items. */
    boolean recoverOverflow(BlockingRequests calls, List<String> head, int unclaimed, @Nullable WatchScope scope)
            throws KeeperException, InterruptedException {
        if (unclaimed > CAPACITY + 1) {
            return false;
        }
        for (String bucket : overflowPaths(calls, false, scope)) {
            int roomBytes = roomBytes(head, unclaimed);
            if (roomBytes <= 0) {
                return false;
            }
            List<String> names = calls.children(bucket);
            if (names.isEmpty() ? deleteIfEmpty(calls, bucket) : moveToHead(calls, bucket, names, roomBytes)) {
                return true;
            }
        }
        return false;
    }

    /** Ends the problem of a full head, if there is one. */
    void itemAvailable() {
        Problems.Slot problem = shared.full.remove(layout.path());
        if (problem != null) {
            problem.clear();
        }
    }

    /** The room for further items in the head. Reports a problem if the lack of it stops all deliveries. */
    private int roomBytes(List<String> head, int unclaimed) {
        int headBytes = Limits.listBytes(head);
        if (unclaimed > 0) {
            return head.size() >= OVERFILL * CAPACITY ? 0 : OVERFILL * LIST_BYTES - headBytes;
        }
        if (headBytes >= MAX_HEAD_BYTES) {
            shared.full
                    .computeIfAbsent(layout.path(), path -> session.problems().newSlot())
                    .failed(
                            Code.SYSTEMERROR,
                            "The queue at " + layout.path() + " delivers no further items, because " + layout.items()
                                    + " is full of items that are claimed or wait for a retry. Allow the consumers to create "
                                    + layout.overflow());
        }
        return MAX_HEAD_BYTES - headBytes;
    }

    /**
     * Returns whether the consumer that has claimed this item should refill the head. Consumers that refill at the same time all read the
     * same items, and only one moves them, so the others wait until the head is almost empty. Every hundredth item is often
     * enough for the head to recover, because a move is twice as large.
     */
    static boolean schedulesRefill(String name) {
        return QueueLayout.numberOf(name).endsWith("00");
    }

    /**
     * Moves items to the head if it runs low. Returns true if the caller should list the head again.
     *
     * @param head all children of the head
     * @param unclaimed how many of its items are available
     * @param isScheduled see {@link #schedulesRefill}
     * @param scope watches the backlog for new items unless it is null
     */
    boolean refillIfLow(
            BlockingRequests calls, List<String> head, int unclaimed, boolean isScheduled, @Nullable WatchScope scope)
            throws KeeperException, InterruptedException {
        if (!head.contains(QueueLayout.BACKLOG) || unclaimed >= (isScheduled ? CAPACITY / 2 : ALMOST_EMPTY)) {
            return false;
        }
        int headBytes = Limits.listBytes(head);
        int roomBytes = roomBytes(head, unclaimed);
        if (roomBytes <= 0) {
            return false;
        }
        // While the head is full, a producer needs the newest bucket even if it is empty.
        boolean isTailNeeded = head.size() >= CAPACITY / 2 || headBytes >= LIST_BYTES / 2;
        List<String> children = calls.children(layout.backlog(), scope).orElse(List.of());
        if (children.isEmpty()) {
            return !isTailNeeded && deleteIfEmpty(calls, layout.backlog());
        }
        List<String> buckets = buckets(children);
        for (String bucket : buckets) {
            String path = layout.backlog() + "/" + bucket;
            List<String> names = calls.children(path, scope).orElse(List.of());
            if (names.isEmpty()) {
                return !(isTailNeeded && bucket.equals(buckets.get(buckets.size() - 1))) && deleteIfEmpty(calls, path);
            }
            if (moveToHead(calls, path, names, roomBytes)) {
                return true;
            }
        }
        return false;
    }

    /** Moves the oldest items of a bucket. Returns false if none of its children is an item. */
    private boolean moveToHead(BlockingRequests calls, String bucket, List<String> children, int roomBytes)
            throws KeeperException, InterruptedException {
        List<String> items = QueueLayout.inOrder(children);
        List<Move> moves = moves(
                calls, bucket, items.subList(0, Math.min(items.size(), MOVE_ITEMS)), Math.min(roomBytes, MOVE_BYTES));
        // Fails as a whole if another instance has moved or removed one of the items. The queue has changed either way.
        if (!moves.isEmpty()) {
            append(calls, moves);
        }
        return !items.isEmpty();
    }

    /** Moves one item to where a new item belongs. Returns false if it or that place is gone. */
    boolean moveToEnd(BlockingRequests calls, String source, String name) throws KeeperException, InterruptedException {
        String prefix = QueueLayout.prefixOf(name);
        Move move = prepare(calls, source, parentFor(calls, prefix) + "/" + prefix);
        return move != null && append(calls, List.of(move));
    }

    /** As {@link #moveToEnd}, to the place in the head that the number in {@code name} gives it. */
    boolean moveBack(BlockingRequests calls, String source, String name) throws KeeperException, InterruptedException {
        if (calls.exists(layout.items()) == null) {
            return moveToEnd(calls, source, name);
        }
        Move move = prepare(calls, source, layout.items() + "/" + name);
        return move != null
                && apply(calls, List.of(move), "", CreateMode.PERSISTENT).isOk(Code.NONODE);
    }

    private record Move(String source, String target, BlockingRequests.Copy copy) {}

    /** Returns null if the item is gone. */
    private static @Nullable Move prepare(BlockingRequests calls, String source, String target)
            throws KeeperException, InterruptedException {
        return calls.copy(List.of(source))
                .map(copies -> new Move(source, target, copies.get(0)))
                .orElse(null);
    }

    /** Moves items, and gives each a new number. They move even if the counter is exhausted, so that the queue can still be drained. */
    private boolean append(BlockingRequests calls, List<Move> moves) throws KeeperException, InterruptedException {
        BlockingRequests.Outcome outcome = apply(calls, moves, "", CreateMode.PERSISTENT_SEQUENTIAL);
        if (outcome.code() == Code.NODEEXISTS) {
            outcome = apply(calls, moves, QueueLayout.LAST_NUMBER, CreateMode.PERSISTENT);
        }
        return outcome.isOk(Code.NONODE);
    }

    private BlockingRequests.Outcome apply(BlockingRequests calls, List<Move> moves, String suffix, CreateMode mode)
            throws KeeperException, InterruptedException {
        List<Op> ops = new ArrayList<>();
        for (Move move : moves) {
            ops.add(Op.delete(move.source, -1));
            ops.add(Op.create(move.target + suffix, move.copy.content(), aclOf(session, move.copy), mode));
        }
        return calls.multi(ops);
    }

    /** Returns true, because the znode is gone or a producer has just added to it. */
    private static boolean deleteIfEmpty(BlockingRequests calls, String path)
            throws KeeperException, InterruptedException {
        calls.multi(List.of(Op.delete(path, -1))).isOk(Code.NOTEMPTY, Code.NONODE);
        return true;
    }

    /** The moves of the first items, at least one. Empty if one of them is gone. */
    private List<Move> moves(BlockingRequests calls, String bucket, List<String> names, int maxBytes)
            throws KeeperException, InterruptedException {
        List<Move> moves = new ArrayList<>();
        int bytes = 0;
        // The first read shows how large the items are.
        for (int from = 0, count = 1;
                from < names.size();
                from += count, count = bytes / from > MOVE_BYTES / READ_ITEMS ? 1 : READ_ITEMS) {
            List<String> group = names.subList(from, Math.min(names.size(), from + count));
            List<BlockingRequests.Copy> copies = calls.copy(
                            group.stream().map(name -> bucket + "/" + name).toList())
                    .orElse(null);
            if (copies == null) {
                return List.of();
            }
            for (int i = 0; i < group.size(); i++) {
                String source = bucket + "/" + group.get(i);
                BlockingRequests.Copy copy = copies.get(i);
                bytes += copy.content().length + 2 * Limits.bytes(source) + OP_BYTES;
                if (bytes > maxBytes && !moves.isEmpty()) {
                    return moves;
                }
                moves.add(new Move(source, layout.items() + "/" + QueueLayout.prefixOf(group.get(i)), copy));
            }
        }
        return moves;
    }

    /** An item keeps its ACL. Servers mask digests for a client without the ADMIN permission; the session's ACL is used then. */
    static List<ACL> aclOf(Session session, BlockingRequests.Copy copy) {
        boolean isMasked = copy.acl().stream()
                .map(ACL::getId)
                .anyMatch(id -> id.getScheme().equals("digest") && id.getId().endsWith(":x"));
        return isMasked ? session.acl() : copy.acl();
    }
}

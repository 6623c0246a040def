package io.matriarch.candidate.internal.queue;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.Limits;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;

/**
 * A claim on an item in the head of the queue: an ephemeral znode, the mark, with a random token as its content. Thread-safe.
 *
 * <p>If an operator deletes the mark, another consumer creates one with the same path. A deletion can depend only on the version, so
 * successive claims give their marks different versions.
 */
final class HeadClaim implements QueueClaim {
    private static final int MARK_VERSIONS = 8;

    private final Session session;
    private final ZooKeeper client;
    private final QueueLayout layout;
    private final String name;
    private final String item;
    private final String mark;
    private final CompletionCheck completionCheck;
    private final byte[] token = UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII);

    private volatile byte[] content = new byte[0];
    private volatile long fencingToken;
    private volatile int deliveries;
    private volatile int markVersion = 1;
    private final AtomicBoolean isOver = new AtomicBoolean();
    /** An earlier completion may have been applied. */
    private volatile boolean mayBeCompleted;

    /** Decides whether a completion updates the {@link ClaimProgress}. One that does not ends the epoch. */
    interface CompletionCheck {
        boolean mayCount(BlockingRequests calls) throws KeeperException, InterruptedException;
    }

    private HeadClaim(
            Session session, ZooKeeper client, QueueLayout layout, String name, CompletionCheck completionCheck) {
        this.completionCheck = completionCheck;
        this.session = session;
        this.client = client;
        this.layout = layout;
        this.name = name;
        this.item = layout.items() + "/" + name;
        this.mark = layout.taken() + "/" + name;
    }

    /**
     * Empty if another consumer has the item, it is gone, or the session has expired. Leaves nothing behind unless it succeeds.
     *
     * @param progressOps update the {@link ClaimProgress} together with the claim
     */
    static Optional<QueueClaim> tryClaim(
            Session session,
            BlockingRequests calls,
            QueueLayout layout,
            String name,
            List<Op> progressOps,
            CompletionCheck completionCheck)
            throws KeeperException, InterruptedException {
        HeadClaim claim = new HeadClaim(session, calls.client(), layout, name, completionCheck);
        boolean isSettled = false;
        try {
            Attempt attempt = claim.acquire(calls.on(claim.client), progressOps);
            isSettled = attempt != Attempt.ORPHANED;
            return attempt == Attempt.CLAIMED ? Optional.of(claim) : Optional.empty();
        } catch (KeeperException.SessionExpiredException e) {
            return Optional.empty();
        } finally {
            if (!isSettled) {
                claim.undo();
            }
        }
    }

    private enum Attempt {
        CLAIMED,
        LOST,
        /** The mark may exist although its item is gone. */
        ORPHANED
    }

    private Attempt acquire(BlockingRequests calls, List<Op> progressOps) throws KeeperException, InterruptedException {
        boolean isCounted = true;
        BlockingRequests.Outcome outcome = multi(calls, claimOps(true), progressOps);
        if (outcome.failedAt(0, Code.NONODE)) {
            calls.make(layout.taken(), new byte[0]);
            outcome = calls.multi(claimOps(true));
        }
        if (outcome.failedAt(1, Code.NOAUTH)) {
            markVersion = 0; // the session's ACL does not allow writing
            outcome = calls.multi(claimOps(true));
        }
        if (outcome.code() == Code.NOAUTH && outcome.failedOp() > 0) {
            isCounted = false; // the item's ACL allows only reading
            outcome = calls.multi(claimOps(false));
        }
        if (!outcome.isOk(Code.NODEEXISTS, Code.NONODE) && !outcome.wasRetried()) {
            return Attempt.LOST;
        }
        BlockingRequests.Znode read = calls.read(item).orElse(null);
        if (read == null) {
            return Attempt.ORPHANED;
        }
        fencingToken = read.stat().getPzxid(); // the zxid of the claim
        deliveries = Math.max(1, QueueLayout.deliveriesOf(name, read.stat()));
        content = read.content();
        if ((outcome.wasRetried() || !isCounted) && !readMark(calls)) {
            return Attempt.LOST;
        }
        int claims = Math.max(1, QueueLayout.claimsOf(name, read.stat()));
        return raiseMarkVersion(calls, claims) || readMark(calls) ? Attempt.CLAIMED : Attempt.LOST;
    }

    /** Repeats the transaction without {@code progressOps} if an ACL or a quota rejects them. Consumers then list the head more often. */
    private static BlockingRequests.Outcome multi(BlockingRequests calls, List<Op> ops, List<Op> progressOps)
            throws KeeperException, InterruptedException {
        BlockingRequests.Outcome outcome =
                calls.multi(Stream.concat(ops.stream(), progressOps.stream()).toList());
        // All of ops have passed in that case, so no earlier attempt was applied.
        return outcome.failedOp() >= ops.size() ? calls.multi(ops) : outcome;
    }

    /** Returns whether the mark is this claim's. */
    private boolean readMark(BlockingRequests calls) throws KeeperException, InterruptedException {
        BlockingRequests.Znode found = calls.read(mark).orElse(null);
        if (found == null || !isToken(found.content())) {
            return false;
        }
        fencingToken = found.stat().getCzxid();
        markVersion = found.stat().getVersion();
        return true;
    }

    private List<Op> claimOps(boolean isCounted) {
        List<Op> ops = new ArrayList<>(List.of(Op.create(mark, token, session.acl(), CreateMode.EPHEMERAL)));
        if (markVersion > 0) {
            ops.add(Op.setData(mark, token, 0));
        }
        if (isCounted) {
            // A child that is created and deleted at once counts the delivery in the item's cversion, without rewriting
            // its content.
            String tick = item + "/delivery";
            ops.add(Op.create(tick, new byte[0], session.acl(), CreateMode.PERSISTENT));
            ops.add(Op.delete(tick, -1));
        } else {
            ops.add(Op.check(item, -1));
        }
        return ops;
    }

    /** Makes the version differ from those of the item's previous marks. Returns false if the mark must be read to know its state. */
    private boolean raiseMarkVersion(BlockingRequests calls, int claims) throws KeeperException, InterruptedException {
        int wanted = markVersion == 0 ? 0 : 1 + (claims - 1) % MARK_VERSIONS;
        List<Op> ops = IntStream.range(markVersion, wanted)
                .mapToObj(version -> Op.setData(mark, token, version))
                .toList();
        markVersion = wanted;
        return ops.isEmpty() || calls.multi(ops).isOk(Code.NONODE, Code.BADVERSION);
    }

    private boolean isToken(byte[] found) {
        return Arrays.equals(found, token);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public byte[] content() {
        return content;
    }

    @Override
    public long fencingToken() {
        return fencingToken;
    }

    @Override
    public int deliveries() {
        return deliveries;
    }

    @Override
    public boolean complete() throws KeeperException, InterruptedException {
        if (isOver.get()) {
            return false;
        }
        boolean wasAttempted = mayBeCompleted;
        BlockingRequests calls = new BlockingRequests(session);
        boolean isDone = false;
        try {
            List<Op> progressOps = completionCheck.mayCount(calls.on(client))
                    ? List.of(ClaimProgress.countCompletion(layout))
                    : List.of();
            mayBeCompleted = true;
            BlockingRequests.Outcome outcome =
                    multi(calls.on(client), List.of(Op.delete(mark, markVersion), Op.delete(item, -1)), progressOps);
            isDone = outcome.isOk(Code.NONODE, Code.BADVERSION)
                    || (outcome.failedAt(0, Code.NONODE)
                            && (outcome.wasRetried() || wasAttempted)
                            && calls.exists(item) == null);
        } catch (KeeperException.SessionExpiredException e) {
            // Restarted servers may still hold the session and its mark.
        }
        isOver.set(true);
        if (!isDone) {
            deleteMarkIfOwned();
        }
        return isDone;
    }

    @Override
    public boolean release(long delayNanos) {
        if (!isOver.compareAndSet(false, true)) {
            return false;
        }
        if (delayNanos > 0) {
            session.later(delayNanos, this::deleteMarkIfOwned);
            return true;
        }
        // Without a read first, so that the caller's next take finds the item.
        Requests.on(client).delete(mark, markVersion, (code, path, context) -> {
            if (ResultCodes.codeOf(code) != Code.OK) {
                deleteMarkIfOwned();
            }
        });
        return true;
    }

    @Override
    public void undo() {
        session.userThreads().execute(() -> {
            try {
                deleteMarkAndDelivery(new BlockingRequests(session).on(client));
            } catch (KeeperException | IllegalStateException e) {
                // The session has ended, or may not write the item. The claim counts like that of a consumer that died.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                deleteMarkIfOwned();
            }
        });
    }

    private void deleteMarkAndDelivery(BlockingRequests calls) throws KeeperException, InterruptedException {
        // A transaction, unlike a read, is ordered after the claim even on another server.
        if (!calls.multi(List.of(Op.check(mark, -1))).isOk(Code.NONODE) || !readMark(calls)) {
            return;
        }
        BlockingRequests.Znode read = calls.read(item).orElse(null);
        if (read != null
                && read.stat().getPzxid() == fencingToken // this claim was counted
                && read.content().length <= Limits.maxContentBytes(Limits.bytes(mark) + Limits.bytes(item))) {
            calls.multi(List.of(
                    Op.delete(mark, markVersion),
                    Op.setData(item, read.content(), read.stat().getVersion())));
        }
    }

    private void deleteMarkIfOwned() {
        session.services().cleanup().deleteIfOwned(client, mark, this::isToken);
    }
}

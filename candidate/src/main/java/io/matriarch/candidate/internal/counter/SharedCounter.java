package io.matriarch.candidate.internal.counter;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.LockWaiters;
import io.matriarch.candidate.internal.blocking.Receipts;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * A number in one znode. Each addition is a versioned write with a {@linkplain Receipts receipt}, and {@linkplain Backoff pauses} after a
 * conflict. Thread-safe.
 */
public final class SharedCounter {
    /** Limits the reads of {@link #readAfterChange} where an fsync takes much longer than a round trip. */
    private static final int MAX_POLLS = 16;

    private final Session session;
    private final CounterVersions versions;
    private final BlockingRequests calls;
    private final Receipts receipts;
    private final Contention contention;
    private final String path;

    public SharedCounter(Session session, String path) {
        this(session, path, Contention.of(session));
    }

    SharedCounter(Session session, String path, Contention contention) {
        this.session = session;
        this.contention = contention;
        this.versions = CounterVersions.of(session);
        this.calls = new BlockingRequests(session);
        this.receipts = new Receipts(session, path);
        this.path = path;
    }

    /** Returns the current value, which is 0 before the first addition. */
    public long get() throws InterruptedException {
        try {
            return read().map(this::valueOf).orElse(0L);
        } catch (KeeperException e) {
            throw refused(e);
        }
    }

    /** Adds {@code number}, which may be negative, and returns the sum. */
    public long add(long number) throws InterruptedException {
        // Concurrent additions would invalidate each other's reads, at a cost that grows with the square of their
        // number.
        try (LockWaiters.Ticket ticket = LockWaiters.of(session).join("add " + path, 1)) {
            ticket.awaitTurn(TimeLimit.none(session));
            contention.additionStarted(path);
            try {
                return addInTurn(number);
            } finally {
                contention.additionEnded(path);
            }
        } catch (KeeperException e) {
            throw refused(e);
        }
    }

    /** Writing on the last known version would save the read, but a loop of additions would then starve all other clients. */
    private long addInTurn(long number) throws KeeperException, InterruptedException {
        long attemptNanos = 0;
        while (true) {
            long startNanos = System.nanoTime();
            BlockingRequests.Znode current = read().orElse(null);
            long readNanos = System.nanoTime() - startNanos;
            if (current != null && attemptNanos > 0) {
                current = readAfterChange(current, startNanos + attemptNanos);
            }
            if (current == null) {
                calls.make(path, new byte[Long.BYTES]);
                continue;
            }
            long sum = valueOf(current) + number;
            long writeStartNanos = System.nanoTime();
            if (write(current, sum)) {
                versions.remember(path, versionOf(current).next(sum));
                return sum;
            }
            attemptNanos = readNanos + System.nanoTime() - writeStartNanos;
            TimeUnit.NANOSECONDS.sleep(contention.conflict(path, attemptNanos));
        }
    }

    /**
     * Reads until another addition completes, for about as long as one takes. A read at any other moment probably misses a write that is
     * being logged, and a write based on it would be a wasted transaction.
     */
    private BlockingRequests.@Nullable Znode readAfterChange(BlockingRequests.Znode first, long untilNanos)
            throws KeeperException, InterruptedException {
        for (int i = 0; i < MAX_POLLS && System.nanoTime() - untilNanos < 0; i++) {
            BlockingRequests.Znode next = read().orElse(null);
            if (next == null || next.stat().getMzxid() != first.stat().getMzxid()) {
                return next;
            }
        }
        return first;
    }

    private boolean write(BlockingRequests.Znode current, long value) throws KeeperException, InterruptedException {
        byte[] content = ByteBuffer.allocate(Long.BYTES).putLong(value).array();
        Op update = Op.setData(path, content, current.stat().getVersion());
        String previous = contention.takeReceipt(path);
        if (previous == null) {
            return attempt(List.of(update)).isOk(Code.BADVERSION);
        }
        boolean mayRemain = true;
        try {
            BlockingRequests.Outcome outcome = attempt(List.of(update, Op.delete(previous, -1)));
            if (outcome.failedOp() == 1) { // the receipt is gone, or this client may not delete it
                mayRemain = false;
                return attempt(List.of(update)).isOk(Code.BADVERSION);
            }
            mayRemain = outcome.code() != Code.OK;
            return outcome.isOk(Code.BADVERSION);
        } finally {
            if (mayRemain) {
                contention.dispose(path, previous);
            }
        }
    }

    private BlockingRequests.Outcome attempt(List<Op> ops) throws KeeperException, InterruptedException {
        return receipts.attempt(ops, receipt -> contention.dispose(path, receipt));
    }

    /** Advances a counter that has gone back to the value that this session knows, because its numbers are often used as unique IDs. */
    private Optional<BlockingRequests.Znode> read() throws KeeperException, InterruptedException {
        while (true) {
            CounterVersions.Version known = versions.latest(path); // before the read, which then cannot be older
            BlockingRequests.Znode znode = calls.read(path).orElse(null);
            if (known == null || (znode != null && versionOf(znode).follows(known))) {
                Optional.ofNullable(znode).ifPresent(found -> accept(known, versionOf(found)));
                return Optional.ofNullable(znode);
            }
            try {
                recover(known, znode);
            } catch (KeeperException.NoAuthException e) {
                return Optional.ofNullable(znode); // a client that may only read hands out no numbers
            }
        }
    }

    /** A subtree restore sends the same request as a negative addition by Curator, so undoing it could lose an addition. */
    private void accept(CounterVersions.@Nullable Version known, CounterVersions.Version found) {
        if (known != null && versions.isFirstSetback(path, known, found)) {
            session.warn("Another client has set the counter at " + path + " back from " + known.value() + " to "
                    + found.value() + ", as a subtree restore or Curator does. The numbers in between may be returned"
                    + " again. If they are IDs, add " + (known.value() - found.value()) + " to the counter.");
        }
        versions.remember(path, found);
    }

    private void recover(CounterVersions.Version known, BlockingRequests.@Nullable Znode znode)
            throws KeeperException, InterruptedException {
        if (znode == null) {
            calls.make(
                    path, ByteBuffer.allocate(Long.BYTES).putLong(known.value()).array());
            return;
        }
        CounterVersions.Version found = versionOf(znode);
        if (known.isAheadOf(found.value())) {
            if (!write(znode, known.value())) {
                return;
            }
            found = found.next(known.value());
        }
        versions.replace(path, known, found);
        session.warn("The counter at " + path
                + " has lost additions, because it was deleted or the servers' data was restored or lost."
                + " It continues from " + found.value() + ". Other sessions may have returned numbers again.");
    }

    private CounterVersions.Version versionOf(BlockingRequests.Znode znode) {
        return CounterVersions.Version.of(znode.stat(), valueOf(znode));
    }

    private long valueOf(BlockingRequests.Znode znode) {
        byte[] content = znode.content();
        if (content.length != 0 && content.length != Long.BYTES) {
            throw new IllegalStateException(path + " contains " + content.length + " bytes; a counter must have 8");
        }
        return content.length == 0 ? 0 : ByteBuffer.wrap(content).getLong();
    }

    private IllegalStateException refused(KeeperException e) {
        return new IllegalStateException("accessing the counter at " + path + ": " + ResultCodes.text(e.code()), e);
    }
}

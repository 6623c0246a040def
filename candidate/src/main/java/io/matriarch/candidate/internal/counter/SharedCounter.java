package io.matriarch.candidate.internal.counter;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.LockWaiters;
import io.matriarch.candidate.internal.blocking.Receipts;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/** A number in one znode. Each addition is a versioned write with a {@linkplain Receipts receipt}. Thread-safe. */
public final class SharedCounter {
    private final Session session;
    private final CounterVersions versions;
    private final BlockingRequests calls;
    private final Receipts receipts;
    private final String path;

    public SharedCounter(Session session, String path) {
        this.session = session;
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
            while (true) {
                BlockingRequests.Znode current = read().orElse(null);
                if (current == null) {
                    calls.make(path, new byte[Long.BYTES]);
                    continue;
                }
                long sum = valueOf(current) + number;
                if (write(current, sum)) {
                    versions.remember(path, versionOf(current).next(sum));
                    return sum;
                }
            }
        } catch (KeeperException e) {
            throw refused(e);
        }
    }

    private boolean write(BlockingRequests.Znode current, long value) throws KeeperException, InterruptedException {
        byte[] content = ByteBuffer.allocate(Long.BYTES).putLong(value).array();
        return receipts.apply(Op.setData(path, content, current.stat().getVersion()), Code.BADVERSION);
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

package io.matriarch.candidate.internal.counter;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.LockWaiters;
import io.matriarch.candidate.internal.blocking.LoopPacer;
import io.matriarch.candidate.internal.blocking.Receipts;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.blocking.WriteBursts;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * A number in one znode. Each addition is a versioned write with a {@linkplain Receipts receipt}, which is retried after a conflict.
 * Competing loops {@linkplain LoopPacer take turns}. Thread-safe.
 */
public final class SharedCounter {
    /**
     * A loop reads only the versions that are multiples of this number. Other clients can write only during such a read, because they must
     * read first too.
     */
    static final int READ_INTERVAL = 2;

    private final Session session;
    private final CounterVersions versions;
    private final BlockingRequests calls;
    private final Receipts receipts;
    private final WriteBursts bursts;
    private final String path;

    public SharedCounter(Session session, String path) {
        this(session, path, WriteBursts.of(session));
    }

    SharedCounter(Session session, String path, WriteBursts bursts) {
        this.session = session;
        this.bursts = bursts;
        this.versions = CounterVersions.of(session);
        this.calls = new BlockingRequests(session);
        this.receipts = new Receipts(session, path, this::knownContent, bursts);
        this.path = path;
    }

    /** A counter that was deleted just before a write continues from the value that this session knows. */
    private byte[] knownContent() {
        CounterVersions.Version known = versions.latest(path);
        return ByteBuffer.allocate(Long.BYTES)
                .putLong(known == null ? 0 : known.value())
                .array();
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
            boolean isLoop = bursts.writeStarted(path);
            try {
                return addInTurn(number, isLoop);
            } finally {
                bursts.writeEnded(path);
            }
        } catch (KeeperException e) {
            throw refused(e);
        }
    }

    private long addInTurn(long number, boolean isLoop) throws KeeperException, InterruptedException {
        LoopPacer pacer = bursts.pacer(path);
        long gapNanos = pacer.gapNanos(System.nanoTime());
        bursts.pause(gapNanos);
        CounterVersions.Version known = versions.latest(path);
        if (isLoop && gapNanos == 0 && known != null && skipsRead(known)) {
            // The receipt of the last addition proves that the znode has not been replaced or restored since.
            Optional<BlockingRequests.Outcome> outcome =
                    receipts.attemptAfterPrevious(update(known, known.value() + number));
            if (outcome.isPresent() && outcome.get().isOk(Code.BADVERSION)) {
                pacer.added(System.nanoTime());
                return added(known, number);
            } else if (outcome.isPresent()) {
                pauseAfterConflict(pacer);
            }
        }
        while (true) {
            long startNanos = System.nanoTime();
            BlockingRequests.Znode znode = read().orElse(null);
            if (znode == null) {
                calls.make(path, new byte[Long.BYTES]);
                continue;
            }
            pacer.found(znode.stat().getNumChildren());
            CounterVersions.Version current = versionOf(znode);
            boolean isApplied = write(current, current.value() + number);
            pacer.attempted(System.nanoTime() - startNanos);
            if (isApplied) {
                pacer.added(System.nanoTime());
                return added(current, number);
            }
            pauseAfterConflict(pacer);
        }
    }

    private void pauseAfterConflict(LoopPacer pacer) throws KeeperException, InterruptedException {
        bursts.conflict(path);
        if (pacer.mayPause()) {
            List<String> names = pacer.wantsReceipts() ? calls.children(path) : List.of();
            bursts.pause(pacer.lost(names, ThreadLocalRandom.current().nextDouble(), System.nanoTime()));
        }
    }

    /** Curator's clients give up after a few conflicts, so a loop always reads a counter that has had a plain write. */
    private static boolean skipsRead(CounterVersions.Version version) {
        return version.plainWrites() == 0 && version.number() % READ_INTERVAL != 0;
    }

    private long added(CounterVersions.Version base, long number) {
        CounterVersions.Version next = base.next(base.value() + number);
        versions.remember(path, next);
        return next.value();
    }

    /** Returns false after a conflict. */
    private boolean write(CounterVersions.Version base, long value) throws KeeperException, InterruptedException {
        return receipts.applyInBurst(update(base, value), Code.BADVERSION);
    }

    private Op update(CounterVersions.Version base, long value) {
        return Op.setData(path, ByteBuffer.allocate(Long.BYTES).putLong(value).array(), base.number());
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
            if (!write(found, known.value())) {
                return;
            }
            found = found.next(known.value());
        }
        versions.replace(path, known, found);
        session.warn("The counter at " + path
                + " has lost additions, because it was deleted or the servers' data was restored or lost."
                + " It continues from " + found.value() + ". Other sessions may have returned numbers again."
                + " To reset a counter, add the negative of its value.");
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

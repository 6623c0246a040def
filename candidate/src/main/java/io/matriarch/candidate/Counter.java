package io.matriarch.candidate;

import java.nio.ByteBuffer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;

/**
 * A number that processes share. Its znode holds 8 bytes in the format of Curator's DistributedAtomicLong, so both can use the same
 * counter. Each addition is applied exactly once, even if its reply is lost or the session expires. Thread-safe.
 */
public final class Counter {
    private final BlockingRequests calls;
    private final Receipts receipts;
    private final String path;

    Counter(ElectionSession session, String path) {
        this.calls = new BlockingRequests(session);
        this.receipts = new Receipts(session, path);
        this.path = path;
    }

    /**
     * Returns the current value, which is 0 before the first addition. Waits while the servers are unreachable.
     *
     * @throws IllegalStateException if the servers reject the request or the session is closed
     */
    public long get() throws InterruptedException {
        try {
            return calls.read(path).map(this::valueOf).orElse(0L);
        } catch (KeeperException e) {
            throw refused(e);
        }
    }

    /**
     * Adds {@code number}, which may be negative, and returns the sum. Waits while the servers are unreachable.
     *
     * @throws IllegalStateException if the servers reject the request or the session is closed
     * @throws InterruptedException if the caller is interrupted; the number was then added once or not at all
     */
    public long add(long number) throws InterruptedException {
        try {
            while (true) {
                BlockingRequests.Znode current = calls.read(path).orElse(null);
                if (current == null) {
                    calls.make(path, new byte[Long.BYTES]);
                    continue;
                }
                long sum = valueOf(current) + number;
                byte[] content = ByteBuffer.allocate(Long.BYTES).putLong(sum).array();
                if (receipts.apply(Op.setData(path, content, current.stat().getVersion()), Code.BADVERSION)) {
                    return sum;
                }
            }
        } catch (KeeperException e) {
            throw refused(e);
        }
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

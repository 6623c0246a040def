package io.matriarch.admin.verify;

import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.observer.ObserverConnection;
import io.matriarch.core.port.LogEntry;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.txn.TxnHeader;
import java.io.Closeable;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads a synchronized connection on its own thread, so that pings get a response while the tree is being compared.
 *
 * <p>A ZooKeeper leader queues packets for an observer without a limit, as long as the observer sends anything within {@code syncLimit}. It
 * therefore drops a frozen observer, but not a slow one. This class disconnects instead of falling behind.
 */
final class LeaderFeed implements Closeable {
    private static final long MAX_BACKLOG_BYTES =
            Math.min(64L << 20, Runtime.getRuntime().maxMemory() / 16);

    /** Half of what a leader with the usual settings queues for a frozen follower. */
    private static final long MAX_DELAY_MILLIS = 5_000;

    /** An idle leader pings every half tick, so this allows any tickTime below a minute. */
    private static final int MIN_SILENCE_MILLIS = 30_000;

    private final ObserverConnection connection;
    private final UnappliedTransactions backlog = new UnappliedTransactions(MAX_BACKLOG_BYTES);
    private volatile boolean hasFallenBehind;
    private volatile @Nullable OutOfMemoryError outOfMemory;

    private LeaderFeed(ObserverConnection connection) {
        this.connection = connection;
    }

    static LeaderFeed start(ObserverConnection connection, int timeoutMillis) throws IOException {
        connection.setReadTimeout(Math.max(timeoutMillis, MIN_SILENCE_MILLIS));
        LeaderFeed feed = new LeaderFeed(connection);
        Thread thread = new Thread(feed::listen, "observer");
        thread.setDaemon(true);
        thread.start();
        return feed;
    }

    private void listen() {
        String reason = "unexpected failure";
        try {
            readUntilBehind();
            hasFallenBehind = true;
            reason = "this command fell " + MAX_DELAY_MILLIS / 1000
                    + " s behind, and disconnected to protect the leader."
                    + " If this recurs, give it more CPU, heap or bandwidth";
        } catch (IOException | MalformedException | InterruptedException e) {
            reason = Objects.requireNonNullElse(e.getMessage(), "it closed the connection");
        } catch (OutOfMemoryError e) {
            outOfMemory = e;
        } finally {
            backlog.end(reason);
            connection.close();
        }
    }

    private void readUntilBehind() throws IOException, InterruptedException {
        StreamDelay delay = new StreamDelay();
        while (true) {
            LogEntry entry = connection.next();
            if (entry == null) {
                continue;
            }
            long nowNanos = System.nanoTime();
            long sentMillis = TxnHeader.decode(new JuteReader(entry.payload())).timeMillis();
            if (!backlog.put(entry, nowNanos + TimeUnit.MILLISECONDS.toNanos(MAX_DELAY_MILLIS))
                    || delay.millisOf(sentMillis, TimeUnit.NANOSECONDS.toMillis(nowNanos)) > MAX_DELAY_MILLIS) {
                return;
            }
        }
    }

    /**
     * Returns the next transaction, or null at the deadline.
     *
     * @throws CannotVerifyException after the last transaction of a connection that has ended
     */
    @Nullable
    LogEntry take(long deadlineNanos) throws CannotVerifyException, InterruptedException {
        try {
            return backlog.take(deadlineNanos);
        } catch (CannotVerifyException ended) {
            OutOfMemoryError error = outOfMemory;
            if (error != null) {
                throw error;
            }
            throw ended;
        }
    }

    boolean hasFallenBehind() {
        return hasFallenBehind;
    }

    /** Names the leader for messages. */
    String leader() {
        return "server " + connection.leaderSid() + " at " + connection.leader();
    }

    @Override
    public void close() {
        backlog.leave();
        connection.close();
    }
}

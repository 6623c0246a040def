package io.matriarch.console.stream;

import io.matriarch.admin.connection.Credentials;
import io.matriarch.console.access.SessionPool;
import io.matriarch.console.request.ApiException;
import io.matriarch.console.znode.ChangeLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/**
 * A cache of one {@link Feed} for each caller and path. A feed outlives its last stream by a minute, so that the client can resume,
 * unless its slot or its session is needed earlier. Thread-safe.
 */
final class Feeds {
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final SessionPool callers;
    private final @Nullable ChangeLog past;
    private final int capacity;
    private final AtomicLong freeEventBytes = new AtomicLong();
    private final AtomicLong eventLimitBytes = new AtomicLong();
    private final Map<Key, Slot> slots = new HashMap<>();

    private record Key(List<Credentials> caller, String path) {}

    /** A feed and the count of the streams that use it. */
    static final class Slot {
        private final Feed feed;
        private final AtomicInteger users = new AtomicInteger();
        private volatile long releasedNanos;

        private Slot(Feed feed) {
            this.feed = feed;
        }

        Feed feed() {
            return feed;
        }

        /** Ends one use. Does not block, so the HTTP thread may call it. */
        void release() {
            releasedNanos = System.nanoTime();
            users.decrementAndGet();
        }

        private boolean isIdle() {
            return users.get() == 0;
        }
    }

    /**
     * @param past null if there is no log to read
     * @param capacity more than the number of streams that can be open at once
     */
    Feeds(SessionPool callers, @Nullable ChangeLog past, int capacity) {
        this.callers = callers;
        this.past = past;
        this.capacity = capacity;
    }

    /** Limits the recent events of all feeds. A feed drops its excess with its next event. Does not block. */
    void limitCache(long bytes) {
        freeEventBytes.addAndGet(bytes - eventLimitBytes.getAndSet(bytes));
    }

    /** Returns the feed of a caller and path, which stays open until {@link Slot#release}. */
    synchronized Slot acquire(List<Credentials> caller, String path)
            throws ApiException, KeeperException, InterruptedException {
        closeIf(slot -> slot.feed.isOver());
        Key key = new Key(caller, path);
        Slot slot = slots.get(key);
        if (slot == null) {
            if (slots.size() >= capacity) {
                slots.values().stream()
                        .filter(Slot::isIdle)
                        .min(Comparator.comparingLong(idle -> idle.releasedNanos))
                        .ifPresent(oldest -> closeIf(oldest::equals));
            }
            SessionPool.Session session = callers.session(caller);
            try {
                slot = new Slot(Feed.open(session, caller, path, past, freeEventBytes));
            } catch (KeeperException | InterruptedException e) {
                session.close();
                throw e;
            }
            slots.put(key, slot);
        }
        slot.users.incrementAndGet();
        return slot;
    }

    /** Closes all feeds without a stream, which frees their sessions. */
    synchronized void closeIdle() {
        closeIf(Slot::isIdle);
    }

    /** Closes expired feeds and sends the current position on the others. Call it every few seconds. */
    synchronized void releaseUnused() {
        long now = System.nanoTime();
        closeIf(slot -> slot.feed.isOver() || (slot.isIdle() && now - slot.releasedNanos > IDLE_NANOS));
        slots.values().forEach(slot -> slot.feed.mark());
    }

    private void closeIf(Predicate<Slot> condition) {
        List<Slot> closing = new ArrayList<>(slots.values());
        closing.removeIf(condition.negate());
        slots.values().removeAll(closing);
        closing.forEach(slot -> slot.feed.close());
    }
}

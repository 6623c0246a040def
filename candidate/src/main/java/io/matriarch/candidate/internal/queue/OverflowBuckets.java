package io.matriarch.candidate.internal.queue;

import io.matriarch.candidate.internal.concurrent.SerialExecutor;
import io.matriarch.candidate.internal.session.Cleanup;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.Limits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.apache.zookeeper.ZooKeeper;

/**
 * The buckets in which one session keeps its {@link OverflowClaim overflow claims}. A bucket belongs to the session as long as an ephemeral
 * znode exists next to it. After that, any consumer moves its items back to the queue. Thread-safe.
 */
final class OverflowBuckets {
    private final Cleanup cleanup;
    private final SerialExecutor returns;
    /** The buckets that are in use, by the path of their queue. */
    private final Map<QueueLayout, List<Bucket>> byQueue = new HashMap<>();

    /** One bucket. Its name is never used again. */
    static final class Bucket {
        final QueueLayout layout;
        final ZooKeeper client;
        final String path;
        final String owner;
        volatile boolean isCreated;

        private int items;
        private int listBytes;

        private Bucket(QueueLayout layout, ZooKeeper client) {
            this.layout = layout;
            this.client = client;
            this.path = String.format(
                    Locale.ROOT, "%s/%015d-%s", layout.overflow(), System.currentTimeMillis(), UUID.randomUUID());
            this.owner = path + QueueLayout.OWNER;
        }
    }

    private OverflowBuckets(Cleanup cleanup, Executor threads) {
        this.cleanup = cleanup;
        this.returns = new SerialExecutor(threads);
    }

    /** The instance that belongs to {@code session}. */
    static OverflowBuckets of(Session session) {
        return session.shared(
                OverflowBuckets.class,
                () -> new OverflowBuckets(session.services().cleanup(), session.userThreads()));
    }

    /** Returns items one at a time, so that many delays that end together do not hold up a lease renewal. */
    SerialExecutor returns() {
        return returns;
    }

    /** Returns a bucket with room for an item. Its znodes may not exist yet. */
    synchronized Bucket reserve(QueueLayout layout, ZooKeeper client, String name) {
        List<Bucket> buckets = byQueue.computeIfAbsent(layout, key -> new ArrayList<>());
        Bucket bucket = buckets.stream()
                .filter(one -> one.client == client
                        && one.items < QueueBacklog.CAPACITY
                        && one.listBytes < QueueBacklog.LIST_BYTES)
                .findFirst()
                .orElse(null);
        if (bucket == null) {
            bucket = new Bucket(layout, client);
            buckets.add(bucket);
        }
        bucket.items++;
        bucket.listBytes += Limits.bytes(name);
        return bucket;
    }

    /** Undoes {@link #reserve}. */
    synchronized void free(Bucket bucket, String name) {
        bucket.listBytes -= Limits.bytes(name);
        if (--bucket.items == 0) {
            abandon(bucket);
        }
    }

    /** Ends all claims in the bucket. Restarted servers would otherwise keep them for another session timeout. */
    synchronized void abandon(Bucket bucket) {
        List<Bucket> buckets = byQueue.get(bucket.layout);
        if (buckets != null && buckets.remove(bucket)) {
            byQueue.remove(bucket.layout, List.<Bucket>of());
            cleanup.deleteUnique(bucket.path); // fails unless it is empty
            cleanup.deleteUnique(bucket.owner);
        }
    }
}

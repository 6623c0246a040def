package io.matriarch.candidate.internal.lock;

import io.matriarch.candidate.internal.session.Session;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The write locks that threads hold on one session. Lets a writer take the read lock, which would otherwise wait for the writer. */
final class WriteLocks {
    private final Map<Holder, LockGrant> held = new ConcurrentHashMap<>();

    private record Holder(String path, Thread thread) {}

    /** The instance that belongs to {@code session}. */
    static WriteLocks of(Session session) {
        return session.shared(WriteLocks.class, WriteLocks::new);
    }

    /** Records a lock that the calling thread has acquired. */
    void add(String path, LockGrant lock) {
        Holder holder = new Holder(path, Thread.currentThread());
        held.put(holder, lock);
        lock.onReleased(() -> held.remove(holder, lock));
    }

    /** A read lock on the znode of the calling thread's write lock; empty if it holds none. */
    Optional<LockGrant> shareWithReader(String path) {
        return Optional.ofNullable(held.get(new Holder(path, Thread.currentThread())))
                .flatMap(LockGrant::share);
    }
}

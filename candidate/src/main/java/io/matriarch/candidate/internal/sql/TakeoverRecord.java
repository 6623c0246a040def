package io.matriarch.candidate.internal.sql;

import io.matriarch.candidate.Leadership;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The databases that one leadership has taken over. All fences of the process share it, because a second takeover for a lock would end
 * the holder's own transactions.
 */
final class TakeoverRecord {
    private static final Map<Leadership, TakeoverRecord> ALL = Collections.synchronizedMap(new WeakHashMap<>());

    /** Held during a takeover. */
    final ReentrantLock lock = new ReentrantLock();

    /** Held during {@link FencedSource#tryPrepare}, so that further callers wait without a connection. */
    final ReentrantLock attempt = new ReentrantLock();

    /** By JDBC URL, because a data source can route to several databases. */
    final Map<String, FenceKey> keys = new ConcurrentHashMap<>();

    /** The sources on which a takeover was attempted in advance, and whether it succeeded. */
    final Map<FencedSource, Boolean> prepared = new ConcurrentHashMap<>();

    private TakeoverRecord() {}

    static TakeoverRecord of(Leadership leadership) {
        return ALL.computeIfAbsent(leadership, _ -> new TakeoverRecord());
    }
}

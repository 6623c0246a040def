package io.matriarch.core.tree;

import io.matriarch.wire.Zxid;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Records the tree's digest after every 128th transaction and keeps the latest 1024. Operators compare them between servers with the
 * four-letter word {@code hash} (SURFACE-3.2).
 */
public final class DigestLog {
    /** Compat: the interval must be the same on every server for the digests to be comparable. */
    static final int INTERVAL = 128;

    static final int MAX_ENTRIES = 1024;

    private final ArrayDeque<Entry> entries = new ArrayDeque<>();

    DigestLog() {}

    /** The digest of the tree after the transaction {@code zxid}. */
    public record Entry(Zxid zxid, long digest) {}

    void applied(Zxid zxid, long digest) {
        if (zxid.value() % INTERVAL != 0) {
            return;
        }
        if (entries.size() == MAX_ENTRIES) {
            entries.removeFirst();
        }
        entries.addLast(new Entry(zxid, digest));
    }

    /** Returns a copy of the entries, oldest first. */
    public List<Entry> entries() {
        return List.copyOf(entries);
    }
}

package io.matriarch.compat.parity;

/** Counts the plain reads that miss an acknowledged write. Thread-safe. */
final class StaleReadCounter {
    private int reads;
    private int stale;

    synchronized void add(boolean isStale) {
        reads++;
        stale += isStale ? 1 : 0;
    }

    synchronized double count() {
        return stale;
    }

    synchronized double percent() {
        return reads == 0 ? 0 : 100.0 * stale / reads;
    }
}

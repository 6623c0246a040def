package io.matriarch.server.metrics;

import java.util.concurrent.atomic.AtomicIntegerArray;

/** Tracks the last, minimum and maximum of a series of sizes, in bytes. All are -1 initially. One thread adds; any thread can read. */
public final class Sizes {
    private static final int LAST = 0;
    private static final int MIN = 1;
    private static final int MAX = 2;

    private final AtomicIntegerArray sizes = new AtomicIntegerArray(new int[] {-1, -1, -1});

    /** Records a size. */
    void add(int bytes) {
        sizes.setOpaque(LAST, bytes);
        if (bytes > sizes.getPlain(MAX)) {
            sizes.setOpaque(MAX, bytes);
        }
        if (bytes < sizes.getPlain(MIN) || sizes.getPlain(MIN) < 0) {
            sizes.setOpaque(MIN, bytes);
        }
    }

    int last() {
        return sizes.getOpaque(LAST);
    }

    int min() {
        return sizes.getOpaque(MIN);
    }

    int max() {
        return sizes.getOpaque(MAX);
    }

    /** Resets all three values to -1. */
    void reset() {
        for (int i = LAST; i <= MAX; i++) {
            sizes.set(i, -1);
        }
    }
}

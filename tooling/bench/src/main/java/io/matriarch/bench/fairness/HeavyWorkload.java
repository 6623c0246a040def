package io.matriarch.bench.fairness;

import java.util.Locale;

/** The operations of the heavy client while the quiet client is measured. docs/internals/results.md gives the sizes. */
enum HeavyWorkload {
    LARGE_READS,
    LISTINGS,
    COUNTS,
    WATCH_DUMP,
    CLOSE_WATCHES,
    CLOSE_EPHEMERALS,
    SET_WATCHES,
    LARGE_MULTIS,
    RECURSIVE_WATCHES,
    TLS_LARGE_READS;

    /** Whether the heavy client uses TLS. */
    boolean isSecure() {
        return this == TLS_LARGE_READS;
    }

    /** The name on the command line and in results. */
    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

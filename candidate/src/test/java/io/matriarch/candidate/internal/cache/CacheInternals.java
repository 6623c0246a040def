package io.matriarch.candidate.internal.cache;

/** Gives the tests of the public API access to package-private parts of the cache. */
public final class CacheInternals {
    public static final int MAX_READS_IN_FLIGHT = ReadQueue.MAX_IN_FLIGHT;

    private CacheInternals() {}
}

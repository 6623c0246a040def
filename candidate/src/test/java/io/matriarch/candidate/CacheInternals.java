package io.matriarch.candidate;

/** Gives the tests of the public API access to package-private parts of the cache. */
final class CacheInternals {
    static final int MAX_READS_IN_FLIGHT = ReadQueue.MAX_IN_FLIGHT;

    private CacheInternals() {}
}

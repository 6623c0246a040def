package io.matriarch.core.zab;

/**
 * The settings for serving observers and for running as one (ZAB-15).
 *
 * @param isServed whether followers act as observer masters, on a separate port
 * @param heldBackBytes the amount that may be committed while an observer master synchronizes an observer; above it, the observer must
 *     start over
 * @param maxSnapSyncs the limit on concurrent SNAP synchronizations; only observers are rejected when it is reached
 * @param maxDiffSyncs the same limit for DIFF and TRUNC synchronizations
 * @param reconnectDelayMillis the maximum random delay before an observer connects
 * @param electionDelayMillis the maximum random delay before a disconnected observer looks for a leader
 * @param isLogging whether an up-to-date observer logs transactions to disk; if not, it fetches them again after a restart. It must be true
 *     with dynamic reconfiguration, or an observer with a stale disk could become a participant
 */
public record ObserverConfig(
        boolean isServed,
        long heldBackBytes,
        int maxSnapSyncs,
        int maxDiffSyncs,
        int reconnectDelayMillis,
        int electionDelayMillis,
        boolean isLogging) {
    /** No observer masters, ZooKeeper's limits, and no delays. */
    public static final ObserverConfig DEFAULT = new ObserverConfig(false, 32L << 20, 10, 100, 0, 0, true);

    /** Throws IllegalArgumentException if a value is out of range. */
    public ObserverConfig {
        if (heldBackBytes < 0 || reconnectDelayMillis < 0 || electionDelayMillis < 0) {
            throw new IllegalArgumentException("observer sizes and delays must not be negative");
        }
        if (maxSnapSyncs < 1 || maxDiffSyncs < 1) {
            throw new IllegalArgumentException("at least one synchronization at a time must be allowed");
        }
    }

    /** Returns a copy with observer masters enabled or disabled. */
    public ObserverConfig withServed(boolean served) {
        return new ObserverConfig(
                served,
                heldBackBytes,
                maxSnapSyncs,
                maxDiffSyncs,
                reconnectDelayMillis,
                electionDelayMillis,
                isLogging);
    }
}

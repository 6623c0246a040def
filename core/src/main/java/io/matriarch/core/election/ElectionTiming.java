package io.matriarch.core.election;

/**
 * The timeouts of FastLeaderElection.
 *
 * @param finalWaitMillis how long to wait for a better vote once a quorum agrees, if some voter has neither responded nor is known to be
 *     down (ELECTION-F3); ZooKeeper waits 200 ms
 * @param repeatMillis initial interval for resending to a voter that has not confirmed this server's vote; doubles up to {@code
 *     maxRepeatMillis}. It must differ from ZooKeeper's final wait of 200 ms (ELECTION-6.3)
 * @param safetyRepeatMillis initial interval for resending to all voters; doubles up to 60 s (ELECTION-F10)
 * @param maxRepeatMillis upper bound for {@code repeatMillis}
 */
public record ElectionTiming(long finalWaitMillis, long repeatMillis, long safetyRepeatMillis, long maxRepeatMillis) {
    public static final ElectionTiming DEFAULT = new ElectionTiming(30, 330, 1000, 5000);
}

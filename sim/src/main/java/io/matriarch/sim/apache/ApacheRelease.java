package io.matriarch.sim.apache;

/** The differences in protocol behavior between ZooKeeper releases (ZAB-8.4). */
public enum ApacheRelease {
    /**
     * 3.5.10: like 3.6, but reconnects more slowly, and looks up the leader's notification in a table that does not contain the current one
     * yet.
     */
    R3_5_10(1000, SyncLog.ASYNCHRONOUS, true, false, false, true),
    /**
     * 3.6.3 to 3.8.4, 3.9.0 and 3.9.1: acknowledges NEWLEADER while still logging the preceding proposals (ZOOKEEPER-4646, ZOOKEEPER-4785).
     */
    R3_6_TO_3_8_4(100, SyncLog.ASYNCHRONOUS, true, false, true, false),
    /** 3.8.5, 3.8.6 and 3.9.2: makes all queued proposals durable first, but still crashes on a COMMIT after NEWLEADER (ZOOKEEPER-4394). */
    R3_8_5(100, SyncLog.ALL_FORCED, true, false, true, false),
    /** 3.9.4, 3.9.5. */
    R3_9_5(100, SyncLog.COMMITTED_FORCED, false, true, true, false);

    /** The state that is on disk when NEWLEADER is acknowledged. */
    enum SyncLog {
        /** Only currentEpoch. The transactions are queued for the log thread. */
        ASYNCHRONOUS,
        /** All proposals. */
        ALL_FORCED,
        /** All committed proposals. The rest are logged after UPTODATE. */
        COMMITTED_FORCED
    }

    final long connectPauseMillis;
    final SyncLog syncLog;
    final boolean breaksOnCommitAfterNewLeader;
    final boolean refusesGaps;
    private final boolean servesObservers;
    /** Whether read-only clients get a session even if local sessions are disabled, as before 3.7 (CLIENT-19). */
    final boolean grantsReaders;

    ApacheRelease(
            long connectPauseMillis,
            SyncLog syncLog,
            boolean breaksOnCommitAfterNewLeader,
            boolean refusesGaps,
            boolean servesObservers,
            boolean grantsReaders) {
        this.connectPauseMillis = connectPauseMillis;
        this.syncLog = syncLog;
        this.breaksOnCommitAfterNewLeader = breaksOnCommitAfterNewLeader;
        this.refusesGaps = refusesGaps;
        this.servesObservers = servesObservers;
        this.grantsReaders = grantsReaders;
    }

    /** Returns whether a follower can serve observers, as it can since 3.6.0 (ZAB-2). */
    public boolean servesObservers() {
        return servesObservers;
    }
}

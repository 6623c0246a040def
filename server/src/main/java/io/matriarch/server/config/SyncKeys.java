package io.matriarch.server.config;

import static io.matriarch.server.config.Key.Feature.ENSEMBLE;
import static io.matriarch.server.config.Key.Source.FILE;

import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.server.config.Key.Feature;
import io.matriarch.server.internal.Internal;

/**
 * The settings for replication, and for the synchronization of lagging servers.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public final class SyncKeys {
    static final Section SECTION = new Section("Synchronization", ENSEMBLE);

    static final Key<Integer> COMMIT_LOG_COUNT = SECTION.integer(
                    "commitLogCount", ReplicationConfig.DEFAULT.windowEntries(), "transactions")
            .raisedTo(1, "")
            .lenient()
            .doc("The server keeps this many recent transactions in memory to synchronize lagging servers. It"
                    + " reads older ones from the log.")
            .explain("{} transactions are kept in memory to synchronize lagging servers");
    static final Key<Double> SNAPSHOT_SIZE_FACTOR = SECTION.decimal(
                    "snapshotSizeFactor", ReplicationConfig.DEFAULT.snapshotSizeFactor())
            .lenient()
            .doc("A lagging server is synchronized from the log if it missed at most this fraction of the snapshot"
                    + " size. Otherwise it receives a snapshot."
                    + " As in ZooKeeper, the first of the log files that it needs does not count."
                    + " A connected server that falls behind is fed from the log in any case.")
            .explain(
                    "a lagging server is synchronized from the log if it missed at most {} times the snapshot size,"
                            + " otherwise from a snapshot",
                    0,
                    "a server that lags by more than the transactions in memory receives a snapshot");
    static final Key<Integer> MAX_SNAP_SYNCS = SECTION.integer(
                    "leader.maxConcurrentSnapSyncs", ObserverConfig.DEFAULT.maxSnapSyncs(), "servers")
            .atLeast(1)
            .lenient()
            .doc("Observers are rejected while this many servers are receiving a snapshot.")
            .explain("observers wait while {} servers are receiving a snapshot");
    static final Key<Integer> MAX_DIFF_SYNCS = SECTION.integer(
                    "leader.maxConcurrentDiffSyncs", ObserverConfig.DEFAULT.maxDiffSyncs(), "servers")
            .atLeast(1)
            .lenient()
            .doc("Observers are rejected while this many servers are receiving a diff.")
            .explain("observers wait while {} servers are receiving a diff");
    public static final Key<Boolean> CONDITIONAL_COMMITS = SECTION.bool("matriarch.conditionalCommits", false)
            .doc(
                    "If true on the leader and on a follower, that follower [confirms a write one round trip sooner]"
                            + "(../guide/multi-site.md#conditional-commits). Plain reads at other servers then miss it more often.")
            .explain(
                    "a follower may confirm a write before the other servers have applied it",
                    "a follower confirms a write after the leader has committed it, as in ZooKeeper");
    static final Key<Integer> LAST_COUNTER = SECTION.integer("testingonly.lastCounter", 0, "")
            .from(FILE)
            .partOf(Feature.ALWAYS)
            .atLeast(100)
            .shownDefault("none")
            .doc("An epoch ends after this many transactions. Use it only in tests.")
            .explain("for tests: an epoch ends after {} transactions");

    private SyncKeys() {}

    static ReplicationConfig replication(Settings settings) {
        ReplicationConfig usual = ReplicationConfig.DEFAULT;
        ReplicationConfig config = new ReplicationConfig(
                settings.get(DataKeys.TREE_DIGESTS),
                settings.get(COMMIT_LOG_COUNT),
                settings.get(SNAPSHOT_SIZE_FACTOR),
                usual.maxTxnBytes(),
                usual.pieceBytes(),
                usual.rollOverAt(),
                usual.lastCounter());
        int lastCounter = settings.get(LAST_COUNTER);
        return lastCounter > 0 ? config.withLastCounter(lastCounter) : config;
    }
}

package io.matriarch.core.port;

import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.EnsembleSecret;
import io.matriarch.wire.quorum.KeeperMembers;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state recovered from disk, at startup or after a reload.
 *
 * @param tree the tree with every logged transaction applied, whether committed or not
 * @param snapshotZxid the zxid of the snapshot that the tree was built from; 0 for an empty database
 * @param lastLogged the zxid of the last log record, or of the snapshot if that is higher
 * @param replayedCount the number of log records applied on top of the snapshot
 * @param replayedBytes the size of those records
 * @param recent the last log entries, contiguous, oldest first, ending at {@code lastLogged}; may be empty
 * @param recentBase the zxid that precedes the first entry of {@code recent}; {@code lastLogged} if it is empty
 * @param acceptedEpoch the highest epoch promised to a leader
 * @param currentEpoch the epoch of the last leader that this server completed synchronization with
 * @param isTrusted false if the log is known to be incomplete, so that the server must not vote with it (DISK-R4)
 * @param ensemble the ensemble that the history belongs to, if known
 * @param damage the damage that prevented loading the history; null if there is none
 * @param keeperMembers the last known support of each server for Keeper's operations
 */
public record Recovered(
        DataTree tree,
        Zxid snapshotZxid,
        Zxid lastLogged,
        long replayedCount,
        long replayedBytes,
        List<LogEntry> recent,
        Zxid recentBase,
        long acceptedEpoch,
        long currentEpoch,
        boolean isTrusted,
        EnsembleId ensemble,
        @Nullable Damage damage,
        KeeperMembers keeperMembers,
        EnsembleSecret sessionSecret,
        HistoryOrigin origin) {
    /** An undamaged history without an ensemble ID. */
    public Recovered(
            DataTree tree,
            Zxid snapshotZxid,
            Zxid lastLogged,
            long replayedCount,
            long replayedBytes,
            List<LogEntry> recent,
            Zxid recentBase,
            long acceptedEpoch,
            long currentEpoch,
            boolean isTrusted) {
        this(
                tree,
                snapshotZxid,
                lastLogged,
                replayedCount,
                replayedBytes,
                recent,
                recentBase,
                acceptedEpoch,
                currentEpoch,
                isTrusted,
                EnsembleId.NONE,
                null,
                KeeperMembers.NONE,
                EnsembleSecret.NONE,
                HistoryOrigin.MEMBER);
    }

    public Recovered {
        recent = List.copyOf(recent);
    }
}

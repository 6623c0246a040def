package io.matriarch.core.port;

import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.quorum.EnsembleSecret;
import io.matriarch.wire.quorum.KeeperMembers;
import org.jspecify.annotations.Nullable;

/**
 * The state that storage recovers in addition to the snapshot and the log.
 *
 * @param isTrusted false if the history may lack something that this server acknowledged
 * @param damage the reason for that, if the files are damaged; they are then still on disk, and the tree is empty
 * @param keeperMembers the last known support of each server for Keeper's operations
 */
public record StoredState(
        long acceptedEpoch,
        long currentEpoch,
        boolean isTrusted,
        EnsembleId ensemble,
        @Nullable Damage damage,
        KeeperMembers keeperMembers,
        EnsembleSecret sessionSecret,
        HistoryOrigin origin) {
    /** The state of a server that has never had the Keeper setting or a session secret. */
    public StoredState(
            long acceptedEpoch, long currentEpoch, boolean isTrusted, EnsembleId ensemble, @Nullable Damage damage) {
        this(
                acceptedEpoch,
                currentEpoch,
                isTrusted,
                ensemble,
                damage,
                KeeperMembers.NONE,
                EnsembleSecret.NONE,
                HistoryOrigin.MEMBER);
    }
}

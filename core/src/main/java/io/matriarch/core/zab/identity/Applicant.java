package io.matriarch.core.zab.identity;

import io.matriarch.wire.Admissions;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import org.jspecify.annotations.Nullable;

/**
 * The facts that a leader takes from the first packet of a learner.
 *
 * @param ensemble the ID of the learner's history, if it reported one
 * @param directory the identity of the learner's first directory; null if its software records no admissions
 * @param supportsIds whether the learner's software has ensemble IDs. ZooKeeper has none
 * @param isUnjoined whether the learner reports that it has never joined a leader, and so has applied {@link VotingRules}
 * @param canVote whether the learner is a follower, or an observer that is being promoted
 */
public record Applicant(
        ServerId id,
        EnsembleId ensemble,
        long acceptedEpoch,
        @Nullable Long directory,
        boolean supportsIds,
        boolean isUnjoined,
        boolean canVote) {
    /** The directory under which the learner is admitted. */
    public long admittedDirectory() {
        return directory == null ? Admissions.UNKNOWN : directory;
    }
}

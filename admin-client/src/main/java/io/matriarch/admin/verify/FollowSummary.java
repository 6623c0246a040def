package io.matriarch.admin.verify;

import io.matriarch.admin.verify.DigestDifference.Finding;
import io.matriarch.wire.Zxid;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The results of following the leaders, at one moment.
 *
 * @param tree the observer's last complete tree
 * @param areZnodesDifferent whether any comparison of znodes has found a difference
 */
public record FollowSummary(
        Connections connections, Traffic traffic, Digests digests, Tree tree, Peak peak, boolean areZnodesDifferent) {
    /**
     * The connections to leaders since the first one.
     *
     * @param leaderChanges how often the observer found a new epoch
     * @param fellBehind how often the observer disconnected because it was too slow
     */
    public record Connections(
            long elapsedMillis, long followedMillis, long leaderChanges, long rejoins, long fellBehind) {}

    /**
     * The transactions since the first synchronization. Each one counts in either {@code operations} or {@code failed}.
     *
     * @param operations the successful transactions by type
     * @param inMulti the operations inside successful multis by type
     * @param failed the failed transactions by error code, and failed multis as {@code multi}
     * @param fuzzy the transactions that completed a snapshot, whose digests are meaningless
     * @param gaps how often a snapshot took the place of transactions
     * @param rejected the transactions that could not be decoded or applied, which count nowhere else
     */
    public record Traffic(
            long transactions,
            Map<String, Long> operations,
            Map<String, Long> inMulti,
            Map<String, Long> failed,
            long fuzzy,
            long gaps,
            long rejected) {}

    /**
     * The comparison of digests.
     *
     * @param lastEqual the last zxid at which the digests matched
     * @param mismatch the first mismatch since the last match
     * @param counts the number of differences by finding
     * @param first the first differences of each finding
     */
    public record Digests(
            long compared,
            long matched,
            long withoutDigest,
            @Nullable Zxid lastEqual,
            @Nullable Mismatch mismatch,
            Map<Finding, Long> counts,
            List<DigestDifference> first) {
        public long count(Finding finding) {
            return counts.getOrDefault(finding, 0L);
        }
    }

    /** A digest mismatch after {@code zxid}: {@code local} was computed locally, and {@code leaders} was sent by the leader. */
    public record Mismatch(Zxid zxid, long local, long leaders) {}

    /** One state of the observer's tree. */
    public record Tree(Zxid zxid, int znodes, long digest) {}

    /** The highest values that the tree has reached, not necessarily at the same time. */
    public record Peak(long treeBytes, int znodes, int sessions) {}

    /** Returns whether something happened that may hide a difference, and that no later comparison can clear. */
    public boolean hasDoubt() {
        return traffic.rejected() > 0 || digests.count(Finding.UNDECIDED) > 0;
    }

    /** Returns whether the digests alone show that the leader is consistent. */
    public boolean isLeaderConsistent() {
        return digests.compared() > 0 && digests.mismatch() == null && !areZnodesDifferent && !hasDoubt();
    }
}

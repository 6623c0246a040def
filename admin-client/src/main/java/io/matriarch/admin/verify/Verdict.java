package io.matriarch.admin.verify;

/** The result of comparing the servers' trees with the leader's. */
public enum Verdict {
    EQUAL,
    /** Equal on every server that was read, but some members were neither listed nor found. */
    EQUAL_ON_SOME,
    /** No server was read, and the leader's tree matches its digests. */
    LEADER_CONSISTENT,
    UNVERIFIED,
    DIFFERENT;

    /** With {@code isFull}, a consistent leader alone is not enough. */
    public static Verdict of(FollowSummary summary, Verification.Comparison comparison, int members, boolean isFull) {
        int compared = comparison.servers();
        if (summary.areZnodesDifferent()) {
            return DIFFERENT;
        } else if (compared == 0 && !comparison.isIncomplete() && !isFull && summary.isLeaderConsistent()) {
            return LEADER_CONSISTENT;
        } else if (compared == 0 || comparison.isIncomplete() || summary.hasDoubt()) {
            return UNVERIFIED;
        }
        return compared < members ? EQUAL_ON_SOME : EQUAL;
    }
}

package io.matriarch.core.quorum;

import io.matriarch.wire.ServerId;
import java.util.SortedSet;
import java.util.function.Predicate;

/** Decides which sets of voters are a quorum. Any two quorums of one verifier intersect, except with {@link OracleVerifier}. */
public interface QuorumVerifier {
    /** All voters, in ascending order of id. */
    SortedSet<ServerId> voters();

    /** Whether the voters for which {@code has} holds are a quorum. Non-voters are ignored. */
    boolean isQuorum(Predicate<ServerId> has);

    /** The weight of a server; 0 for one that is unknown or may not lead (ELECTION-3.3). */
    long weight(ServerId sid);

    /** Whether the result depends on an oracle that has not responded yet (ELECTION-3.9). */
    default boolean isUndecided() {
        return false;
    }

    /** Whether the oracle has decided against this server, which must then follow any leader (ELECTION-3.9). */
    default boolean mustFollowAnyLeader() {
        return false;
    }

    default boolean isVoter(ServerId sid) {
        return voters().contains(sid);
    }
}

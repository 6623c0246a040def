package io.matriarch.admin.status;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.ServerId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The quorum size and fault tolerance of an ensemble. With groups and weights, some servers count more than others, so the numbers assume
 * the worst combination of failures.
 *
 * @param voters the number of voters
 * @param needed the number of voters that always forms a quorum
 * @param mayFail the number of further failures that are always tolerated, or -1 if the available voters are not a quorum
 */
record FaultTolerance(int voters, int needed, int mayFail) {
    /** The maximum number of voters for which all combinations are tried. The cost is exponential. */
    private static final int MAX_GROUPED = 16;

    /** Computes the numbers with all voters available. */
    static FaultTolerance of(Configuration members) {
        return of(members, new HashSet<>(members.participants()));
    }

    /** Computes the numbers with only the voters in {@code there} available. */
    static FaultTolerance of(Configuration members, Set<ServerId> there) {
        List<ServerId> voters = members.participants();
        if (members.groups() == null || voters.size() > MAX_GROUPED) {
            return ofMajority(voters.size(), there.size());
        }
        QuorumVerifier quorum = Membership.of(voters.get(0), members).ofCommitted();
        int spare = spare(quorum, voters);
        return new FaultTolerance(voters.size(), voters.size() - spare, spare(quorum, List.copyOf(there)));
    }

    /** Computes the numbers for a majority quorum, with {@code there} of {@code voters} available. */
    static FaultTolerance ofMajority(int voters, int there) {
        int needed = voters / 2 + 1;
        return new FaultTolerance(voters, needed, Math.max(-1, there - needed));
    }

    /** Returns the size of the smallest set of failures that breaks the quorum, minus one. */
    private static int spare(QuorumVerifier quorum, List<ServerId> there) {
        int least = there.size();
        for (int gone = 0; gone < 1 << there.size(); gone++) {
            int without = gone;
            int count = Integer.bitCount(gone);
            if (count < least
                    && !quorum.isQuorum(sid -> {
                        int at = there.indexOf(sid);
                        return at >= 0 && (without & 1 << at) == 0;
                    })) {
                least = count;
            }
        }
        return least - 1;
    }
}

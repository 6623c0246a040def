package io.matriarch.core.zab.identity;

import io.matriarch.core.quorum.Membership;
import io.matriarch.wire.ServerId;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * The input of the rules: a server's own state, and the claims of its connected peers.
 *
 * @param isDeclaredNew whether an operator has declared that this server never had data
 */
record Situation(
        HistoryState state,
        Holding own,
        boolean isServing,
        boolean isDeclaredNew,
        Membership membership,
        SortedMap<ServerId, PeerClaim> peers) {
    ServerId self() {
        return membership.self();
    }

    /** Whether {@code server} is connected, and its claim passes {@code test}. */
    boolean claims(ServerId server, Predicate<PeerClaim> test) {
        PeerClaim claim = peers.get(server);
        return claim != null && test.test(claim);
    }

    /** Whether this server has users' data, a connected voter is empty, and no connected voter has any data. */
    boolean isLastHolder() {
        return own.hasZnodes()
                && anyVoter(voter -> !voter.hasJoined())
                && !anyVoter(voter -> !voter.holding().isBlank());
    }

    /** Whether the history of a connected voter, or this server's provisional copy, passes {@code test}. */
    boolean anyHistory(Predicate<Holding> test) {
        return (own.isCopy() && test.test(own)) || anyVoter(voter -> test.test(voter.holding()));
    }

    /** Whether the claim of a connected voter passes {@code test}. */
    boolean anyVoter(Predicate<PeerClaim> test) {
        for (ServerId voter : membership.active().voters()) {
            if (claims(voter, test)) {
                return true;
            }
        }
        return false;
    }
}

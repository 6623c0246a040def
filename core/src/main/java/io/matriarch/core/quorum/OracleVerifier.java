package io.matriarch.core.quorum;

import io.matriarch.wire.ServerId;
import java.util.Collection;
import java.util.SortedSet;
import java.util.function.Predicate;

/**
 * Majority quorums, except that one of exactly two servers is a quorum on its own while the oracle allows it (ELECTION-3.9). Quorums then
 * need not intersect. The oracle must guarantee that it never allows both servers at once (docs/reference/configuration.md).
 *
 * <p>Deviation: if the oracle agrees, ZooKeeper accepts any set as a quorum, even the empty one, and so may commit a transaction that is on
 * no disk. Matriarch requires this server to be in the set.
 */
public final class OracleVerifier implements QuorumVerifier {
    private final MajorityVerifier majority;
    private final ServerId self;
    private final Oracle oracle;

    /** Creates the verifier for the server {@code self}, which can be a quorum on its own only if it is one of two voters. */
    public OracleVerifier(Collection<ServerId> voters, ServerId self, Oracle oracle) {
        this.majority = new MajorityVerifier(voters);
        this.self = self;
        this.oracle = oracle;
    }

    @Override
    public SortedSet<ServerId> voters() {
        return majority.voters();
    }

    @Override
    public boolean isQuorum(Predicate<ServerId> has) {
        boolean mayBeAlone = isOfTwo() && majority.isVoter(self) && oracle.letsGoOnAlone();
        return majority.isQuorum(has) || (mayBeAlone && has.test(self));
    }

    @Override
    public long weight(ServerId sid) {
        return majority.weight(sid);
    }

    @Override
    public boolean isUndecided() {
        return isOfTwo() && oracle.isSilent();
    }

    @Override
    public boolean mustFollowAnyLeader() {
        return isOfTwo() && oracle.namesTheOther();
    }

    private boolean isOfTwo() {
        return majority.voters().size() == 2;
    }
}

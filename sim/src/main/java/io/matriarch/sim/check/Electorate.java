package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.quorum.Configuration;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The voters and the quorum rule, according to one server or to the delivered history. While a configuration is pending, a quorum must be
 * one in both configurations (ZAB-14).
 */
public final class Electorate {
    private Quorums committed;
    private @Nullable Quorums pending;
    private List<Integer> observers;
    private long version;
    private long pendingVersion;

    /** Creates the initial electorate, in which every non-voter is an observer. */
    public Electorate(Quorums initial, int servers) {
        this.committed = initial;
        this.observers = IntStream.rangeClosed(1, servers)
                .filter(sid -> !initial.isVoter(sid))
                .boxed()
                .toList();
    }

    /** Updates both configurations, and checks that the version never decreases within one process (ZAB-18.40). */
    void knows(int sid, Configuration agreed, Configuration lastSeen) {
        require(
                agreed.version() >= version,
                Invariant.CONFIGURATION_RISES,
                () -> "server " + sid + " goes from configuration " + Zxids.show(version) + " to "
                        + Zxids.show(agreed.version()));
        recovers(agreed, lastSeen);
    }

    /** Sets the configurations with which a server starts. */
    void recovers(Configuration agreed, Configuration lastSeen) {
        version = agreed.version();
        committed = Quorums.of(agreed);
        pendingVersion = lastSeen.version();
        pending = lastSeen.version() > agreed.version() ? Quorums.of(lastSeen) : null;
        observers = agreed.members().keySet().stream()
                .filter(agreed::isObserver)
                .map(member -> (int) member.value())
                .toList();
    }

    /** Returns the newest known version, committed or not. */
    long lastSeenVersion() {
        return Math.max(version, pendingVersion);
    }

    long weight(int sid) {
        Quorums next = pending;
        return Math.max(committed.weight(sid), next == null ? 0 : next.weight(sid));
    }

    boolean isVoter(int sid) {
        return committed.isVoter(sid);
    }

    /** Returns whether the server is a voter in the committed or the pending configuration. */
    boolean mayVote(int sid) {
        Quorums next = pending;
        return committed.isVoter(sid) || (next != null && next.isVoter(sid));
    }

    /**
     * Returns whether the configuration differs from the initial one. A leader that becomes an observer briefly keeps its role, but commits
     * nothing.
     */
    boolean hasChanged() {
        return version > 0;
    }

    boolean isObserver(int sid) {
        return observers.contains(sid);
    }

    boolean isQuorum(IntPredicate has) {
        Quorums both = pending;
        return committed.isQuorum(has) && (both == null || both.isQuorum(has));
    }

    /** Like {@link #isQuorum}, but ignores the oracle, whose answer can change at any time. */
    boolean isQuorumOfVotes(IntPredicate has) {
        Quorums both = pending;
        return committed.isQuorumOfGroups(has) && (both == null || both.isQuorumOfGroups(has));
    }

    /** Returns the voters that match {@code has}, for error messages. */
    List<Integer> who(IntPredicate has) {
        return committed.who(has);
    }

    @Override
    public String toString() {
        return committed + (pending == null ? "" : " and " + pending);
    }
}

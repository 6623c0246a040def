package io.matriarch.core.quorum;

import io.matriarch.wire.ServerId;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The two configurations that a server knows: the committed one and the last seen one.
 *
 * <p>Invariant: {@code lastSeen.version() >= committed.version()}. While it is greater, a reconfiguration is pending, and every decision
 * needs a quorum of both (ZAB-14, ZAB-18.37).
 */
public final class Membership {
    private final ServerId self;
    private final Function<List<ServerId>, QuorumVerifier> majority;
    private final QuorumVerifier active = new Active();
    private Configuration committed;
    private Configuration lastSeen;
    private QuorumVerifier ofCommitted;
    private QuorumVerifier ofLastSeen;
    private SortedSet<ServerId> voters;
    /** The version of a configuration that the data contains but the files have lost; 0 if there is none. */
    private long lostVersion;

    /**
     * Creates the membership.
     *
     * @param self this server's id, which need not belong to a member
     * @param lastSeen the committed configuration or a newer one
     * @param majority creates the verifier if there are no groups; only tests replace it
     */
    public Membership(
            ServerId self,
            Configuration committed,
            Configuration lastSeen,
            Function<List<ServerId>, QuorumVerifier> majority) {
        this.self = self;
        this.majority = majority;
        this.committed = committed;
        this.lastSeen = lastSeen.version() > committed.version() ? lastSeen : committed;
        this.ofCommitted = this.committed.verifier(majority);
        this.ofLastSeen = this.lastSeen.verifier(majority);
        this.voters = union();
    }

    /** Creates a membership with no pending reconfiguration. */
    public static Membership of(ServerId self, Configuration committed) {
        return of(self, committed, committed);
    }

    /** Creates a membership in which {@code lastSeen} is pending if it is newer than {@code committed}. */
    public static Membership of(ServerId self, Configuration committed, Configuration lastSeen) {
        return new Membership(self, committed, lastSeen, MajorityVerifier::new);
    }

    /** This server's id. */
    public ServerId self() {
        return self;
    }

    /** The last committed configuration. */
    public Configuration committed() {
        return committed;
    }

    /** The newest configuration proposed to this server; the committed one if none is pending. */
    public Configuration lastSeen() {
        return lastSeen;
    }

    /** Whether a configuration was proposed and is not known to be committed. */
    public boolean isPending() {
        return lastSeen.version() > committed.version();
    }

    /**
     * The joint quorum rule: a quorum of the committed configuration and of the pending one, if any. Its voters are the union of both. The
     * returned object is a live view that reflects later changes.
     */
    public QuorumVerifier active() {
        return active;
    }

    /** The quorum rule of the committed configuration alone, for proposals that precede the pending one. */
    public QuorumVerifier ofCommitted() {
        return ofCommitted;
    }

    /** Whether the servers for which {@code has} holds would be a quorum of {@code other}. */
    public boolean isQuorumOf(Configuration other, Predicate<ServerId> has) {
        return other.verifier(majority).isQuorum(has);
    }

    /** Whether the servers for which {@code has} holds are a quorum of the committed configuration or of the pending one. */
    public boolean isQuorumOfEither(Predicate<ServerId> has) {
        return ofCommitted.isQuorum(has) || ofLastSeen.isQuorum(has);
    }

    /** Whether this server is an observer. A server that is not a member at all acts as a non-voting follower (ZAB-4). */
    public boolean isObserver() {
        return committed.isObserver(self);
    }

    /** Whether this server is a participant in the committed configuration, and so may be a candidate (ELECTION-3.2). */
    public boolean isVoter() {
        return committed.isParticipant(self);
    }

    /**
     * Compares the files with the configuration version in the data, at startup. A configuration is stored before any data that contains
     * it, so files that are older or have no version were reverted.
     */
    public void foundInData(long version) {
        lostVersion = version > lastSeen.version() || committed.version() == 0 ? version : 0;
    }

    /** Whether this server may have acknowledged writes as a voter of a configuration that it no longer knows (ADR 7). */
    public boolean isReverted() {
        return lostVersion > committed.version();
    }

    /** Sets the last seen configuration. An older one than before discards the pending reconfiguration. */
    public void see(Configuration proposed) {
        lostVersion = 0; // it comes from a leader that has completed discovery
        set(committed, proposed.version() > committed.version() ? proposed : committed);
    }

    /** Sets the committed configuration. A pending one remains pending only if it is newer. */
    public void commit(Configuration agreed) {
        if (agreed.version() < committed.version()) {
            throw new IllegalStateException("the configuration would go back from version "
                    + Long.toHexString(committed.version()) + " to " + Long.toHexString(agreed.version()));
        }
        set(agreed, lastSeen.version() > agreed.version() ? lastSeen : agreed);
    }

    private void set(Configuration newCommitted, Configuration newLastSeen) {
        committed = newCommitted;
        lastSeen = newLastSeen;
        ofCommitted = committed.verifier(majority);
        ofLastSeen = lastSeen.verifier(majority);
        voters = union();
    }

    private SortedSet<ServerId> union() {
        SortedSet<ServerId> union = new TreeSet<>(ofCommitted.voters());
        union.addAll(ofLastSeen.voters());
        return Collections.unmodifiableSortedSet(union);
    }

    /** The joint quorum rule of both configurations (ELECTION-3.5, ELECTION-5.3). */
    private final class Active implements QuorumVerifier {
        @Override
        public SortedSet<ServerId> voters() {
            return voters;
        }

        @Override
        public boolean isQuorum(Predicate<ServerId> has) {
            return ofCommitted.isQuorum(has) && (!isPending() || ofLastSeen.isQuorum(has));
        }

        @Override
        public boolean isUndecided() {
            return ofCommitted.isUndecided();
        }

        @Override
        public boolean mustFollowAnyLeader() {
            return ofCommitted.mustFollowAnyLeader();
        }

        /** The weight in the committed configuration, or in the pending one for a server that is being added (ELECTION-3.3). */
        @Override
        public long weight(ServerId sid) {
            return ofCommitted.isVoter(sid) ? ofCommitted.weight(sid) : ofLastSeen.weight(sid);
        }
    }
}

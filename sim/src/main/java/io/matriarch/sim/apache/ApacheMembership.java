package io.matriarch.sim.apache;

import io.matriarch.core.port.Effect;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.MajorityVerifier;
import io.matriarch.core.quorum.Membership;
import io.matriarch.sim.check.Quorums;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.Txn;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Models the committed and the last seen configuration of a ZooKeeper server. QuorumPeer stores them in {@code zoo.cfg.dynamic.VERSION} and
 * {@code zoo.cfg.dynamic.next} (ZAB-14, ELECTION-4.4, SURFACE-2).
 */
final class ApacheMembership {
    private final ApacheServer server;
    private final boolean mayChange;
    private final Membership known;
    private List<Quorums> active;
    /** Whether the next leader or role is known without an election (QuorumPeer's reconfigFlag). */
    private boolean isSettled;

    /** Loads the configurations from disk. */
    ApacheMembership(ApacheServer server, ApacheDisk disk) {
        ApacheServer.Setup setup = server.setup();
        this.server = server;
        this.mayChange = setup.isReconfigurable();
        Configuration committed = disk.committed() == null ? setup.configuration() : disk.committed();
        Configuration lastSeen = disk.lastSeen() == null ? committed : disk.lastSeen();
        this.known = new Membership(new ServerId(setup.sid()), committed, lastSeen, MajorityVerifier::new);
        this.active = List.of(setup.electorate());
        if (mayChange) {
            activate();
            server.around().checks().knows(known.committed(), known.lastSeen());
        }
    }

    private void activate() {
        active = known.isPending()
                ? List.of(Quorums.of(known.committed()), Quorums.of(known.lastSeen()))
                : List.of(Quorums.of(known.committed()));
    }

    // --- queries -----------------------------------------------------------------------------------------------------

    boolean mayChange() {
        return mayChange;
    }

    /**
     * Returns the membership for {@link io.matriarch.core.request.write.MembershipChange}, which validates a reconfig in the same order as
     * ZooKeeper.
     */
    Membership known() {
        return known;
    }

    Configuration committed() {
        return known.committed();
    }

    /** Returns the configuration that NEWLEADER carries. */
    Configuration lastSeen() {
        return known.lastSeen();
    }

    /** Returns the version that FOLLOWERINFO carries. It is always 0 if reconfiguration is disabled. */
    long version() {
        return known.committed().version();
    }

    /** Returns the voters of the committed and the last seen configuration. */
    Set<Integer> voters() {
        Set<Integer> voters = new TreeSet<>();
        active.forEach(quorums -> voters.addAll(quorums.voters()));
        return voters;
    }

    boolean isVoter(int sid) {
        return active.stream().anyMatch(quorums -> quorums.isVoter(sid));
    }

    /** Whether this server votes for itself (ELECTION-3.2). */
    boolean isCandidate() {
        return active.get(0).isVoter(server.sid());
    }

    /** Returns whether this server is an observer. A server that is not a member at all is a non-voting follower (ZAB-4). */
    boolean isObserver() {
        return mayChange ? known.isObserver() : !isCandidate();
    }

    /** Returns whether this server knows the address of {@code sid} (ELECTION-4.1). */
    boolean isMember(int sid) {
        return !mayChange || known.committed().member(new ServerId(sid)) != null;
    }

    /** Returns whether a pending configuration has no quorum without this server. Observers report no vote that would count. */
    boolean isNeeded() {
        IntPredicate isOtherVoter =
                sid -> sid != server.sid() && known.committed().isParticipant(new ServerId(sid));
        return known.isPending() && !Quorums.of(known.lastSeen()).isQuorum(isOtherVoter);
    }

    /** Returns a server's weight in the committed configuration. With majority quorums, every weight is 1 (ELECTION-5.3). */
    long weight(int sid) {
        return mayChange ? 1 : active.get(0).weight(sid);
    }

    /** Returns the quorum rules for a proposal made now. Later changes do not affect the returned list. */
    List<Quorums> active() {
        return active;
    }

    /** Returns whether the servers form a quorum of the committed configuration and of any pending one. */
    boolean isQuorum(IntPredicate has) {
        return active.stream().allMatch(quorums -> quorums.isQuorum(has));
    }

    // --- changes -----------------------------------------------------------------------------------------------------

    /** Returns the configuration that a transaction proposes, or null if it is not a reconfig. */
    static @Nullable Configuration in(Txn txn) {
        boolean isReconfig = txn.header().type() == OpCode.RECONFIG && txn.body() instanceof SetDataTxn;
        return isReconfig ? Configuration.parse(((SetDataTxn) txn.body()).data().asUtf8()) : null;
    }

    /** Stores a configuration from a proposal or NEWLEADER as the last seen one, even if it is older than the previous one. */
    void see(Configuration proposed) {
        if (mayChange && proposed.version() != known.lastSeen().version()) {
            known.see(proposed);
            stored();
        }
    }

    /** Assigns the zxid of NEWLEADER as the version of the initial configuration (ELECTION-4.4). */
    void labelFirst(long epoch) {
        if (known.lastSeen().version() == 0) {
            see(known.committed().withVersion(Zxid.of(epoch, 0).value()));
        }
    }

    /**
     * Commits a configuration (QuorumPeer.processReconfig). Returns whether the server's role or leader has changed.
     * @param designated the designated leader, or null if there is none
     * @param zxid the zxid of the reconfiguration
     */
    boolean commit(Configuration agreed, @Nullable Integer designated, Zxid zxid) {
        Configuration before = known.committed();
        if (!mayChange || agreed.version() <= before.version()) {
            return false;
        }
        known.commit(agreed);
        stored();
        if (agreed.equalsIgnoringVersion(before)) {
            return false;
        }
        ApacheElection election = server.election();
        election.restart();
        boolean isOtherRole = before.isObserver(known.self()) != agreed.isObserver(known.self());
        isSettled |= isOtherRole;
        if (designated == null) {
            isSettled = false;
            return isOtherRole || !before.keepsAsVoter(new ServerId(election.leader()), agreed);
        }
        boolean isOtherLeader = designated != election.leader();
        if (isOtherLeader) {
            election.name(designated, zxid);
            isSettled = true;
        }
        return isOtherRole || isOtherLeader;
    }

    /**
     * Adopts a newer configuration that a looking server receives in a notification (ELECTION-2.4, step 3). Returns whether the members
     * have changed.
     */
    boolean learn(@Nullable String text) {
        Configuration before = known.committed();
        if (!mayChange || text == null || Configuration.versionIn(text) <= before.version()) {
            return false;
        }
        Configuration newer = Configuration.parse(text);
        known.commit(newer);
        stored();
        isSettled = false;
        return !newer.equalsIgnoringVersion(before);
    }

    /** Returns whether the next role starts without an election, and clears that flag. */
    boolean takeSettled() {
        boolean was = isSettled;
        isSettled = false;
        return was;
    }

    /** Stores both configurations durably, like an fsync followed by an atomic rename. */
    private void stored() {
        activate();
        server.disk().storeConfigurations(known.committed(), known.lastSeen());
        Effect.StoreConfiguration store = new Effect.StoreConfiguration(0, known.committed(), known.lastSeen());
        server.around().checks().emitted(store, server.around().now().nanos());
        server.around().checks().storedAside(known.lastSeen());
        server.around()
                .trace(() -> "knows configuration " + new Zxid(version()) + " and saw "
                        + new Zxid(lastSeen().version()));
    }

    /**
     * Chooses the leader of a new configuration (Leader.getDesignatedLeader). This server stays leader if it remains a voter at the same
     * address. Otherwise the choice is a new voter that acknowledged the reconfiguration and the most proposals after it.
     * @param acks the servers that acknowledged the reconfiguration or NEWLEADER
     * @param behind the acks of each later proposal, in order
     */
    int designated(Configuration next, Set<Integer> acks, List<Set<Integer>> behind) {
        if (known.committed().keepsAsVoter(known.self(), next)) {
            return server.sid();
        }
        Quorums voters = Quorums.of(next);
        List<Integer> candidates = new ArrayList<>(acks);
        candidates.removeIf(sid -> sid == server.sid() || !voters.isVoter(sid));
        int best = candidates.get(0);
        for (Set<Integer> later : behind) {
            candidates.retainAll(later);
            if (candidates.isEmpty()) {
                break;
            }
            best = candidates.get(0);
        }
        return best;
    }
}

package io.matriarch.core.peer;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.election.Election;
import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.core.election.ElectionTiming;
import io.matriarch.core.election.FastLeaderElection;
import io.matriarch.core.election.auth.AuthFastLeaderElection;
import io.matriarch.core.election.poll.LeaderElection;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.MajorityVerifier;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.quorum.Oracle;
import io.matriarch.core.quorum.OracleVerifier;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.core.quorum.ReconfigRules;
import io.matriarch.core.request.ClientServiceConfig;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.core.zab.Standing;
import io.matriarch.core.zab.role.ResignationDelay;
import io.matriarch.wire.ServerId;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/**
 * The startup configuration of a {@link Peer}. The host overrides the defaults as needed, and the peer reads the values once, in its
 * constructor. The host is responsible for validating ranges.
 */
public final class PeerConfig {
    final ServerId self;
    final Configuration committed;
    final Configuration lastSeen;
    private final Limits limits;
    ClientServiceConfig clients;
    ReconfigRules reconfig = ReconfigRules.DISABLED;
    boolean hasOracle;
    private Function<List<ServerId>, QuorumVerifier> majority = MajorityVerifier::new;
    ObserverConfig observers = ObserverConfig.DEFAULT;
    ReplicationConfig replication = ReplicationConfig.DEFAULT;
    Standing standing = Standing.DEFAULT;
    boolean hasConditionalCommits;
    MemoryBudget memory = MemoryBudget.UNLIMITED;
    long replicationBytes;
    int snapCount = 100_000;
    long snapSizeBytes = 4L << 30;
    private ElectionTiming electionTiming = ElectionTiming.DEFAULT;
    private ElectionAlgorithm electionAlgorithm = ElectionAlgorithm.FAST;

    /**
     * Creates a configuration with session timeouts of 2 to 20 ticks.
     *
     * @param committed the last committed configuration
     * @param lastSeen the last proposed configuration; newer than {@code committed} while a reconfiguration is pending
     * @param limits the timeouts between servers; fast heartbeats are disabled with an oracle and in standalone mode
     */
    public PeerConfig(ServerId self, Configuration committed, Configuration lastSeen, Limits limits) {
        this.self = self;
        this.committed = committed;
        this.lastSeen = lastSeen;
        this.limits = limits;
        int tickMillis = limits.tickMillis();
        this.clients = ClientServiceConfig.of(self, tickMillis, 2 * tickMillis, 20 * tickMillis);
    }

    /** Sets the rules for dynamic reconfiguration (ZAB-14), and whether the server is standalone. */
    public PeerConfig reconfig(ReconfigRules value) {
        reconfig = value;
        return this;
    }

    /** Sets whether an oracle decides which of two participants may continue alone (ELECTION-3.9). */
    public PeerConfig hasOracle(boolean value) {
        hasOracle = value;
        return this;
    }

    /** Sets the limits and features for clients. */
    public PeerConfig clients(ClientServiceConfig value) {
        clients = value;
        return this;
    }

    /** Sets how this server serves observers and how it behaves as one. */
    public PeerConfig observers(ObserverConfig value) {
        observers = value;
        return this;
    }

    public PeerConfig replication(ReplicationConfig value) {
        replication = value;
        return this;
    }

    /** Sets whether this server sends and accepts conditional commits (ZAB-R40). */
    public PeerConfig conditionalCommits(boolean value) {
        hasConditionalCommits = value;
        return this;
    }

    /** The limits that follow from the heap size. */
    public PeerConfig memory(MemoryBudget value) {
        memory = value;
        return this;
    }

    /** Sets this server's leadership preference. */
    public PeerConfig standing(Standing value) {
        standing = value;
        return this;
    }

    /**
     * Sets the snapshot thresholds. Each actual threshold is chosen at random between half the value and the full value.
     *
     * @param count transactions between snapshots, at least 2
     * @param sizeBytes bytes logged between snapshots; 0 or less for no limit
     */
    public PeerConfig snapshots(int count, long sizeBytes) {
        snapCount = count;
        snapSizeBytes = sizeBytes;
        return this;
    }

    /** Sets the election algorithm, which must be the same on all servers. */
    public PeerConfig electionAlgorithm(ElectionAlgorithm value) {
        electionAlgorithm = value;
        return this;
    }

    /** Overrides the election timeouts, for tests. */
    public PeerConfig electionTiming(ElectionTiming value) {
        electionTiming = value;
        return this;
    }

    /** Overrides the quorum rule for configurations without groups, for tests. */
    public PeerConfig majority(Function<List<ServerId>, QuorumVerifier> value) {
        majority = value;
        return this;
    }

    // --- factories for the peer's components ----------------------------------------------------------------------

    /** Creates the membership. {@code oracle} is used only if an oracle is configured and there are two participants. */
    Membership membership(Oracle oracle) {
        if (!reconfig.isEnabled() && committed.member(self) == null) {
            throw new IllegalArgumentException("server " + self + " is not one of the members "
                    + committed.members().keySet());
        }
        return new Membership(
                self, committed, lastSeen, hasOracle ? voters -> new OracleVerifier(voters, self, oracle) : majority);
    }

    /** Creates the election. {@code random} is its only source of randomness. */
    Election election(Membership membership, EffectSink out, Random random) {
        return switch (electionAlgorithm) {
            case POLLS -> new LeaderElection(membership, out, random);
            case DATAGRAMS -> new AuthFastLeaderElection(membership, false, out, random);
            case CHALLENGED_DATAGRAMS -> new AuthFastLeaderElection(membership, true, out, random);
            case FAST -> new FastLeaderElection(self, standing.stands(), membership, electionTiming, out, random);
        };
    }

    /** The legacy algorithms ignore the preference, and would elect this server again. */
    ResignationDelay resignationDelay() {
        return new ResignationDelay(!standing.stands() && electionAlgorithm == ElectionAlgorithm.FAST);
    }

    Limits limits() {
        return hasOracle || reconfig.isStandalone() ? limits.withHeartbeat(HeartbeatConfig.OFF) : limits;
    }

    /** The client settings, for tests. */
    public ClientServiceConfig clients() {
        return clients;
    }

    /** Fixes the memory for replication and for a second tree, so that simulations reach these limits with little data. */
    public PeerConfig replicationBytes(long bytes) {
        replicationBytes = bytes;
        return this;
    }
}

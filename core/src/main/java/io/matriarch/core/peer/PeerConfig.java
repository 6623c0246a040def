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
import io.matriarch.wire.ServerId;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/**
 * What a server is told at start. Its maker sets what differs from the defaults; the server reads it once, when it is made. Numbers
 * are in their ranges: who reads them from a file or from a user checks them.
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
    MemoryBudget memory = MemoryBudget.UNLIMITED;
    int snapCount = 100_000;
    long snapSizeBytes = 4L << 30;
    private ElectionTiming electionTiming = ElectionTiming.DEFAULT;
    private ElectionAlgorithm electionAlgorithm = ElectionAlgorithm.FAST;

    /**
     * A server whose clients get sessions of two to twenty ticks.
     *
     * @param committed the members as they were agreed last
     * @param lastSeen the members as they were proposed last, newer than {@code committed} while a reconfiguration is pending
     * @param limits the waits of servers for each other; with an oracle, or alone, it does without short heartbeats
     */
    public PeerConfig(ServerId self, Configuration committed, Configuration lastSeen, Limits limits) {
        this.self = self;
        this.committed = committed;
        this.lastSeen = lastSeen;
        this.limits = limits;
        int tickMillis = limits.tickMillis();
        this.clients = ClientServiceConfig.of(self, tickMillis, 2 * tickMillis, 20 * tickMillis);
    }

    /** Whether and how the members may change while the server runs (ZAB-14), and whether it is one without an ensemble. */
    public PeerConfig reconfig(ReconfigRules value) {
        reconfig = value;
        return this;
    }

    /** Whether of two participants an oracle tells which may go on alone (ELECTION-3.9). */
    public PeerConfig hasOracle(boolean value) {
        hasOracle = value;
        return this;
    }

    /** What clients may have. */
    public PeerConfig clients(ClientServiceConfig value) {
        clients = value;
        return this;
    }

    /** How observers are served, and what this server does as one. */
    public PeerConfig observers(ObserverConfig value) {
        observers = value;
        return this;
    }

    public PeerConfig replication(ReplicationConfig value) {
        replication = value;
        return this;
    }

    /** The limits that follow from the heap size. */
    public PeerConfig memory(MemoryBudget value) {
        memory = value;
        return this;
    }

    /** How gladly this server leads. */
    public PeerConfig standing(Standing value) {
        standing = value;
        return this;
    }

    /**
     * When a snapshot is due.
     *
     * @param count transactions between snapshots, at least 2; the actual number is drawn between half of it and all of it
     * @param sizeBytes log between snapshots, drawn likewise; 0 or less: any
     */
    public PeerConfig snapshots(int count, long sizeBytes) {
        snapCount = count;
        snapSizeBytes = sizeBytes;
        return this;
    }

    /** How all servers of the ensemble agree on a leader. */
    public PeerConfig electionAlgorithm(ElectionAlgorithm value) {
        electionAlgorithm = value;
        return this;
    }

    /** Only tests have others. */
    public PeerConfig electionTiming(ElectionTiming value) {
        electionTiming = value;
        return this;
    }

    /** The quorum rule over the participants where there are no groups; only tests have another. */
    public PeerConfig majority(Function<List<ServerId>, QuorumVerifier> value) {
        majority = value;
        return this;
    }

    // --- what the parts of a server need --------------------------------------------------------------------------

    /** @param oracle what it says, if it is asked at all, where there are two participants */
    Membership membership(Oracle oracle) {
        if (!reconfig.isEnabled() && committed.member(self) == null) {
            throw new IllegalArgumentException("server " + self + " is not one of the members "
                    + committed.members().keySet());
        }
        return new Membership(
                self, committed, lastSeen, hasOracle ? voters -> new OracleVerifier(voters, self, oracle) : majority);
    }

    /** @param random all chance in elections */
    Election election(Membership membership, EffectSink out, Random random) {
        return switch (electionAlgorithm) {
            case POLLS -> new LeaderElection(membership, out, random);
            case DATAGRAMS -> new AuthFastLeaderElection(membership, false, out, random);
            case CHALLENGED_DATAGRAMS -> new AuthFastLeaderElection(membership, true, out, random);
            case FAST -> new FastLeaderElection(self, membership, electionTiming, out, random);
        };
    }

    Limits limits() {
        return hasOracle || reconfig.isStandalone() ? limits.withHeartbeat(HeartbeatConfig.OFF) : limits;
    }

    /** For tests: what clients may have. */
    public ClientServiceConfig clients() {
        return clients;
    }
}

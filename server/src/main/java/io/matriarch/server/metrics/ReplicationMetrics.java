package io.matriarch.server.metrics;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.txn.TxnHeader;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Measures replication latency from the quorum packets that are sent and received. Event loop only.
 *
 * <pre>
 * leader     PROPOSAL ------------> ACK of each follower ----> COMMIT
 *            |--- ack_latency{key} ---|                        |
 *            |--- quorum_ack_latency, propagation_latency -----|
 * learner    txn's time -> PROPOSAL, proposal_latency -> COMMIT, commit_propagation_latency, propagation_latency
 * </pre>
 *
 * As in ZooKeeper, a learner compares the leader's wall clock with its own. The leader uses only its own clock.
 */
public final class ReplicationMetrics {
    /** The number of proposals in flight that can be timed. If there are more, some are not measured. */
    private static final int TIMED = 4096;

    private static final int TIME_AT = 20;
    private static final long UNKNOWN = Long.MIN_VALUE;

    private final Tally proposals;
    private final Tally commits;
    private final Tally proposalsReceived;
    private final Tally commitsReceived;
    private final Counter revalidations;
    private final Latency quorumAcks;
    private final Keyed<Latency> acks;
    private final Latency proposing;
    private final Latency committing;
    private final Latency propagating;

    /** The server id of each learner link, as a key of {@link #acks}. */
    private final Map<LinkId, String> learners = new HashMap<>();

    private final long[] timedZxids = new long[TIMED];
    /** Start times: monotonic nanoseconds on a leader, and the leader's wall-clock milliseconds on a learner. */
    private final long[] times = new long[TIMED];

    /** The last committed zxid. It must belong to the current epoch, because differences between zxids are used as counts. */
    private long lastCommitted;

    private BroadcastRole part = BroadcastRole.NONE;

    /** The role in the broadcast phase. Packets during synchronization carry old transactions and are not measured. */
    private enum BroadcastRole {
        NONE,
        LEADER,
        LEARNER
    }

    ReplicationMetrics(Metrics metrics) {
        proposals = metrics.tally("proposal_count", "proposals sent by this leader");
        commits = metrics.tally("commit_count", "proposals committed by this leader");
        proposalsReceived = metrics.tally("learner_proposal_received_count", "proposals received from the leader");
        commitsReceived = metrics.tally("learner_commit_received_count", "commits received from the leader");
        revalidations = metrics.counter("revalidate_count", "session revalidation requests received by this leader");
        quorumAcks = metrics.latency(
                "quorum_ack_latency", Detail.TAIL, "time until a quorum acknowledged a proposal, in ms");
        acks = metrics.latencies(
                "ack_latency", Detail.TAIL, "time until a server acknowledged a proposal, by server id, in ms");
        proposing = metrics.latency(
                "proposal_latency",
                Detail.TAIL,
                "time from a write at the leader until this server received the proposal, in ms");
        committing = metrics.latency(
                "commit_propagation_latency",
                Detail.TAIL,
                "time from a write at the leader until this server received the commit, in ms");
        propagating = metrics.latency(
                "propagation_latency",
                Detail.TAIL,
                "time from a write at the leader until it is readable on this server, in ms");
    }

    void traced(TraceEvent event) {
        if (event instanceof TraceEvent.RoleChanged) {
            part = BroadcastRole.NONE;
        } else if (event instanceof TraceEvent.LeaderEstablished established) {
            part = BroadcastRole.LEADER;
            lastCommitted = Zxid.of(established.epoch(), 0).value();
        } else if (event instanceof TraceEvent.EpochRolledOver rolled) {
            lastCommitted = Zxid.of(rolled.epoch(), 0).value();
        } else if (event instanceof TraceEvent.PhaseEntered entered
                && entered.phase().equals("broadcast")) {
            part = BroadcastRole.LEARNER;
            lastCommitted = 0;
        }
    }

    // --- the leader --------------------------------------------------------------------------------------------------

    /** Records an append to the log. On the leader, this is the moment of the proposal. */
    public void appended(long nowNanos, Zxid zxid) {
        if (part == BroadcastRole.LEADER) {
            proposals.increment();
            time(zxid.value(), nowNanos);
        }
    }

    /** Records an outgoing packet. The leader sends each commit to every learner in turn, and only the first copy counts. */
    public void sent(long nowNanos, QuorumPacket packet) {
        if (part == BroadcastRole.LEADER && isCommit(packet.type()) && packet.zxid() > lastCommitted) {
            commits.add(packet.zxid() - lastCommitted);
            // One COMMIT may cover many proposals.
            for (long zxid = Math.max(lastCommitted, packet.zxid() - TIMED) + 1; zxid <= packet.zxid(); zxid++) {
                long since = timeOf(zxid);
                if (since != UNKNOWN) {
                    quorumAcks.addNanos(nowNanos - since);
                    propagating.addNanos(nowNanos - since);
                }
            }
            lastCommitted = packet.zxid();
        }
    }

    private void acknowledged(long nowNanos, LinkId link, long zxid) {
        String server = learners.get(link);
        long since = timeOf(zxid);
        if (server != null && since != UNKNOWN) {
            acks.of(server).addNanos(nowNanos - since);
        }
    }

    /** Associates a link with the learner's server id, which is the first field of FOLLOWERINFO and OBSERVERINFO. */
    private void introduced(LinkId link, @Nullable Bytes learner) {
        if (learner != null && learner.length() >= Long.BYTES) {
            String server = Long.toString(new JuteReader(learner).readLong());
            learners.put(link, server);
            acks.of(server); // the series exists before the first ack
        }
    }

    /** Removes the metrics of servers that are neither members nor connected, such as a finished backup. */
    void removeObsolete(Predicate<LinkId> isOpen, Predicate<ServerId> isMember) {
        learners.keySet().removeIf(isOpen.negate());
        acks.removeObsolete(key -> learners.containsValue(key) || isMember.test(new ServerId(Long.parseLong(key))), 1);
    }

    // --- incoming packets ------------------------------------------------------------------------------------------

    /** Called before the core processes {@code event}. */
    public void received(Now now, Event event) {
        if (event instanceof Event.PacketReceived packet) {
            received(now, packet.link(), packet.packet());
        }
    }

    private void received(Now now, LinkId link, QuorumPacket packet) {
        switch (packet.type()) {
            case PacketType.FOLLOWERINFO, PacketType.OBSERVERINFO -> introduced(link, packet.data());
            case PacketType.REVALIDATE -> {
                if (part == BroadcastRole.LEADER) {
                    revalidations.increment();
                }
            }
            case PacketType.ACK -> {
                if (part == BroadcastRole.LEADER) {
                    acknowledged(now.nanos(), link, packet.zxid());
                }
            }
            default -> {
                if (part == BroadcastRole.LEARNER) {
                    receivedFromLeader(now.wallMillis(), packet);
                }
            }
        }
    }

    /** Records a packet that this learner received from the leader. */
    private void receivedFromLeader(long wallMillis, QuorumPacket packet) {
        Bytes txn = packet.data();
        boolean hasTxn = packet.type() == PacketType.PROPOSAL || packet.type() == PacketType.INFORM;
        if (hasTxn && txn != null && txn.length() >= TxnHeader.SIZE_BYTES) {
            JuteReader in = new JuteReader(txn);
            in.seek(TIME_AT);
            time(packet.zxid(), in.readLong());
        }
        if (packet.type() == PacketType.PROPOSAL) {
            proposalsReceived.increment();
            addSince(packet.zxid(), wallMillis, proposing);
        } else if (isCommit(packet.type())) {
            boolean isNext = packet.zxid() > lastCommitted && packet.zxid() - lastCommitted < TIMED;
            commitsReceived.add(isNext ? packet.zxid() - lastCommitted : 1);
            lastCommitted = packet.zxid();
            addSince(packet.zxid(), wallMillis, committing);
            addSince(packet.zxid(), wallMillis, propagating);
        }
    }

    /** Compat: a negative latency, caused by clock skew, is not recorded. */
    private void addSince(long zxid, long wallMillis, Latency latency) {
        long since = timeOf(zxid);
        if (since != UNKNOWN && since <= wallMillis) {
            latency.addMillis(wallMillis - since);
        }
    }

    // --- both --------------------------------------------------------------------------------------------------------

    private static boolean isCommit(int type) {
        return switch (type) {
            case PacketType.COMMIT, PacketType.COMMITANDACTIVATE, PacketType.INFORM, PacketType.INFORMANDACTIVATE ->
                true;
            default -> false;
        };
    }

    private void time(long zxid, long since) {
        int at = (int) zxid & (TIMED - 1);
        timedZxids[at] = zxid;
        times[at] = since;
    }

    private long timeOf(long zxid) {
        int at = (int) zxid & (TIMED - 1);
        return timedZxids[at] == zxid ? times[at] : UNKNOWN;
    }
}

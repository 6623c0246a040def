package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;
import static java.util.Objects.requireNonNull;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.zab.role.LeasePromise;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.quorum.AckEpoch;
import io.matriarch.wire.quorum.LeadTransfer;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Checks the promises in quorum packets against the sender's disk. A packet is checked when the core emits it, before it is sent. */
public final class WireChecks {
    /** The state of one side of a connection. */
    private static final class Link {
        /** Proposals sent and not committed yet. */
        final ArrayDeque<Long> uncommitted = new ArrayDeque<>();

        long offeredEpoch = -1;
        long newLeaderEpoch = -1;
        /** The epoch of the NEWLEADER sent on this connection. */
        long claimedEpoch;

        long committedBeforeNewLeader;
        boolean isNewLeaderAcked;
        /** The learner's last zxid, including everything sent to it; -1 if unknown. */
        long reachedByLearner = -1;

        boolean isObservers;
        int learner = -1;
        /** Whether the learner's history is newer than that of this leader, which has not completed discovery. */
        boolean isAhead;
        /** The zxid that this leader must have on disk to be as new as the learner; Long.MAX_VALUE if the learner's epoch is newer. */
        long aheadZxid;
    }

    private final Electorate quorums;
    private final ServerLog log;
    private final int sid;
    private final EpochFiles epochs;
    private final List<EpochFiles> allEpochs;
    private final Map<Long, Integer> leaderOfEpoch;
    private final TreeSet<Long> promised = new TreeSet<>();
    private final Map<LinkId, Link> links = new HashMap<>();
    /** Closed connections. Packets that waited for the disk can still be sent to them, but never arrive. Ids are not reused. */
    private final Set<LinkId> ended = new HashSet<>();

    /** The highest zxid that this server has announced as committed. */
    private long committed;

    /** The highest conditional commit that this leader has sent to each follower. */
    private final Map<Integer, Long> conditionalCommits = new HashMap<>();
    /** The highest zxid that this server may commit after designating a successor. */
    private long lastCommit = Long.MAX_VALUE;
    /**
     * The highest zxid that it may propose after a leadership transfer without reconfiguration. Lower proposals are resent to learners that
     * join in the meantime.
     */
    private long lastProposal = Long.MAX_VALUE;

    /** The servers that acknowledged this leader's NEWLEADER. */
    private final Set<Integer> newLeaderAcks = new TreeSet<>();

    private boolean mayDiskLag;
    private long newLeaderSent = -1;
    /** The ticket of a currentEpoch that the server does not know to be durable yet; 0 if there is none. */
    private long pendingEpochTicket;

    private boolean isHistoryFinal;
    private boolean isConfigurationAgreed;
    /** The local time until which this leader may withhold its own acknowledgment (ZAB-R41). */
    private long leaseEndNanos = Long.MIN_VALUE;

    /**
     * Creates the checks.
     * @param allEpochs the epoch files of servers 1, 2, … in order
     * @param leaderOfEpoch maps epochs to their leaders; shared by all servers of a run
     */
    public WireChecks(
            int sid,
            ServerLog log,
            EpochFiles epochs,
            List<EpochFiles> allEpochs,
            Electorate quorums,
            Map<Long, Integer> leaderOfEpoch) {
        this.sid = sid;
        this.log = log;
        this.epochs = epochs;
        this.allEpochs = allEpochs;
        this.quorums = quorums;
        this.leaderOfEpoch = leaderOfEpoch;
    }

    /** Checks the end of a leadership. {@code isEstablished} is true if the leader was serving. */
    void roleEnded(boolean isEstablished, long localNanos) {
        IntPredicate acked = voter -> voter == sid || newLeaderAcks.contains(voter);
        boolean isDue = newLeaderSent >= 0 && pendingEpochTicket == 0 && localNanos > leaseEndNanos;
        require(
                !isDue || isEstablished || isConfigurationAgreed || !quorums.isQuorumOfVotes(acked),
                Invariant.NEWLEADER_ACK_COUNTED,
                () -> "server " + sid + " abandons NEWLEADER " + Zxids.show(newLeaderSent)
                        + ", which was acknowledged by " + quorums.who(acked));
        forgetLeadership();
    }

    /**
     * Records that the server committed a configuration. On a leader that is not serving yet, this is the configuration from its NEWLEADER,
     * committed by the quorum that acknowledged it. The server may no longer be leader in that configuration (ZAB-14).
     */
    void configurationAgreed() {
        isConfigurationAgreed = newLeaderSent >= 0;
    }

    /** Records that the server withholds its own acknowledgment of NEWLEADER for an earlier leader's lease (ZAB-R41). */
    void awaitsLease(long localNanos) {
        leaseEndNanos = localNanos + TimeUnit.MILLISECONDS.toNanos(LeasePromise.MAX_MILLIS);
    }

    /** Records that the server starts to store currentEpoch. A leader is not established until that is durable (ZAB-R2). */
    void currentEpochRequested(long ticket) {
        pendingEpochTicket = ticket;
    }

    /** Records that the server learns that its writes up to {@code ticket} are durable. */
    void stored(long ticket) {
        if (ticket >= pendingEpochTicket) {
            pendingEpochTicket = 0;
        }
    }

    /** Marks the server as an observer whose log can lag behind its state. Its acks are not counted. */
    void keepsInMemory() {
        mayDiskLag = true;
    }

    /** Records that a quorum sent ACKEPOCH. Later learners are no longer compared with the leader's history. */
    void historyFinal() {
        isHistoryFinal = true;
    }

    /** Records that the server is looking again. */
    void looksAgain() {
        isHistoryFinal = false;
    }

    /**
     * Checks that no logged transaction between the learner's last zxid and {@code zxid} is skipped. The order is not known for ZooKeeper
     * servers.
     */
    private void requireNext(Link link, long zxid) {
        long next = link.reachedByLearner < 0 ? -1 : log.orderedAfter(link.reachedByLearner);
        require(
                next < 0 || next >= zxid,
                Invariant.SYNC_WITHOUT_HOLES,
                () -> "server " + sid + " sends " + Zxids.show(zxid) + " on top of " + Zxids.show(link.reachedByLearner)
                        + ", skipping " + Zxids.show(next));
        link.reachedByLearner = Math.max(link.reachedByLearner, zxid);
    }

    private void ackEpochReceived(Link link, QuorumPacket packet) {
        link.reachedByLearner = packet.zxid();
        long reported = AckEpoch.decode(packet.data()).epoch();
        long own = epochs.current();
        // A voter of only the pending configuration may have logged uncommitted proposals in this epoch (ADR 7).
        boolean isJoining = reported == own && quorums.mayVote(link.learner) && !quorums.isVoter(link.learner);
        link.isAhead = !isHistoryFinal
                && !isJoining
                && !link.isObservers
                && reported != AckEpoch.DO_NOT_COUNT
                && (reported > own || (reported == own && packet.zxid() > log.lastForced()));
        link.aheadZxid = reported > own ? Long.MAX_VALUE : packet.zxid();
    }

    /** A designated leader may still be fsyncing its log when ACKEPOCH arrives, but not when it starts to synchronize. */
    private void requireBehind(Link link) {
        require(
                !link.isAhead || link.aheadZxid <= log.lastForced(),
                Invariant.NEWEST_LEADS,
                () -> "server " + sid + " synchronizes server " + link.learner + ", whose history is newer");
    }

    /** Returns the leader of this epoch, or null if no server has sent NEWLEADER for it to a voter. */
    @Nullable
    Integer leaderOf(long epoch) {
        return leaderOfEpoch.get(epoch);
    }

    private void forgetLeadership() {
        leaseEndNanos = Long.MIN_VALUE;
        isHistoryFinal = false;
        isConfigurationAgreed = false;
        newLeaderAcks.clear();
        conditionalCommits.clear();
        newLeaderSent = -1;
    }

    /** The promises are lost with the disk. That no epoch gets two leaders as a result is checked separately. */
    void diskLost() {
        promised.clear();
    }

    /** Resets the state after the process and its connections ended. */
    public void restarted() {
        pendingEpochTicket = 0;
        mayPropose();
        forgetLeadership();
        links.clear();
        ended.clear();
    }

    private void mayPropose() {
        lastCommit = Long.MAX_VALUE;
        lastProposal = Long.MAX_VALUE;
    }

    public void linkEnded(LinkId link) {
        links.remove(link);
        ended.add(link);
    }

    public void received(LinkId id, QuorumPacket packet) {
        Link link = links.computeIfAbsent(id, key -> new Link());
        switch (packet.type()) {
            case PacketType.OBSERVERINFO -> link.isObservers = true;
            case PacketType.LEADERINFO -> link.offeredEpoch = Zxids.epoch(packet.zxid());
            case PacketType.COMMIT -> {
                if (link.newLeaderEpoch < 0) {
                    link.committedBeforeNewLeader = Math.max(link.committedBeforeNewLeader, packet.zxid());
                }
            }
            case PacketType.NEWLEADER -> {
                link.newLeaderEpoch = Zxids.epoch(packet.zxid());
                link.isNewLeaderAcked = false;
            }
            case PacketType.FOLLOWERINFO ->
                link.learner = (int) LearnerInfo.decode(packet.data()).sid().value();
            case PacketType.ACKEPOCH -> ackEpochReceived(link, packet);
            case PacketType.ACK -> {
                if (packet.zxid() == newLeaderSent && link.learner > 0) {
                    newLeaderAcks.add(link.learner);
                }
            }
            default -> {
                // Receiving other packets creates no obligation.
            }
        }
    }

    public void sent(LinkId id, QuorumPacket packet) {
        if (packet.type() == PacketType.NEWLEADER) {
            log.historyOffered();
        }
        if (ended.contains(id)) {
            return;
        }
        Link link = links.computeIfAbsent(id, key -> new Link());
        switch (packet.type()) {
            case PacketType.LEADERINFO -> leaderInfoSent(packet);
            case PacketType.ACKEPOCH -> ackEpochSent(link, packet);
            case PacketType.NEWLEADER -> newLeaderSent(link, packet);
            case PacketType.ACK -> ackSent(link, packet.zxid());
            case PacketType.PROPOSAL -> {
                require(
                        packet.zxid() <= lastProposal,
                        Invariant.HANDED_OVER,
                        () -> "server " + sid + " proposes " + Zxids.show(packet.zxid()) + " after it handed over with "
                                + Zxids.show(lastProposal));
                link.uncommitted.addLast(packet.zxid());
                requireNext(link, packet.zxid());
            }
            case PacketType.COMMIT -> commitSent(link, packet.zxid());
            case PacketType.COMMITANDACTIVATE -> activationSent(link, packet);
            case PacketType.COMMITIFDURABLE -> conditionalCommitSent(link, packet.zxid());
            case PacketType.TRANSFER -> {
                if (LeadTransfer.decode(packet.data()).kind() == LeadTransfer.Kind.GO) {
                    lastCommit = Math.max(committed, newLeaderSent);
                    lastProposal = lastCommit;
                }
            }
            case PacketType.DIFF -> requireBehind(link);
            case PacketType.TRUNC -> {
                requireBehind(link);
                link.reachedByLearner = packet.zxid();
                requireKeepsConditionalCommits(link, packet.zxid());
            }
            case PacketType.SNAP -> {
                requireBehind(link);
                link.reachedByLearner = packet.zxid();
                requireKeepsConditionalCommits(link, packet.zxid());
                log.snapshotSent(packet.zxid());
            }
            case PacketType.UPTODATE -> upToDateSent(link);
            default -> {
                // Other packets contain no promise.
            }
        }
    }

    /** Checks that once currentEpoch is on disk, so is everything that the epoch's leader sent as committed (ZAB-D4). */
    void currentEpochStored(long epoch) {
        for (Link link : links.values()) {
            require(
                    link.newLeaderEpoch != epoch || log.lastForced() >= link.committedBeforeNewLeader,
                    Invariant.NEWLEADER_ACK_STORED,
                    () -> "server " + sid + " stores currentEpoch " + epoch + " with the log up to "
                            + Zxids.show(log.lastForced()) + ", but the leader's history goes up to "
                            + Zxids.show(link.committedBeforeNewLeader));
        }
    }

    private void leaderInfoSent(QuorumPacket packet) {
        long epoch = Zxids.epoch(packet.zxid());
        if (epoch > Zxids.epoch(lastCommit)) {
            mayPropose(); // otherwise, the same epoch is being sent to a learner that joins during the transfer
        }
    }

    private void ackEpochSent(Link link, QuorumPacket packet) {
        if (AckEpoch.decode(packet.data()).epoch() == AckEpoch.DO_NOT_COUNT) {
            return;
        }
        require(
                epochs.accepted() >= link.offeredEpoch,
                Invariant.PROMISED_EPOCH_STORED,
                () -> "server " + sid + " promises epoch " + link.offeredEpoch + " with acceptedEpoch "
                        + epochs.accepted() + " on disk");
        require(
                promised.add(link.offeredEpoch),
                Invariant.ONE_PROMISE_PER_EPOCH,
                () -> "server " + sid + " promises epoch " + link.offeredEpoch + " a second time");
    }

    private void newLeaderSent(Link link, QuorumPacket packet) {
        if (!link.isObservers) {
            newLeaderSent = packet.zxid();
        }
        long epoch = Zxids.epoch(packet.zxid());
        link.claimedEpoch = epoch;
        // Only NEWLEADER to a voter claims an epoch, because a quorum has promised it to the sender. LEADERINFO is only
        // an offer, and an observer master only repeats its leader's epoch.
        Integer other = link.isObservers ? null : leaderOfEpoch.putIfAbsent(epoch, sid);
        require(
                other == null || other == sid,
                Invariant.ONE_LEADER_PER_EPOCH,
                () -> "server " + sid + " leads epoch " + epoch + ", which belongs to server " + other);
        require(
                epochs.accepted() >= epoch,
                Invariant.PROMISED_EPOCH_STORED,
                () -> "server " + sid + " sends NEWLEADER " + epoch + " with acceptedEpoch " + epochs.accepted()
                        + " on disk");
    }

    private void ackSent(Link link, long zxid) {
        if (Zxids.counter(zxid) != 0) {
            require(
                    link.isNewLeaderAcked,
                    Invariant.NEWLEADER_ACK_FIRST,
                    () -> "server " + sid + " acknowledges " + Zxids.show(zxid) + " before NEWLEADER");
            require(
                    !quorums.isObserver(sid),
                    Invariant.OBSERVERS_UNCOUNTED,
                    () -> "server " + sid + ", an observer, acknowledges " + Zxids.show(zxid));
            require(
                    log.hasForced(zxid),
                    Invariant.ACK_STORED,
                    () -> "server " + sid + " acknowledges " + Zxids.show(zxid) + " but has fsynced only up to "
                            + Zxids.show(log.lastForced()));
            require(
                    log.hasConfigurationUpTo(zxid),
                    Invariant.CONFIGURATION_STORED,
                    () -> "server " + sid + " acknowledges " + Zxids.show(zxid)
                            + " without the configuration in it on disk");
            return;
        }
        if (link.isNewLeaderAcked) {
            return;
        }
        link.isNewLeaderAcked = true;
        boolean isOnDisk = epochs.current() == link.newLeaderEpoch && log.lastForced() >= link.committedBeforeNewLeader;
        require(
                epochs.accepted() >= link.newLeaderEpoch && (isOnDisk || mayDiskLag),
                Invariant.NEWLEADER_ACK_STORED,
                () -> "server " + sid + " acknowledges NEWLEADER " + link.newLeaderEpoch + " after commits up to "
                        + Zxids.show(link.committedBeforeNewLeader) + " with acceptedEpoch " + epochs.accepted()
                        + ", currentEpoch " + epochs.current() + " and the log up to " + Zxids.show(log.lastForced())
                        + " on disk");
    }

    /** Checks COMMITANDACTIVATE, which also designates the leader of the new configuration (ZAB-14). */
    private void activationSent(Link link, QuorumPacket packet) {
        commitSent(link, packet.zxid());
        if (new JuteReader(requireNonNull(packet.data())).readLong() != sid) {
            lastCommit = packet.zxid();
        }
    }

    /** Checks a COMMIT. Between Matriarch servers, one COMMIT can cover all earlier proposals on the connection. */
    private void commitSent(Link link, long zxid) {
        require(
                zxid <= lastCommit,
                Invariant.HANDED_OVER,
                () -> "server " + sid + " sends COMMIT " + Zxids.show(zxid) + " after it handed over with "
                        + Zxids.show(lastCommit));
        require(
                link.uncommitted.contains(zxid),
                Invariant.COMMIT_ORDER,
                () -> "server " + sid + " sends COMMIT " + Zxids.show(zxid) + " where "
                        + (link.uncommitted.isEmpty()
                                ? "nothing is proposed"
                                : Zxids.show(link.uncommitted.peekFirst()) + " is next"));
        committed = Math.max(committed, zxid);
        while (!link.uncommitted.isEmpty() && link.uncommitted.peekFirst() <= zxid) {
            link.uncommitted.removeFirst();
        }
    }

    private void upToDateSent(Link link) {
        long epoch = link.claimedEpoch;
        // During an epoch rollover, a follower still sends observers the epoch in which it is serving.
        require(
                epochs.current() >= epoch,
                Invariant.NEWLEADER_STORED,
                () -> "server " + sid + " sends UPTODATE for epoch " + epoch + " with currentEpoch " + epochs.current()
                        + " on disk");
        IntPredicate hasJoined = voter -> allEpochs.get(voter - 1).hasReached(epoch);
        require(
                quorums.isQuorum(hasJoined),
                Invariant.ESTABLISHED_QUORUM,
                () -> "server " + sid + " sends UPTODATE for epoch " + epoch
                        + ", but currentEpoch has reached it only on the disks of " + quorums.who(hasJoined) + "; "
                        + quorums);
    }

    /** Only COMMITANDACTIVATE may commit a reconfiguration, because it names the next leader. */
    private void conditionalCommitSent(Link link, long zxid) {
        require(
                link.uncommitted.contains(zxid) && !link.uncommitted.contains(log.reconfigurationUpTo(zxid)),
                Invariant.COMMIT_ORDER,
                () -> "server " + sid + " conditionally commits " + Zxids.show(zxid)
                        + ", which is not pending or follows a pending reconfiguration");
        conditionalCommits.put(link.learner, zxid);
    }

    private void requireKeepsConditionalCommits(Link link, long resetTo) {
        long mayBeApplied = conditionalCommits.getOrDefault(link.learner, 0L);
        require(
                resetTo >= mayBeApplied,
                Invariant.PREFIX_CONSISTENCY,
                () -> "server " + sid + " resets server " + link.learner + " to " + Zxids.show(resetTo)
                        + ", although that server may have applied " + Zxids.show(mayBeApplied));
    }
}

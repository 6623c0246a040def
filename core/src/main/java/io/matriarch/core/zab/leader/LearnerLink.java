package io.matriarch.core.zab.leader;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.Standing;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.PacketSender;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.EnsembleSecret;
import io.matriarch.wire.quorum.LeaderInfo;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import org.jspecify.annotations.Nullable;

/** A learner's connection as its leader or observer master sees it, with the learner's identity and protocol state. */
final class LearnerLink {
    final LinkId id;
    final String address;
    final LearnerFeed feed;
    private final Membership membership;
    private final PacketSender packets;
    private LearnerState state = LearnerState.Greeting.CONNECTED;
    long lastHeardNanos;

    ServerId sid = new ServerId(-1);
    /** Whether the learner sent OBSERVERINFO. An observer receives only committed transactions. */
    boolean isObserver;

    /** Whether the learner runs ZooKeeper 3.4, which must not be sent newer transaction types (ZAB-19). */
    boolean isOf34;

    int capabilities;

    /** The ensemble of the learner's history, as it reported it or was last sent. */
    EnsembleId ensemble = EnsembleId.NONE;

    /** Whether the ensemble IDs leave open if the learner's zxids mean the same transactions as the leader's (ZAB-20). */
    boolean isOfUnknownHistory;

    /** A learner whose log ends before this zxid receives a snapshot. */
    Zxid oldestForDiff = Zxid.ZERO;

    /** The identity under which the learner is admitted; null if it records no admissions. */
    @Nullable
    Long directory;

    private @Nullable Provenance sentProvenance;
    /** The session secret that the learner has reported, and the one that it was last sent (ZAB-23). */
    EnsembleSecret reportedSecret = EnsembleSecret.NONE;

    EnsembleSecret sentSecret = EnsembleSecret.NONE;

    /** The learner's acceptedEpoch when it connected. */
    long acceptedEpoch;
    /** The largest tree that the learner can hold, as it last reported. */
    long treeLimitBytes = MemoryBudget.NO_LIMIT;
    /** The size of a tree with which the learner certainly runs out of memory. */
    long usableBytes = MemoryBudget.NO_LIMIT;
    /** The last ping round before the learner connected; Long.MAX_VALUE until the next one starts. */
    long roundBefore = Long.MAX_VALUE;

    LearnerLink(
            LinkId id,
            String address,
            Membership membership,
            PacketSender packets,
            History history,
            EffectSink out,
            Now now) {
        this.id = id;
        this.address = address;
        this.membership = membership;
        this.packets = packets;
        this.feed = new LearnerFeed(this, history, out);
        this.lastHeardNanos = now.nanos();
    }

    LearnerState state() {
        return state;
    }

    /**
     * Records the learner's identity from its FOLLOWERINFO or OBSERVERINFO.
     *
     * @param ourVersion the version of this server's committed configuration
     * @throws MalformedException if the learner's protocol is too old, or its configuration is newer than this server's
     */
    void introduce(QuorumPacket packet, long ourVersion) {
        LearnerInfo info = LearnerInfo.decode(packet.data());
        if (info.protocolVersion() < LearnerInfo.PROTOCOL_VERSION) {
            throw new MalformedException("protocol version " + info.protocolVersion() + " is older than 3.4");
        }
        if (info.configVersion() > ourVersion) {
            throw new MalformedException("configuration version " + new Zxid(info.configVersion())
                    + " is newer than this server's version " + new Zxid(ourVersion));
        }
        sid = info.sid();
        isObserver = packet.type() == PacketType.OBSERVERINFO;
        capabilities = info.capabilities();
        ensemble = info.ensemble();
        directory = info.directory();
        acceptedEpoch = new Zxid(packet.zxid()).epoch();
        isOf34 = LearnerInfo.isOf34(packet.data());
    }

    void becomeAwaitingEpoch() {
        state = LearnerState.Greeting.AWAITING_EPOCH;
    }

    void becomeAwaitingAckEpoch(long epoch, int ourCapabilities, Provenance ours) {
        state = LearnerState.Greeting.AWAITING_ACKEPOCH;
        ensemble = has(Capabilities.IDENTIFIES) ? ours.ensemble() : EnsembleId.NONE;
        sentProvenance = directory == null ? null : ours;
        sendLeaderInfo(epoch, ourCapabilities, ensemble, sentProvenance);
    }

    LearnerState.AwaitingHistory becomeAwaitingHistory(Zxid logEnd, Now now) {
        LearnerState.AwaitingHistory next = new LearnerState.AwaitingHistory(logEnd, now.nanos());
        state = next;
        return next;
    }

    LearnerState.Synchronizing becomeSynchronizing(long appliedBytes) {
        LearnerState.Synchronizing next =
                new LearnerState.Synchronizing((LearnerState.AwaitingHistory) state, appliedBytes);
        state = next;
        return next;
    }

    ActiveLearner becomeActive(Limits limits, Now now) {
        ActiveLearner next = new ActiveLearner(this, (LearnerState.Synchronizing) state, limits, now);
        state = next;
        lastHeardNanos = now.nanos(); // a learner that waits for UPTODATE responds to no PING
        return next;
    }

    /** Whether LEADERINFO has not been sent yet. */
    boolean isNew() {
        return state == LearnerState.Greeting.CONNECTED || state == LearnerState.Greeting.AWAITING_EPOCH;
    }

    /** Whether NEWLEADER has been sent, after which the learner receives pings (ZAB-R7). */
    boolean isPinged() {
        return isActive()
                || (state instanceof LearnerState.Synchronizing sync
                        && sync.stage() instanceof SyncStage.AfterNewLeader);
    }

    boolean isActive() {
        return state instanceof ActiveLearner;
    }

    /** The reason why the learner has timed out although its connection is open (ZAB-10.3); null if it has not. */
    @Nullable
    String whySilent(Now now, Limits limits) {
        int limitMillis = isActive() ? limits.syncMillis() : limits.initMillis() + limits.syncMillis();
        long silentMillis = now.millisSince(lastHeardNanos);
        if (silentMillis > limitMillis) {
            return who() + " was silent for " + silentMillis + " ms";
        }
        boolean owesAck = state instanceof ActiveLearner learner && learner.owesAck;
        long owedMillis = owesAck ? now.millisSince(((ActiveLearner) state).owesSinceNanos) : 0;
        return owedMillis > limits.syncMillis()
                ? who() + " has logged nothing for " + owedMillis + " ms; its disk may be stalled"
                : null;
    }

    /** Whether this learner is the follower {@code voter}, so that its acknowledgments count for that voter. */
    boolean isOf(ServerId voter) {
        return !isObserver && sid.equals(voter);
    }

    Standing standing() {
        return Standing.in(capabilities);
    }

    boolean has(int capability) {
        return (capabilities & capability) != 0;
    }

    /** Whether this is an observer that is not a member, such as a backup. A joining or removed server connects as a follower. */
    boolean isTool() {
        return isObserver && membership.lastSeen().member(sid) == null;
    }

    /** Whether this is one of Matriarch's tools, which stores a DIFF of any length as it arrives. */
    boolean isBackup() {
        return isTool() && has(Capabilities.IDENTIFIES);
    }

    /** Whether SYNC must reach this learner at its exact position among the commits ({@link SyncOrder}). */
    boolean keepsOrderOfSyncs() {
        return !has(Capabilities.CUMULATIVE);
    }

    String describe() {
        return who() + " at " + address;
    }

    String who() {
        if (isTool()) {
            return "a backup or another unlisted observer (ID " + sid + ")";
        }
        return sid.value() < 0 ? address : "server " + sid;
    }

    /** Echoes a KEEPALIVE, unless it would end up inside a snapshot or the heartbeats have taken over. */
    void echo(QuorumPacket keepAlive) {
        if (!isNew() && !isActive()) {
            feed.sendAhead(keepAlive);
        }
    }

    void send(QuorumPacket packet) {
        feed.send(packet);
    }

    void send(int type, long zxid, @Nullable Bytes data) {
        send(new QuorumPacket(type, zxid, data, null));
    }

    /** Sends LEADERINFO with only those capabilities that the learner also announced. */
    void sendLeaderInfo(long epoch, int ourCapabilities, EnsembleId id, @Nullable Provenance provenance) {
        int shared = capabilities & ourCapabilities & Capabilities.FLAGS;
        LeaderInfo info = new LeaderInfo(LearnerInfo.PROTOCOL_VERSION, shared, id, provenance);
        send(PacketType.LEADERINFO, Zxid.of(epoch, 0).value(), info.encode());
    }

    /**
     * Sends NEWLEADER once this server's currentEpoch is durable. Its history was durable before that. Only an established leader has
     * pending appends, and it synchronizes only entries that a quorum has stored.
     */
    void sendNewLeader(long epoch, @Nullable Bytes configuration) {
        packets.whenStateStored(
                () -> send(PacketType.NEWLEADER, Zxid.of(epoch, 0).value(), configuration));
    }

    /** Sends as much of {@code ours} as the learner understands, if that has changed. */
    void sendChanges(Provenance ours) {
        if (directory != null) {
            if (!ours.equals(sentProvenance)) {
                sentProvenance = ours;
                send(PacketType.PROVENANCE, 0, ours.encode());
            }
        } else if (isActive()
                && has(Capabilities.IDENTIFIES)
                && ours.ensemble().isKnown()
                && !ours.ensemble().equals(ensemble)) {
            ensemble = ours.ensemble();
            send(PacketType.ENSEMBLEID, ensemble.value(), null);
        }
    }
}

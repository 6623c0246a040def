package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.log.ActivationPackets;
import io.matriarch.core.zab.log.DeferredCommits;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.Forwarding;
import io.matriarch.core.zab.role.LinkOwner;
import io.matriarch.core.zab.role.ObserverLink;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.quorum.ForwardedRequest;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.quorum.Revalidation;
import io.matriarch.wire.quorum.SessionTouch;
import io.matriarch.wire.text.Hex;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serves observers on a follower (ZAB-15). It sends them what the leader would: the committed history, and then each newly committed
 * transaction. It forwards their requests to the leader and relays the responses.
 *
 * <p>An observer master decides nothing. Observers count toward no quorum, and receive only what the leader has committed. The observer
 * master exists from the follower's UPTODATE until the follower leaves its leader, which closes all observer connections.
 */
public final class ObserverMaster implements LinkOwner, LearnerLinks.Handler {
    private final ZabContext zab;
    private final ServerId leader;
    private final long epoch;
    private final Forwarding forwarding;
    private final LearnerLinks links;
    private final LearnerAdmission admission;
    private final SecretDistribution secret;
    private final LeaderSynchronization synchronization;
    private final SessionRoutes routes;
    private final ReplicationLag lag;
    private final MemberTreeLimits treeLimits;
    private final Map<Long, Integer> touched = new LinkedHashMap<>();

    /** Serves observers in {@code epoch}, which this follower has entered. */
    public ObserverMaster(ZabContext zab, ServerId leader, long epoch, Forwarding forwarding) {
        this.zab = zab;
        this.leader = leader;
        this.epoch = epoch;
        this.forwarding = forwarding;
        this.routes = new SessionRoutes(zab.history());
        this.links = new LearnerLinks(
                zab.membership(), zab.limits(), zab.clock(), zab.packets(), zab.history(), zab.out(), this);
        this.admission = new LearnerAdmission(zab, links);
        this.secret = new SecretDistribution(zab, links);
        this.synchronization = new LeaderSynchronization(zab, links);
        this.lag = new ReplicationLag(zab, links);
        this.treeLimits = new MemberTreeLimits(zab, links);
        synchronization.enter(epoch);
        synchronization.established();
        zab.out().emit(new Effect.ListenForObservers());
    }

    /** The up-to-date observers. */
    public List<ObserverLink> observerLinks() {
        return links.observers();
    }

    // --- links ---------------------------------------------------------------------------------------------------

    public void linkUp(LinkId link, String address) {
        links.up(link, address);
    }

    @Override
    public void linkDown(LinkId id, String reason) {
        links.down(id, reason);
    }

    @Override
    public void linkWritable(LinkId id) {
        LearnerLink link = links.heard(id);
        if (link != null) {
            link.feed.linkWritable();
        }
    }

    /** Handles log entries that were read for an observer's synchronization. */
    public void logRead(Event.LogRead read) {
        synchronization.logRead(read);
    }

    @Override
    public void received(LinkId id, QuorumPacket packet) {
        links.received(id, packet);
    }

    /** Disconnects all observers, because this follower is leaving its leader and will no longer learn of commits. */
    public void leave(String reason) {
        zab.out().emit(new Effect.StopListeningForObservers());
        links.closeAll(reason);
    }

    @Override
    public void gone(LearnerLink link) {
        synchronization.release(link);
        routes.forget(link);
    }

    // --- from OBSERVERINFO to UPTODATE ---------------------------------------------------------------------------

    /** Offers this follower's epoch immediately, because a quorum has already established it (ZAB-15). */
    @Override
    public void greeted(LearnerLink link, QuorumPacket packet) {
        if (packet.type() != PacketType.OBSERVERINFO) {
            throw new MalformedException(PacketType.name(packet.type()) + " on the observer master port");
        }
        link.introduce(packet, zab.membership().committed().version());
        if (admission.screen(link) && links.isNewest(link)) {
            admission.compare(link);
            link.becomeAwaitingAckEpoch(
                    epoch,
                    Capabilities.OUR_CAPABILITIES
                            | zab.memoryCapability()
                            | (forwarding.hasExactDigests() ? Capabilities.RELAYS_EXACT_DIGESTS : 0)
                            | (forwarding.acceptsKeeperWrites() ? Capabilities.KEEPER : 0),
                    admission.provenance());
        }
    }

    @Override
    public void promised(LearnerLink link, LearnerState.AwaitingHistory learner, int reportedEpoch) {
        secret.send(link);
        beginIfReached(link, learner);
    }

    /**
     * Starts the synchronization once this follower has caught up with the observer, which may come from a server that is ahead. Its
     * entries of this epoch will be committed here too if the leader survives. Waiting keeps its clients from going back in time.
     */
    private void beginIfReached(LearnerLink link, LearnerState.AwaitingHistory learner) {
        Zxid logEnd = learner.logEnd();
        boolean isOfThisEpoch = logEnd.epoch() == epoch && logEnd.counter() > 0;
        if (!isOfThisEpoch || !logEnd.isAfter(zab.history().lastCommitted())) {
            synchronization.begin(link, learner);
        }
    }

    @Override
    public void acknowledgedNewLeader(LearnerLink link) {
        if (forwarding.acceptsKeeperWrites()) {
            KeeperSurvey.send(zab, link);
        }
        synchronization.end(link, new DeferredCommits(zab.membership(), zab.configurations(), leader, null));
    }

    // --- commits from the leader ---------------------------------------------------------------------------------

    /**
     * Sends the newly committed entries up to {@code upTo} to the observers. Called just before they are applied.
     *
     * @param designated the designated leader, if {@code upTo} is a reconfiguration
     */
    public void inform(Zxid upTo, @Nullable ServerId designated) {
        for (Proposal proposal : zab.history().pending()) {
            if (proposal.zxid().isAfter(upTo)) {
                return;
            }
            if (proposal.txn().header().type() == OpCode.CLOSE_SESSION) {
                routes.end(proposal.txn().header().clientId());
            }
            boolean isActivation = designated != null && proposal.zxid().equals(upTo);
            links.committed(
                    isActivation ? ActivationPackets.inform(proposal, designated) : Proposal.inform(proposal.entry()),
                    link -> true);
        }
    }

    /** Passes the leader's new list of Keeper members on to the observers. */
    public void keeperMembersChanged() {
        KeeperSurvey.sendToAll(zab, links);
    }

    /** Called after the entries passed to {@link #inform} have been applied. */
    public void committed() {
        lag.committed();
        treeLimits.committed();
        for (LearnerLink link : links.copy()) {
            if (link.state() instanceof LearnerState.AwaitingHistory learner && !treeLimits.isTooSmall(link)) {
                beginIfReached(link, learner);
            }
            if (link.state() instanceof LearnerState.Synchronizing sync) {
                long heldBackBytes = zab.history().appliedBytes() - sync.appliedBytesBefore;
                if (heldBackBytes > zab.observers().heldBackBytes()) {
                    links.dropAsSlow(
                            link,
                            "the writes during its synchronization exceed observerMaster.sizeLimit="
                                    + zab.observers().heldBackBytes());
                }
            }
        }
    }

    // --- requests from observers ---------------------------------------------------------------------------------

    @Override
    public void received(ActiveLearner learner, QuorumPacket packet) {
        switch (packet.type()) {
            case PacketType.REQUEST -> requested(learner, packet);
            case PacketType.REVALIDATE -> revalidate(learner.link, packet);
            case PacketType.PING -> touched(packet);
            case PacketType.ACK -> {
                if (new Zxid(packet.zxid()).counter() != 0) {
                    throw new MalformedException("ACK of " + new Zxid(packet.zxid()) + " by an observer");
                }
            }
            default -> {} // Compat: unknown types are ignored (ZAB-3)
        }
    }

    private void requested(ActiveLearner learner, QuorumPacket packet) {
        LearnerLink link = learner.link;
        ForwardedRequest request = ForwardedRequest.decode(packet.data());
        if (request.opcode() == OpCode.SYNC) {
            if (hasRoomFor(link)) {
                relaySync(learner, packet);
            }
            return;
        }
        if (routes.hasEnded(request.sessionId())) {
            return; // the observer also receives the closeSession and closes the client's connection
        }
        if (request.opcode() == OpCode.CREATE_SESSION) {
            routes.setOwner(request.sessionId(), link);
        } else if (!routes.mayPass(request.sessionId(), link)) {
            // The leader sees one connection for all observers here, so it cannot reject this stale request
            // (CLIENT-3.2). Dropping the request alone would leave its client waiting forever. This is rare: the client
            // has moved to another server.
            links.drop(link, link.who() + " writes for session " + Hex.of(request.sessionId()) + ", which has moved");
            return;
        }
        forwarding.relay(packet);
    }

    /** A Matriarch leader's SYNC names the zxid that it follows. A ZooKeeper leader sends SYNC at exactly that position. */
    private void relaySync(ActiveLearner learner, QuorumPacket packet) {
        LearnerLink link = learner.link;
        if (!link.keepsOrderOfSyncs()) {
            forwarding.relaySync(packet, answer -> answer(link, answer));
            return;
        }
        SyncOrder.Sync sync = learner.order.asked(null);
        forwarding.relaySync(packet, answer -> {
            Zxid after = answer.zxid() == 0 ? zab.history().lastCommitted() : new Zxid(answer.zxid());
            if (links.has(link)) {
                sync.answered(after);
            }
        });
    }

    private void revalidate(LearnerLink link, QuorumPacket packet) {
        Revalidation question = Revalidation.decode(packet.data());
        if (hasRoomFor(link)) {
            // Switch the route now. The leader attributes all later requests on this connection to the session's new
            // owner.
            routes.setOwner(question.sessionId(), link);
            zab.clientService().moved(question.sessionId());
            forwarding.relayRevalidation(question, packet, answer -> answer(link, answer));
        }
    }

    /** Records that a session, which may have been on an observer, has moved to this server. */
    public void revalidatedHere(long sessionId) {
        routes.setOwner(sessionId, null);
    }

    private boolean hasRoomFor(LearnerLink link) {
        if (forwarding.isFull()) {
            links.drop(
                    link,
                    "more than " + Forwarding.MAX_PENDING_REQUESTS + " observer requests are waiting for the leader");
            return false;
        }
        return true;
    }

    private void answer(LearnerLink link, QuorumPacket answer) {
        if (links.has(link)) {
            link.send(answer);
        }
    }

    private void touched(QuorumPacket packet) {
        for (SessionTouch touch : SessionTouch.decodeAll(packet.data())) {
            if (zab.history().tree().hasSession(touch.sessionId())) {
                touched.put(touch.sessionId(), touch.timeoutMillis());
            }
        }
    }

    /** Returns and clears the session activity that observers have reported, for forwarding to the leader. */
    public List<SessionTouch> touches() {
        List<SessionTouch> touches = new ArrayList<>(touched.size());
        touched.forEach((sessionId, timeoutMillis) -> touches.add(new SessionTouch(sessionId, timeoutMillis)));
        touched.clear();
        return touches;
    }

    // --- time ----------------------------------------------------------------------------------------------------

    @Override
    public void ping() {
        secret.announce();
        lag.check();
        links.ping(zab.history().lastLogged());
    }

    public void timePassed(Now now) {
        links.timePassed(now);
    }

    public long deadlineNanos() {
        return links.all().isEmpty() ? Long.MAX_VALUE : links.nextPingNanos();
    }
}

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
import io.matriarch.wire.quorum.TreeLimit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The observers of a follower (ZAB-15). They get from it what its leader would give them: its history up to what is
 * committed, then every transaction that is. What they ask goes to the leader, and the answers come back through here.
 *
 * <p>Nothing here decides: an observer is counted nowhere, and a follower tells it only what its leader told it to be
 * committed. It lives from the follower's UPTODATE until the follower leaves its leader, and all links end with it.
 */
public final class ObserverMaster implements LinkOwner, LearnerLinks.Server {
    private final ZabContext zab;
    private final ServerId leader;
    private final long epoch;
    private final Forwarding forwarding;
    private final LearnerLinks links;
    private final LeaderSynchronization synchronization;
    private final SessionRoutes routes;
    private final Map<Long, Integer> touched = new LinkedHashMap<>();

    /** Serves observers in {@code epoch}, which this follower has entered. */
    public ObserverMaster(ZabContext zab, ServerId leader, long epoch, Forwarding forwarding) {
        this.zab = zab;
        this.leader = leader;
        this.epoch = epoch;
        this.forwarding = forwarding;
        this.routes = new SessionRoutes(zab.history());
        this.links = new LearnerLinks(zab.membership(), zab.limits(), zab.clock(), zab.packets(), zab.out(), this);
        this.synchronization =
                new LeaderSynchronization(zab.history(), zab.membership(), zab.observers(), zab.out(), links);
        synchronization.enter(epoch);
        synchronization.established();
        zab.out().emit(new Effect.ListenForObservers());
    }

    /** Observers that get everything as it is committed. */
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
            synchronization.linkWritable(link);
        }
    }

    /** A piece of the log that an observer's synchronization asked for. */
    public void logRead(Event.LogRead read) {
        synchronization.logRead(read);
    }

    @Override
    public void received(LinkId id, QuorumPacket packet) {
        links.received(id, packet);
    }

    /** The follower leaves its leader: what it knows to be committed is not the newest any more. */
    public void leave(String reason) {
        zab.out().emit(new Effect.StopListeningForObservers());
        links.dropAllBut(link -> false, reason);
    }

    @Override
    public void gone(LearnerLink link) {
        synchronization.release(link);
        routes.forget(link);
    }

    // --- from OBSERVERINFO to UPTODATE ---------------------------------------------------------------------------

    /** Our own epoch, and without waiting: the quorum that it takes has been found (ZAB-15). */
    @Override
    public void greeted(LearnerLink link, QuorumPacket packet) {
        if (packet.type() != PacketType.OBSERVERINFO) {
            throw new MalformedException(PacketType.name(packet.type()) + " on the observer master port");
        }
        link.introduce(packet, zab.membership().committed().version());
        if (EnsembleIds.admit(zab.history().identity(), links, link) && links.isNewest(link)) {
            link.becomeAwaitingAckEpoch(
                    epoch,
                    Capabilities.OUR_CAPABILITIES | zab.memoryCapability(),
                    zab.history().identity().id());
        }
    }

    @Override
    public void promised(LearnerLink link, LearnerState.AwaitingHistory learner, int reportedEpoch) {
        beginIfReached(link, learner);
    }

    /**
     * An observer that was elsewhere may know what we have not heard of yet. What it has of this epoch is committed or
     * will be, if our leader lives; we wait for it, rather than have its clients go back in time.
     */
    private void beginIfReached(LearnerLink link, LearnerState.AwaitingHistory learner) {
        Zxid logEnd = learner.logEnd();
        boolean isOfThisEpoch = logEnd.epoch() == epoch && logEnd.counter() > 0;
        if (!isOfThisEpoch || !logEnd.isAfter(zab.history().lastCommitted())) {
            synchronization.begin(link, learner);
        }
    }

    @Override
    public void treeLimitReported(TreeLimit limit) {
        forwarding.relayTreeLimit(limit);
    }

    @Override
    public void acknowledgedNewLeader(LearnerLink link) {
        synchronization.end(link, new DeferredCommits(zab.membership(), zab.configurations(), leader, null));
    }

    // --- what the leader commits ---------------------------------------------------------------------------------

    /**
     * Everything logged up to {@code upTo} is committed now. Called right before it is applied.
     *
     * @param designated who leads from now on, if {@code upTo} is a reconfiguration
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

    /** What {@link #inform} told of is applied. */
    public void committed() {
        synchronization.dropOvertaken();
        for (LearnerLink link : links.copy()) {
            if (link.state() instanceof LearnerState.AwaitingHistory learner) {
                beginIfReached(link, learner);
            }
            if (link.state() instanceof LearnerState.Synchronizing sync) {
                long heldBackBytes = zab.history().appliedBytes() - sync.appliedBytesBefore;
                if (heldBackBytes > zab.observers().heldBackBytes()) {
                    links.drop(link, heldBackBytes + " bytes were committed while " + link.who() + " was synchronizing");
                }
            }
        }
    }

    // --- what observers ask --------------------------------------------------------------------------------------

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
            return; // the observer hears of the end too, and closes that connection
        }
        if (request.opcode() == OpCode.CREATE_SESSION) {
            routes.lead(request.sessionId(), link);
        } else if (!routes.mayPass(request.sessionId(), link)) {
            // The leader sees one link for all of us, so it cannot refuse what comes too late (CLIENT-3.2); and
            // without any answer the client would wait for ever. Rare: the client has left that observer.
            links.drop(
                    link,
                    link.who() + " writes for session 0x" + Long.toHexString(request.sessionId())
                            + ", which has moved");
            return;
        }
        forwarding.relay(packet);
    }

    /** A leader of ours says what its SYNC follows; one of Apache's sends it right there. */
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
            // From here on: whatever is behind it on our link to the leader belongs to the session's new place.
            routes.lead(question.sessionId(), link);
            zab.clientService().moved(question.sessionId());
            forwarding.relayRevalidation(question, packet, answer -> answer(link, answer));
        }
    }

    /** A client came to this server itself, with a session that may have been an observer's. */
    public void revalidatedHere(long sessionId) {
        routes.lead(sessionId, null);
    }

    private boolean hasRoomFor(LearnerLink link) {
        if (forwarding.isFull()) {
            links.drop(link, "more than " + Forwarding.MAX_QUESTIONS + " observer requests are waiting for the leader");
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

    /** The sessions that observers heard of since the last call: the leader must hear of them too. */
    public List<SessionTouch> touches() {
        List<SessionTouch> touches = new ArrayList<>(touched.size());
        touched.forEach((sessionId, timeoutMillis) -> touches.add(new SessionTouch(sessionId, timeoutMillis)));
        touched.clear();
        return touches;
    }

    // --- time ----------------------------------------------------------------------------------------------------

    @Override
    public void ping() {
        links.ping(zab.history().lastLogged());
    }

    public void timePassed(Now now) {
        links.timePassed(now);
    }

    public long deadlineNanos() {
        return links.all().isEmpty() ? Long.MAX_VALUE : links.nextPingNanos();
    }
}

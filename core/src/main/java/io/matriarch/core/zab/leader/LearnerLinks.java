package io.matriarch.core.zab.leader;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.ObserverLink;
import io.matriarch.core.zab.role.PacketSender;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.AckEpoch;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.quorum.TreeLimit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The connections of the learners that a leader or an observer master serves, in the order in which they came. */
final class LearnerLinks {
    private static final int MAX_LINKS = 1_000;

    private final Membership membership;
    private final Limits limits;
    private final StepClock clock;
    private final PacketSender packets;
    private final EffectSink out;
    private final Namesakes namesakes;
    private Server server;
    private final Map<LinkId, LearnerLink> links = new TreeMap<>((a, b) -> Long.compare(a.value(), b.value()));
    private List<ActiveLearner> active = List.of();
    private long nextPingNanos;
    private boolean hasMet34;

    /** Answers learners: a leader until it is established, then its broadcast, or an observer master. */
    interface Server {
        /** FOLLOWERINFO or OBSERVERINFO came, or what should be one of them. */
        void greeted(LearnerLink link, QuorumPacket packet);

        /** ACKEPOCH came, with the {@code epoch} whose history the learner has, or {@link AckEpoch#DO_NOT_COUNT}. */
        void promised(LearnerLink link, LearnerState.AwaitingHistory learner, int epoch);

        /** TREELIMIT came, or a learner without that capability has introduced itself and so has no limit. */
        void treeLimitReported(TreeLimit limit);

        /** The learner acknowledged NEWLEADER. */
        void acknowledgedNewLeader(LearnerLink link);

        void received(ActiveLearner learner, QuorumPacket packet);

        /** Sends a PING to every learner that may get one. */
        void ping();

        /** The link has ended: what was held for it is given back. */
        void gone(LearnerLink link);
    }

    LearnerLinks(
            Membership membership,
            Limits limits,
            StepClock clock,
            PacketSender packets,
            EffectSink out,
            Server server) {
        this.membership = membership;
        this.limits = limits;
        this.clock = clock;
        this.packets = packets;
        this.out = out;
        this.namesakes = new Namesakes(limits, this, clock.now());
        this.server = server;
        pingAfter(limits.tickMillis() / 2);
    }

    /** {@code next} answers learners from now on. */
    void serveBy(Server next) {
        server = next;
    }

    // --- who is there --------------------------------------------------------------------------------------------

    /** Null if it is not here any more. */
    @Nullable
    LearnerLink get(LinkId id) {
        return links.get(id);
    }

    boolean has(LearnerLink link) {
        return links.containsKey(link.id);
    }

    /** All of them; a view. */
    Collection<LearnerLink> all() {
        return links.values();
    }

    /** Whether {@code test} holds for one of them; without a stream, since it is asked at every step. */
    boolean hasAny(Predicate<LearnerLink> test) {
        for (LearnerLink link : links.values()) {
            if (test.test(link)) {
                return true;
            }
        }
        return false;
    }

    /** All that are here now, for a caller that may drop some on the way. */
    List<LearnerLink> copy() {
        return List.copyOf(links.values());
    }

    /** Those that are up to date now. */
    List<ActiveLearner> active() {
        return active;
    }

    /** The observers among them. */
    List<ObserverLink> observers() {
        return active.stream()
                .filter(learner -> learner.link.isObserver)
                .map(learner -> new ObserverLink(learner.link.sid, learner.link.id))
                .toList();
    }

    /** The follower {@code sid} if it is up to date, else null. */
    @Nullable
    ActiveLearner follower(ServerId sid) {
        for (ActiveLearner learner : active) {
            if (learner.link.isOf(sid)) {
                return learner;
            }
        }
        return null;
    }

    /** Whether this server and the followers that are up to date and pass {@code test} are a quorum. */
    boolean isQuorumWith(Predicate<ActiveLearner> test) {
        return membership.active().isQuorum(sid -> {
            ActiveLearner follower = follower(sid);
            return sid.equals(membership.self()) || (follower != null && test.test(follower));
        });
    }

    /** Whether this server and all that came to follow, up to date or not, are a quorum. */
    boolean isQuorumConnected() {
        return membership
                .active()
                .isQuorum(sid ->
                        sid.equals(membership.self()) || links.values().stream().anyMatch(link -> link.isOf(sid)));
    }

    // --- links that come and go ----------------------------------------------------------------------------------

    void up(LinkId id, String address) {
        if (links.size() >= MAX_LINKS) {
            packets.close(id, "more than " + MAX_LINKS + " learners");
            return;
        }
        links.put(id, new LearnerLink(id, address, packets, clock.now()));
    }

    /** A link ended by itself. */
    void down(LinkId id, String reason) {
        LearnerLink link = links.remove(id);
        if (link != null) {
            gone(link, reason);
            namesakes.settle(this::received);
        }
    }

    /** Ends a link. */
    void drop(LearnerLink link, String reason) {
        if (links.remove(link.id) != null) {
            packets.close(link.id, reason);
            gone(link, reason);
        }
    }

    void dropAllBut(Predicate<LearnerLink> stays, String reason) {
        copy().stream().filter(stays.negate()).forEach(link -> drop(link, reason));
    }

    /** Every half tick: ends the links of learners that are silent, and pings the others. */
    void timePassed(Now now) {
        if (!now.isAtOrAfter(nextPingNanos)) {
            return;
        }
        pingAfter(limits.tickMillis() / 2);
        for (LearnerLink link : copy()) {
            String why = link.whySilent(now, limits);
            if (why != null) {
                drop(link, why);
            }
        }
        namesakes.settle(this::received);
        server.ping();
    }

    void pingAfter(int millis) {
        nextPingNanos = clock.now().plusMillis(millis);
    }

    long nextPingNanos() {
        return nextPingNanos;
    }

    /** Whether a learner that said who it is may go on; if not, it is gone, or its {@code greeting} is heard again later. */
    boolean mayEnter(LearnerLink link, QuorumPacket greeting) {
        hasMet34 |= link.isOf34;
        return !namesakes.mustWait(link, greeting, clock.now()) && isNewest(link);
    }

    /** Whether a learner of ZooKeeper 3.4 has come: it may come again, and is to find nothing that it does not know. */
    boolean hasMet34() {
        return hasMet34;
    }

    /**
     * An id is not authenticated and not unique: the newer connection counts (ZAB-4), also when the first packet of one
     * that the learner has given up comes late.
     *
     * @return false if there is a newer one, so that {@code link} is dropped
     */
    boolean isNewest(LearnerLink link) {
        for (LearnerLink other : copy()) {
            if (other != link && other.sid.equals(link.sid)) {
                boolean isOlder = other.id.value() < link.id.value();
                drop(isOlder ? other : link, link.who() + " opened a newer connection");
            }
        }
        return has(link);
    }

    private void gone(LearnerLink link, String reason) {
        findActive();
        out.trace(new TraceEvent.LinkClosed(link.id, link.who(), reason));
        String warning = namesakes.ended(link, clock.now());
        if (warning != null) {
            out.trace(new TraceEvent.Warning(TraceEvent.Topic.ZAB, warning));
        }
        server.gone(link);
    }

    /** The learner gets live traffic from now on. */
    ActiveLearner activate(LearnerLink link) {
        ActiveLearner learner = link.becomeActive(limits, clock.now());
        findActive();
        return learner;
    }

    private void findActive() {
        active = links.values().stream()
                .filter(LearnerLink::isActive)
                .map(link -> (ActiveLearner) link.state())
                .toList();
    }

    // --- from learners -------------------------------------------------------------------------------------------

    /** A learner sent something, or took what it was sent: it is not silent. Answers its link; null if that is gone. */
    @Nullable
    LearnerLink heard(LinkId id) {
        LearnerLink link = links.get(id);
        if (link != null) {
            link.lastHeardNanos = clock.now().nanos();
        }
        return link;
    }

    void received(LinkId id, QuorumPacket packet) {
        LearnerLink link = heard(id);
        if (link != null) {
            try {
                dispatch(link, packet);
            } catch (MalformedException e) {
                drop(link, link.who() + " sent an invalid packet: " + e.getMessage());
            }
        }
    }

    private void dispatch(LearnerLink link, QuorumPacket packet) {
        LearnerState state = link.state();
        if (state == LearnerState.Greeting.CONNECTED) {
            server.greeted(link, packet);
        } else if (packet.type() == PacketType.TREELIMIT && link.has(Capabilities.LIMITS_TREE)) {
            server.treeLimitReported(TreeLimit.decode(packet.data()));
        } else if (state == LearnerState.Greeting.AWAITING_ACKEPOCH) {
            require(PacketType.ACKEPOCH, packet);
            int epoch = AckEpoch.decode(packet.data()).epoch();
            if (!link.has(Capabilities.LIMITS_TREE)) {
                server.treeLimitReported(new TreeLimit(link.sid, MemoryBudget.NO_LIMIT));
            }
            server.promised(link, link.becomeAwaitingHistory(new Zxid(packet.zxid()), clock.now()), epoch);
        } else if (state instanceof LearnerState.Synchronizing sync && sync.newLeader != null) {
            newLeaderAck(link, sync, packet);
        } else if (state instanceof ActiveLearner learner) {
            server.received(learner, packet);
        } else {
            throw new MalformedException(PacketType.name(packet.type()) + " was not expected");
        }
    }

    private void newLeaderAck(LearnerLink link, LearnerState.Synchronizing sync, QuorumPacket packet) {
        if (sync.isAcked) {
            return; // nothing but answers to pings can come
        }
        require(PacketType.ACK, packet);
        boolean isOfNewLeader = new Zxid(packet.zxid()).equals(sync.newLeader);
        if (isOfNewLeader) { // ZAB-R5: an older Apache follower acknowledges proposals first
            sync.isAcked = true;
            server.acknowledgedNewLeader(link);
        }
    }

    private static void require(int type, QuorumPacket packet) {
        if (packet.type() != type) {
            throw new MalformedException(PacketType.name(packet.type()) + " instead of " + PacketType.name(type));
        }
    }

    // --- to learners ---------------------------------------------------------------------------------------------

    /** ZAB-R6: what is proposed goes to followers that are up to date. */
    void propose(QuorumPacket proposal) {
        for (ActiveLearner learner : active) {
            if (!learner.link.isObserver) {
                learner.link.send(proposal);
                if (!learner.owesAck) {
                    learner.owes(clock.now());
                }
            }
        }
    }

    /** Says what is committed to those that are up to date, each behind the syncs before it. */
    void committed(QuorumPacket packet, Predicate<LearnerLink> to) {
        for (ActiveLearner learner : active) {
            if (to.test(learner.link)) {
                learner.order.committed(packet);
            }
        }
    }

    /** Sends a PING that belongs to no round ({@link PingRounds}). */
    void ping(Zxid lastLogged) {
        for (LearnerLink link : links.values()) {
            if (link.isPinged()) {
                link.send(PacketType.PING, lastLogged.value(), null);
            }
        }
    }
}

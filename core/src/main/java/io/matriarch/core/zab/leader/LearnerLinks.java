package io.matriarch.core.zab.leader;

import io.matriarch.core.database.Overload;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.LogLimiter;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.ObserverLink;
import io.matriarch.core.zab.role.PacketSender;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.AckEpoch;
import io.matriarch.wire.quorum.EnsembleSecret;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.quorum.TreeLimit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The learner connections of a leader or an observer master, in the order in which they were accepted. */
final class LearnerLinks {
    private static final int MAX_LINKS = 1_000;

    private final Membership membership;
    private final Limits limits;
    private final StepClock clock;
    private final PacketSender packets;
    private final History history;
    private final EffectSink out;
    private final DuplicateLearners namesakes;
    private Handler server;
    private final Map<LinkId, LearnerLink> links = new TreeMap<>((a, b) -> Long.compare(a.value(), b.value()));
    private List<ActiveLearner> active = List.of();
    private long nextPingNanos;
    private boolean hasMet34;

    /** Handles learners' packets. Implemented by the leader before establishment, by its broadcast, and by an observer master. */
    interface Handler {
        /** Handles the first packet of a connection, which should be FOLLOWERINFO or OBSERVERINFO. */
        void greeted(LearnerLink link, QuorumPacket packet);

        /** Handles ACKEPOCH. {@code epoch} is the learner's currentEpoch, or {@link AckEpoch#DO_NOT_COUNT}. */
        void promised(LearnerLink link, LearnerState.AwaitingHistory learner, int epoch);

        /** Called after a learner has reported its tree limit. */
        default void treeLimitReported() {}

        /** Handles the ACK of NEWLEADER. */
        void acknowledgedNewLeader(LearnerLink link);

        void received(ActiveLearner learner, QuorumPacket packet);

        /** Sends a PING to every learner that has been sent NEWLEADER. */
        void ping();

        /** Whether learners leave because they were sent to the next leader. */
        default boolean hasDismissedLearners() {
            return false;
        }

        /** Releases the resources of a closed connection. */
        void gone(LearnerLink link);
    }

    LearnerLinks(
            Membership membership,
            Limits limits,
            StepClock clock,
            PacketSender packets,
            History history,
            EffectSink out,
            Handler server) {
        this.membership = membership;
        this.limits = limits;
        this.clock = clock;
        this.packets = packets;
        this.history = history;
        this.out = out;
        this.namesakes = new DuplicateLearners(limits, this);
        this.server = server;
        pingAfter(limits.tickMillis() / 2);
    }

    /** Replaces the packet handler. */
    void serveBy(Handler next) {
        server = next;
    }

    // --- queries -------------------------------------------------------------------------------------------------

    /** The connection with this ID; null if it is closed. */
    @Nullable
    LearnerLink get(LinkId id) {
        return links.get(id);
    }

    boolean has(LearnerLink link) {
        return links.containsKey(link.id);
    }

    /** A live view of all connections. */
    Collection<LearnerLink> all() {
        return links.values();
    }

    /** Whether any connection passes {@code test}. It avoids a stream because it runs in every step. */
    boolean hasAny(Predicate<LearnerLink> test) {
        for (LearnerLink link : links.values()) {
            if (test.test(link)) {
                return true;
            }
        }
        return false;
    }

    /** A copy of all connections, for callers that may close some while iterating. */
    List<LearnerLink> copy() {
        return List.copyOf(links.values());
    }

    /** The up-to-date learners. */
    List<ActiveLearner> active() {
        return active;
    }

    /** The up-to-date observers. */
    List<ObserverLink> observers() {
        return active.stream()
                .filter(learner -> learner.link.isObserver)
                .map(learner -> new ObserverLink(learner.link.sid, learner.link.id))
                .toList();
    }

    /** The follower {@code sid} if it is up to date; otherwise null. */
    @Nullable
    ActiveLearner follower(ServerId sid) {
        for (ActiveLearner learner : active) {
            if (learner.link.isOf(sid)) {
                return learner;
            }
        }
        return null;
    }

    /** Whether this server and the up-to-date followers that pass {@code test} are a quorum. */
    boolean isQuorumWith(Predicate<ActiveLearner> test) {
        return membership.active().isQuorum(sid -> {
            ActiveLearner follower = follower(sid);
            return sid.equals(membership.self()) || (follower != null && test.test(follower));
        });
    }

    /** Whether this server and all connected followers, up to date or not, are a quorum. */
    boolean isQuorumConnected() {
        return membership
                .active()
                .isQuorum(sid ->
                        sid.equals(membership.self()) || links.values().stream().anyMatch(link -> link.isOf(sid)));
    }

    // --- opening and closing connections -------------------------------------------------------------------------

    void up(LinkId id, String address) {
        if (links.size() >= MAX_LINKS) {
            packets.close(id, "more than " + MAX_LINKS + " learners");
            return;
        }
        links.put(id, new LearnerLink(id, address, membership, packets, history, out, clock.now()));
    }

    /** Handles a connection that failed or was closed by the learner. */
    void down(LinkId id, String reason) {
        LearnerLink link = links.remove(id);
        if (link != null) {
            gone(link, reason);
            logDeparture(link, reason);
            namesakes.settle(this::received);
        }
    }

    /** Closes a connection. */
    void drop(LearnerLink link, String reason) {
        if (has(link)) {
            close(link, reason);
            logDeparture(link, reason);
        }
    }

    /** Closes all connections, because this server's role ends. */
    void closeAll(String reason) {
        copy().forEach(link -> close(link, reason));
    }

    private void close(LearnerLink link, String reason) {
        if (links.remove(link.id) != null) {
            packets.close(link.id, reason);
            gone(link, reason);
        }
    }

    private void logDeparture(LearnerLink link, String reason) {
        if (link.state() != LearnerState.Greeting.CONNECTED && !server.hasDismissedLearners()) {
            out.trace(new TraceEvent.LearnerLeft(
                    link.sid, link.describe(), link.isActive(), reason + votersInSync(link)));
        }
    }

    /** The effect of a follower's arrival or departure on the quorum, as the end of a log line. */
    private String votersInSync(LearnerLink link) {
        if (link.isObserver || !link.isActive()) {
            return "";
        }
        List<ServerId> voters = membership.committed().participants();
        long inSync = voters.stream()
                .filter(sid -> sid.equals(membership.self()) || follower(sid) != null)
                .count();
        return "; voters in sync: " + inSync + " of " + voters.size();
    }

    /** Closes the connection of a learner that cannot keep up, and reports that. */
    void dropAsSlow(LearnerLink link, String reason) {
        String action = link.isActive() ? "Disconnecting " : "Restarting the synchronization of ";
        history.memory()
                .overload()
                .add(
                        Overload.LEARNER_DROPPED,
                        link.sid.value(),
                        clock.now().wallMillis(),
                        out,
                        () -> action + link.describe() + ", the slowest peer: " + reason
                                + ". It rejoins when it can keep up. Check its CPU, disk and network.");
        drop(link, reason);
    }

    void dropAllBut(Predicate<LearnerLink> stays, String reason) {
        copy().stream().filter(stays.negate()).forEach(link -> drop(link, reason));
    }

    /** Every half tick, disconnects the learners that have timed out and pings the others. */
    void timePassed(Now now) {
        if (!now.isAtOrAfter(nextPingNanos)) {
            return;
        }
        pingAfter(limits.tickMillis() / 2);
        for (LearnerLink link : copy()) {
            String why = link.whySilent(now, limits);
            if (why != null && link.state() instanceof ActiveLearner learner && learner.isBehind) {
                dropAsSlow(link, why);
            } else if (why != null) {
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

    /** Whether a learner that has identified itself may proceed. If not, it was disconnected or its {@code greeting} is deferred. */
    boolean mayEnter(LearnerLink link, QuorumPacket greeting) {
        hasMet34 |= link.isOf34;
        return !namesakes.mustWait(link, greeting, clock.now()) && isNewest(link);
    }

    /** Whether a ZooKeeper 3.4 learner has ever connected. It may return, so only transactions that it supports may be proposed. */
    boolean hasMet34() {
        return hasMet34;
    }

    /**
     * Keeps only the newest connection with this learner's server id, which is neither authenticated nor unique (ZAB-4). Connections are
     * ordered by when they were accepted, because the first packet of an abandoned connection may arrive late.
     *
     * @return false if {@code link} was closed because a newer connection exists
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
        link.feed.close();
        findActive();
        out.trace(new TraceEvent.LinkClosed(link.id, link.who(), reason));
        String warning = namesakes.ended(link, clock.now());
        if (warning != null) {
            history.memory()
                    .overload()
                    .limiter()
                    .log(
                            clock.now().wallMillis(),
                            LogLimiter.Limit.RETRIES,
                            DuplicateLearners.class,
                            link.sid,
                            () -> new TraceEvent.Warning(TraceEvent.Topic.ZAB, warning),
                            out::trace);
        }
        server.gone(link);
    }

    /** Marks the learner as up to date, so that it receives the broadcast. */
    ActiveLearner activate(LearnerLink link) {
        ActiveLearner learner = link.becomeActive(limits, clock.now());
        findActive();
        out.trace(new TraceEvent.LearnerJoined(
                link.sid, link.describe(), (link.isObserver ? "an observer" : "a follower") + votersInSync(link)));
        return learner;
    }

    private void findActive() {
        active = links.values().stream()
                .filter(LearnerLink::isActive)
                .map(link -> (ActiveLearner) link.state())
                .toList();
    }

    // --- from learners -------------------------------------------------------------------------------------------

    /** Records activity from a learner, which sent or consumed data. Returns its connection; null if that is closed. */
    @Nullable
    LearnerLink heard(LinkId id) {
        LearnerLink link = links.get(id);
        if (link != null) {
            link.lastHeardNanos = clock.now().nanos();
        }
        return link;
    }

    /** Records that a slow packet, in either direction, delays the heartbeats of this connection (ZAB-R33). */
    void packetInTransit(LinkId id) {
        LearnerLink link = links.get(id);
        if (link != null && link.state() instanceof ActiveLearner learner) {
            learner.slowPacketAt = clock.now();
        }
    }

    void received(LinkId id, QuorumPacket packet) {
        LearnerLink sender = links.get(id);
        if (packet.type() == PacketType.KEEPALIVE && sender != null && sender.has(Capabilities.KEEPS_ALIVE)) {
            sender.echo(packet); // this is not progress, so the learner's own timeout keeps running
            if (packet.zxid() == LeaderHeartbeats.RECEIVING) {
                packetInTransit(id);
            }
            return;
        }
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
        } else if (packet.type() == PacketType.SESSIONSECRET && link.has(Capabilities.SHARES_SECRET)) {
            link.reportedSecret = EnsembleSecret.decode(packet.data());
        } else if (packet.type() == PacketType.TREELIMIT && link.has(Capabilities.LIMITS_TREE)) {
            TreeLimit limit = TreeLimit.decode(packet.data());
            if (limit.sid().equals(link.sid)) {
                link.treeLimitBytes = limit.limitBytes();
                link.usableBytes = limit.usableBytes();
                server.treeLimitReported();
            }
        } else if (state == LearnerState.Greeting.AWAITING_ACKEPOCH) {
            require(PacketType.ACKEPOCH, packet);
            int epoch = AckEpoch.decode(packet.data()).epoch();
            server.promised(link, link.becomeAwaitingHistory(new Zxid(packet.zxid()), clock.now()), epoch);
        } else if (state instanceof LearnerState.Synchronizing sync
                && sync.stage() instanceof SyncStage.AfterNewLeader) {
            newLeaderAck(link, sync, packet);
        } else if (state instanceof ActiveLearner learner) {
            server.received(learner, packet);
        } else {
            throw new MalformedException(PacketType.name(packet.type()) + " was not expected");
        }
    }

    private void newLeaderAck(LearnerLink link, LearnerState.Synchronizing sync, QuorumPacket packet) {
        if (!(sync.stage() instanceof SyncStage.AwaitingAck awaiting)) {
            return; // only ping responses can arrive now
        }
        require(PacketType.ACK, packet);
        boolean isOfNewLeader = new Zxid(packet.zxid()).equals(awaiting.newLeader());
        if (isOfNewLeader) { // ZAB-R5: an older ZooKeeper follower acknowledges proposals first
            sync.enter(new SyncStage.Acknowledged(awaiting.pass()));
            server.acknowledgedNewLeader(link);
        }
    }

    /** Handles the ACK of NEWLEADER again, now that the learner has been sent the commits that it missed meanwhile (ZAB-R38). */
    void caughtUp(LearnerLink link) {
        server.acknowledgedNewLeader(link);
    }

    private static void require(int type, QuorumPacket packet) {
        if (packet.type() != type) {
            throw new MalformedException(PacketType.name(packet.type()) + " instead of " + PacketType.name(type));
        }
    }

    // --- to learners ---------------------------------------------------------------------------------------------

    /** ZAB-R6: sends a proposal to the up-to-date followers only. */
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

    /** Sends a commit to the up-to-date learners that pass {@code to}, in order with their SYNC responses. */
    void committed(QuorumPacket packet, Predicate<LearnerLink> to) {
        for (ActiveLearner learner : active) {
            if (to.test(learner.link)) {
                learner.order.committed(packet);
            }
        }
    }

    /** Sends a PING that is not part of a numbered round ({@link PingRounds}). */
    void ping(Zxid lastLogged) {
        for (LearnerLink link : links.values()) {
            if (link.isPinged()) {
                link.send(PacketType.PING, lastLogged.value(), null);
            }
        }
    }
}

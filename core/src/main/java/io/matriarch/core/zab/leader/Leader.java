package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.session.SessionTracker;
import io.matriarch.core.zab.role.ConfigurationActivation;
import io.matriarch.core.zab.role.NextLeader;
import io.matriarch.core.zab.role.ObserverLink;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.TransferRequester;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.core.zab.role.ZabRole;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.quorum.AckEpoch;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of Zab, starting at its election.
 *
 * <ol>
 * <li>Discovery (ZAB-7.2): a quorum accepts an epoch that no server has led, and reports that it has no newer history.
 * <li>Synchronization (ZAB-8.2): a quorum adopts the leader's history. The leader is then established.
 * <li>Broadcast: {@link LeaderBroadcast} proposes transactions.
 * </ol>
 */
public final class Leader implements ZabRole, LearnerLinks.Handler {
    private static final String RESTORED = "the database was restored";

    private enum Phase {
        PROMISES,
        HISTORIES,
        SYNCHRONIZATION,
        BROADCAST
    }

    private final ZabContext zab;
    private final RoleExit exit = new RoleExit();
    private final LearnerLinks links;
    private final VoterSupport support;
    private final LearnerAdmission admission;
    private final EmptyLearners emptyLearners;
    private final LeaderDiscovery discovery;
    private final LeaderSynchronization synchronization;
    private final long electedNanos;

    private Phase phase = Phase.PROMISES;
    /** Whether this leader only keeps its followers while it loads a restored database. */
    private boolean isReloading;

    private long joinedNanos;
    private long phaseSinceNanos;
    private long phaseDeadlineNanos;
    private @Nullable LeaderBroadcast broadcast;

    /** Creates a leader. {@code isExpected} means that every voter took part in the election, so all are expected to connect. */
    public Leader(ZabContext zab, boolean isExpected) {
        this.zab = zab;
        this.links = new LearnerLinks(
                zab.membership(), zab.limits(), zab.clock(), zab.packets(), zab.history(), zab.out(), this);
        long expectedUntilNanos =
                isExpected ? zab.now().plusMillis(zab.limits().initMillis() / 2) : VoterSupport.NOBODY_EXPECTED;
        this.support = new VoterSupport(
                zab.membership(), zab.epochs().current(), zab.history().lastLogged(), expectedUntilNanos);
        this.admission = new LearnerAdmission(zab, links);
        this.emptyLearners = new EmptyLearners(zab, admission);
        this.discovery = new LeaderDiscovery(
                zab.membership(), zab.epochs(), admission, zab.gate(), zab.capabilities(), links, support, exit);
        this.synchronization = new LeaderSynchronization(zab, links);
        this.electedNanos = zab.now().nanos();
        enter(Phase.PROMISES);
    }

    /** Whether the leader is established: a quorum has acknowledged NEWLEADER, and it may propose. */
    @Override
    public boolean isServing() {
        return phase == Phase.BROADCAST && !isReloading;
    }

    /** Whether a quorum has sent FOLLOWERINFO, regardless of what happened afterward. */
    public boolean isJoined() {
        return phase != Phase.PROMISES;
    }

    /** Whether a quorum has accepted this leader's epoch and history. */
    public boolean isPastDiscovery() {
        return phase == Phase.SYNCHRONIZATION || phase == Phase.BROADCAST;
    }

    /** The connected voters that have no data, and do not count in discovery until the other voters have connected (ZAB-21). */
    public List<ServerId> uncountedVoters() {
        return phase == Phase.HISTORIES ? emptyLearners.uncounted() : List.of();
    }

    /** Whether a voter reported a newer history than this leader's, and the leader is not established. */
    public boolean isOutdone() {
        return support.isOutdone() && !isServing();
    }

    public long epoch() {
        return discovery.epoch();
    }

    @Override
    public String phaseName() {
        return switch (phase) {
            case PROMISES, HISTORIES -> "discovery";
            case SYNCHRONIZATION -> "synchronization";
            case BROADCAST -> "broadcast";
        };
    }

    public int learners() {
        return links.all().size();
    }

    public int syncedFollowers() {
        return (int) links.all().stream()
                .filter(link -> link.isActive() && support.isVoter(link))
                .count();
    }

    @Override
    public List<ObserverLink> observerLinks() {
        return links.observers();
    }

    /** The learners that serve clients, but lack a commit that is at least half a tick old. */
    public List<Long> laggingLearners() {
        return links.active().stream()
                .filter(learner -> learner.isBehind)
                .map(learner -> learner.link.sid.value())
                .toList();
    }

    /** The expiration tracker for global sessions; null until the leader is established. */
    public @Nullable SessionTracker sessions() {
        return broadcast == null ? null : broadcast.sessions();
    }

    /** The longest timeout of a session that may hold a lease; 0 if there is none, or the leader is not established. */
    public int longestLeaseMillis() {
        return broadcast == null ? 0 : broadcast.longestLeaseMillis();
    }

    /** The number of unanswered syncs, from this server's clients and from learners. */
    public int pendingSyncs() {
        return broadcast == null ? 0 : broadcast.pendingSyncs();
    }

    /** The reason why the leader must step down; null if there is none. */
    public @Nullable String exitReason() {
        return exit.reason();
    }

    /**
     * Stops proposing and holds new requests. Returns false, and does nothing, if the leader is not established or a leadership transfer,
     * epoch rollover or reconfiguration is in progress.
     */
    public boolean hold() {
        return broadcast != null && !exit.isDue() && broadcast.hold();
    }

    /** Steps down at the end of this step. */
    public void resign(String reason) {
        exit.because(reason);
    }

    /** Stops serving, and steps down once the restored database is loaded. The followers would otherwise elect a leader without it. */
    public void resignAfterReload() {
        isReloading = true;
        Objects.requireNonNull(broadcast).retire();
        links.dropAllBut(link -> link.isActive() && link.feed.queued() == 0, RESTORED);
        zab.clientService().suspend(zab.now(), RESTORED);
    }

    @Override
    public void reloaded() {
        exit.because(RESTORED);
    }

    /** The server that takes over; null if an election is needed. */
    public @Nullable ServerId successor() {
        return exit.successor();
    }

    // --- phase transitions ---------------------------------------------------------------------------------------

    /** Starts discovery. The leader counts toward the quorum like any other voter. */
    public void start() {
        zab.out().trace(new TraceEvent.PhaseEntered(phaseName(), epoch()));
        support.add(zab.self());
        advanceIfQuorum();
    }

    private void advanceIfQuorum() {
        if (phase == Phase.BROADCAST || !support.isQuorum()) {
            return;
        }
        support.begin();
        if (phase == Phase.PROMISES) {
            enter(Phase.HISTORIES);
            joinedNanos = zab.now().nanos();

            discovery.settle();
            joinWhenStored();
        } else if (phase == Phase.HISTORIES) {
            synchronize();
            zab.promise().whenOver(this::joinWhenStored);
        } else {
            establish();
        }
    }

    /** Counts this server toward the current phase's quorum once its own writes for that phase are durable. */
    private void joinWhenStored() {
        zab.gate().whenStored(() -> {
            support.add(zab.self());
            advanceIfQuorum();
        });
    }

    private void synchronize() {
        ConfigurationActivation.labelFirst(zab, epoch());
        admission.epochBegins();
        zab.epochs().enter(epoch(), zab.history());
        synchronization.enter(epoch());
        enter(Phase.SYNCHRONIZATION);
        zab.out().trace(new TraceEvent.PhaseEntered(phaseName(), epoch()));
        for (LearnerLink link : links.copy()) {
            if (link.state() instanceof LearnerState.AwaitingHistory learner) {
                admission.admit(link);
                synchronization.begin(link, learner);
            }
        }
    }

    private void establish() {
        enter(Phase.BROADCAST);
        Configuration before = zab.membership().committed();
        zab.history().commitAll(zab.now());
        zab.history().enterEpoch(epoch());
        ConfigurationActivation.complete(zab, before, exit);
        synchronization.established();
        zab.out()
                .trace(new TraceEvent.LeaderEstablished(
                        epoch(), zab.history().lastLogged(), zab.now().millisSince(electedNanos)));
        LeaderBroadcast next = new LeaderBroadcast(
                zab, links, discovery, synchronization, exit, zab.now().millisSince(joinedNanos));
        broadcast = next;
        links.serveBy(next);
        for (LearnerLink link : links.copy()) {
            if (link.state() instanceof LearnerState.Synchronizing sync
                    && sync.stage() instanceof SyncStage.Acknowledged) {
                next.acknowledgedNewLeader(link);
            }
        }
        admission.established();
        next.start();
    }

    private void enter(Phase next) {
        phase = next;
        phaseSinceNanos = zab.now().nanos();
        awaitQuorum();
        links.pingAfter(next == Phase.BROADCAST ? 0 : zab.limits().tickMillis() / 2);
    }

    /** Starts the phase's timeout. It excludes the wait for an earlier leader's lease, which another election would not shorten. */
    private void awaitQuorum() {
        long leaseMillis = phase == Phase.SYNCHRONIZATION ? zab.promise().remainingMillis() : 0;
        phaseDeadlineNanos = zab.now().plusMillis(leaseMillis + zab.limits().initMillis());
    }

    // --- learners, before the leader is established --------------------------------------------------------------

    @Override
    public void greeted(LearnerLink link, QuorumPacket packet) {
        discovery.greeted(link, packet);
        advanceIfQuorum();
    }

    @Override
    public void promised(LearnerLink link, LearnerState.AwaitingHistory learner, int reportedEpoch) {
        if (phase == Phase.SYNCHRONIZATION) {
            admission.admit(link);
            synchronization.begin(link, learner);
        } else if (emptyLearners.holds(link, learner.logEnd(), reportedEpoch)) {
            advanceInDiscovery();
        } else if (!support.addIfNotAhead(link, learner.logEnd(), reportedEpoch)) {
            emptyLearners.held().forEach(support::votedElsewhere);
            votedElsewhere(link.sid);
            links.drop(link, link.who() + " has a newer history, " + learner.logEnd() + " of epoch " + reportedEpoch);
        } else {
            advanceInDiscovery();
            if (phase == Phase.HISTORIES && reportedEpoch == AckEpoch.DO_NOT_COUNT) {
                resignIfHopeless();
            }
        }
    }

    /**
     * Records that a server that is being promoted still polls as an observer, so it has acknowledged no write. Compat: with an observer
     * master, a ZooKeeper observer does not connect during discovery.
     */
    public void stillObserves(ServerId observer) {
        emptyLearners.stopAwaiting(observer);
        if (phase == Phase.HISTORIES) {
            advanceInDiscovery();
        }
    }

    private void advanceInDiscovery() {
        if (!support.isOutdone()) {
            emptyLearners.held().stream().filter(emptyLearners::counts).forEach(support::add);
        }
        advanceIfQuorum();
    }

    @Override
    public void acknowledgedNewLeader(LearnerLink link) {
        support.addIfVoter(link);
        advanceIfQuorum();
    }

    @Override
    public void received(ActiveLearner learner, QuorumPacket packet) {
        throw new IllegalStateException(learner.link.who() + " is up to date before the leader is established");
    }

    @Override
    public void ping() {
        if (phase == Phase.SYNCHRONIZATION) {
            links.copy().forEach(synchronization::reconsider);
        }
        links.ping(zab.history().lastLogged());
    }

    @Override
    public void gone(LearnerLink link) {
        synchronization.release(link);
    }

    // --- events --------------------------------------------------------------------------------------------------

    public void linkUp(LinkId link, String address) {
        if (isReloading) {
            zab.packets().close(link, RESTORED);
        } else {
            links.up(link, address);
        }
    }

    @Override
    public void linkDown(LinkId id, String reason) {
        links.down(id, reason);
    }

    @Override
    public void received(LinkId id, QuorumPacket packet) {
        links.received(id, packet);
    }

    @Override
    public void packetArriving(LinkId id) {
        links.packetInTransit(id);
    }

    @Override
    public void linkWritable(LinkId id) {
        LearnerLink link = links.heard(id);
        if (link != null) {
            if (phase == Phase.SYNCHRONIZATION && support.isVoter(link)) {
                awaitQuorum(); // a large snapshot is making progress, and another leader would have to start over
            }
            if (broadcast == null) {
                link.feed.linkWritable();
            } else {
                broadcast.linkWritable(link);
            }
        }
    }

    /** Handles log entries that were read for a learner's synchronization. */
    @Override
    public void logRead(Event.LogRead read) {
        synchronization.logRead(read);
    }

    /** Records that a looking voter votes for this server. */
    public void votedForUs(ServerId voter) {
        support.votedForUs(voter);
    }

    /** Records that a voter supports another server or is down. Steps down if no quorum is possible anymore (ELECTION-F7). */
    public void votedElsewhere(ServerId voter) {
        support.votedElsewhere(voter);
        resignIfHopeless();
    }

    /** Records that a voter is running and can help to elect another leader. */
    public void canElectAnother(ServerId voter) {
        if (broadcast != null) {
            broadcast.votedForAnother(voter);
        }
    }

    /** Records that a voter may be down. This leader does not wait for it unless it connects or votes for this server. */
    public void unheard(ServerId voter) {
        support.unheard(voter);
    }

    /** Stops waiting for the voters that are not connected. */
    public void expectOnlyConnected() {
        zab.verifier().voters().stream()
                .filter(voter -> !voter.equals(zab.self()) && !isConnected(voter))
                .forEach(this::unheard);
    }

    /** An established leader trusts its lease over votes, which can be outdated. */
    private void resignIfHopeless() {
        boolean canStillFail = broadcast == null || broadcast.isLeaseExpired();
        if (canStillFail && support.isHopeless()) {
            exit.because(support.whyHopeless());
        }
    }

    /** Records that a voter reports another leader. The report is ignored as stale if that voter is connected to this leader. */
    public void settledElsewhere(ServerId voter) {
        if (!isConnected(voter)) {
            votedElsewhere(voter);
        }
    }

    private boolean isConnected(ServerId voter) {
        return links.hasAny(link -> voter.equals(link.sid));
    }

    /** Reevaluates the quorums because the quorum rule may have changed. */
    public void reconsider() {
        if (broadcast == null) {
            advanceIfQuorum();
        } else {
            broadcast.reconsider();
        }
    }

    /**
     * Whether no other voter is connected or expected (ELECTION-3.9). A synchronizing voter counts once NEWLEADER is sent. From then on,
     * commits require its acknowledgment, so that it lacks nothing when it becomes up to date.
     */
    public boolean isAlone() {
        return !support.isExpecting()
                && !links.hasAny(link -> support.isVoter(link) && (!isServing() || link.isPinged()));
    }

    /** Ends the role and closes all learner connections. */
    public void leave(String reason) {
        links.closeAll(reason);
        zab.history().memory().applyOwn();
    }

    // --- leadership transfer -------------------------------------------------------------------------------------

    /**
     * Transfers leadership without an election ({@link HandOver}).
     *
     * @param server the target; null for the most suitable server
     * @param isLeaving whether this server is stopping, and so will not follow the new leader
     * @param requester receives the result, possibly before this method returns
     */
    @Override
    public void transfer(@Nullable ServerId server, boolean isLeaving, TransferRequester requester) {
        if (broadcast == null || isReloading || exit.isDue() || discovery.isPostponed()) {
            requester.answered(
                    false, "server " + zab.self() + " is not the leader, or is rolling over to the next epoch");
        } else {
            broadcast.succession().transfer(new HandOver.TransferRequest(server, isLeaving, requester));
        }
    }

    /** The next leader, if this server is to follow it; null if none is announced. */
    @Override
    public @Nullable NextLeader announced() {
        return broadcast == null ? null : broadcast.succession().announced();
    }

    /** Records that this server is ready to switch to {@code next}. */
    @Override
    public void prepared(NextLeader next) {
        if (broadcast != null) {
            broadcast.succession().prepared(zab.self(), next.sid());
        }
    }

    // --- time ----------------------------------------------------------------------------------------------------

    /** Advances waiting closeSessions, a leadership transfer or an epoch rollover. Called at the end of each step. */
    public void advance() {
        if (broadcast != null && !exit.isDue() && !isReloading) {
            admission.advance();
            broadcast.advance();
        }
    }

    @Override
    public void timePassed(Now now) {
        if (phase != Phase.BROADCAST && now.isAtOrAfter(phaseDeadlineNanos)) {
            exit.because("no quorum in " + phaseName() + " after " + now.millisSince(phaseSinceNanos) + " ms");
            return;
        }
        support.timePassed(now);
        links.timePassed(now);
        if (broadcast != null && !exit.isDue()) {
            broadcast.timePassed(now);
        }
    }

    @Override
    public long deadlineNanos() {
        if (broadcast != null) {
            return Math.min(links.nextPingNanos(), broadcast.deadlineNanos());
        }
        long pingNanos = phase == Phase.SYNCHRONIZATION ? links.nextPingNanos() : Long.MAX_VALUE;
        return Math.min(Math.min(phaseDeadlineNanos, support.deadlineNanos()), pingNanos);
    }

    @Override
    public void setSnapshotBehind(boolean isBehind) {
        if (broadcast != null && !exit.isDue()) {
            broadcast.setSnapshotBehind(isBehind);
        }
    }
}

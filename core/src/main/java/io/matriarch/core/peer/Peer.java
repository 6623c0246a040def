package io.matriarch.core.peer;

import io.matriarch.core.database.Database;
import io.matriarch.core.database.ReplicationMemory;
import io.matriarch.core.election.Election;
import io.matriarch.core.election.ElectionInvariants;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.port.RequestSize;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.quorum.Oracle;
import io.matriarch.core.request.BlockedSession;
import io.matriarch.core.request.ClientServiceMetrics;
import io.matriarch.core.request.service.ClientService;
import io.matriarch.core.session.SessionTracker;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.leader.Leader;
import io.matriarch.core.zab.learner.Learner;
import io.matriarch.core.zab.log.Configurations;
import io.matriarch.core.zab.log.DurabilityGate;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.LinkOwner;
import io.matriarch.core.zab.role.Snapshots;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.core.zab.role.ZabRole;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.election.CopyMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * The deterministic state machine of one server, whether standalone or in an ensemble. A host provides all I/O.
 *
 * <p>{@link #step} is the only entry point. It processes one event at a time, from one thread, and returns the effects that the host must
 * start in order. The same recovered state, seed, times and events produce byte-identical effects. The core has no sockets, files, clocks,
 * threads or unseeded randomness.
 *
 * <p>The current role handles each event. All role transitions go through {@link RoleChanges}. Timers and the work at the end of a step
 * belong to a {@link Component}.
 */
public final class Peer {
    private final boolean isStandalone;
    private final List<Effect> effects = new ArrayList<>();
    private final List<Effect> effectsView = Collections.unmodifiableList(effects);
    private final EffectSink out = effects::add;
    private final Dispatch dispatch = new Dispatch();

    private final Epochs epochs;
    private final History history;
    private final ClientService clientService;
    private final ZabContext zab;
    private final Election election;
    private final Snapshots snapshots;
    private final OnlineRestore restoration;
    final RoleChanges roles;
    private final HandOverPreparation preparation;
    private final OraclePoller oracle;
    private final IntegrityChecks integrity;
    private final CopySender copies;
    private final Shutdown shutdown;
    private final List<Component> components;

    private boolean isStarted;

    /**
     * Creates a peer, which starts looking for a leader in its first step.
     *
     * @param recovered the state that storage recovered from disk
     * @param seed the seed of all randomness in this server, such as jitter and snapshot intervals
     * @param now the start time
     */
    public Peer(PeerConfig config, Recovered recovered, long seed, Now now) {
        this.isStandalone = config.reconfig.isStandalone();
        Random root = new Random(seed);
        Oracle oracleAnswer = new Oracle();
        Membership membership = config.membership(oracleAnswer);
        DurabilityGate gate = new DurabilityGate(out);
        epochs = new Epochs(gate, recovered.acceptedEpoch(), recovered.currentEpoch());
        FoundingWait.extend(recovered, config.clients().maxSessionTimeoutMillis());
        Database database = new Database(recovered.tree(), config.memory);
        database.replication().fixAt(config.replicationBytes);
        clientService = new ClientService(config.clients(), database, out);
        Configurations configurations = new Configurations(membership, config.reconfig, gate);
        clientService.keeper().join(membership, recovered.keeperMembers(), gate::storeKeeperMembers);
        clientService.secrets().open(recovered.sessionSecret(), gate::storeSessionSecret);
        history = new History(gate, database, configurations, recovered, config.replication);
        zab = ZabContext.of(
                config.self,
                config.standing,
                config.resignationDelay(),
                config.hasConditionalCommits,
                configurations,
                config.limits(),
                config.observers,
                out,
                gate,
                epochs,
                history,
                clientService,
                new Random(root.nextLong()),
                now);
        election = config.election(membership, this::emitWithClaim, new Random(root.nextLong()));
        snapshots = new Snapshots(zab, config.snapCount, config.snapSizeBytes, new Random(root.nextLong()));
        restoration = new OnlineRestore(zab, snapshots);
        LearnerMasters masters = new LearnerMasters(zab.membership(), zab.observers(), new Random(root.nextLong()));
        preparation = new HandOverPreparation(zab, masters);
        oracle = new OraclePoller(zab, config.hasOracle, oracleAnswer);
        copies = new CopySender(zab);
        shutdown = new Shutdown(zab, copies, this::role);
        integrity = new IntegrityChecks(zab, election, snapshots, shutdown);
        roles = new RoleChanges(zab, election, masters, integrity, preparation, oracle, shutdown);
        components = components();
        zab.history().showConfig(zab.now());
    }

    /** All timers and all work at the end of a step, in the order in which they act. */
    private List<Component> components() {
        return List.of(
                // These can end the current role, or change what it requests.
                Component.timer(zab.promise()::advance, zab.promise()::deadlineNanos),
                integrity.dispute(),
                new RoleTimers(zab),
                integrity.repair(),
                shutdown,
                preparation,
                restoration,
                Component.atEndOfStep(role -> role.zabRole().setSnapshotBehind(snapshots.limitMemory())),
                roles,
                // These see the role with which the step ends.
                copies,
                oracle,
                integrity,
                Component.atEndOfStep(this::snapshotIfServing),
                Component.timer(() -> clientService.tick(zab.now()), clientService::deadlineNanos),
                new Housekeeping(zab));
    }

    private void snapshotIfServing(Role role) {
        if (role.zabRole().isServing()) {
            if (!restoration.isInstalling()) {
                snapshots.beginIfDue();
            }
            restoration.served();
        }
    }

    private Role role() {
        return roles.role();
    }

    /**
     * Processes one event.
     *
     * @return the effects, in the order in which the host must start them; valid until the next step
     * @throws IllegalStateException if an invariant is violated; the host must then stop the server
     */
    public List<Effect> step(Now instant, Event event) {
        effects.clear();
        if (shutdown.isHalted()) {
            return effectsView;
        }
        zab.clock().set(instant);
        if (!isStarted) {
            isStarted = true;
            if (event instanceof Event.QuorumPortChecked checked) {
                election.quorumPortChecked(zab.now(), checked.problem()); // must be known before the first vote
            }
            zab.promise().giveTo(zab.verifier().voters()); // an earlier process may have followed any of them
            zab.promise().release(zab.self());
            integrity.start();
            roles.start();
        }
        event.deliverTo(dispatch);
        if (!isLocalAnswer(event)) {
            finishStep();
        }
        return effectsView;
    }

    /** Whether the step has only answered a read. That changes neither the history nor the role, and most steps are of this kind. */
    private boolean isLocalAnswer(Event event) {
        return event instanceof Event.ClientFrame
                && effects.size() == 1
                && effects.get(0) instanceof Effect.SendReply sent
                && sent.reply().err() == ErrorCode.OK;
    }

    private void finishStep() {
        for (int i = 0; i < components.size() && !shutdown.isHalted(); i++) {
            components.get(i).endStep(role());
        }
        checkInvariants();
    }

    /** The time, on the {@link Now#nanos} clock, at which the host must next deliver TimePassed. */
    public long deadlineNanos() {
        long deadlineNanos = Long.MAX_VALUE;
        for (int i = 0; i < components.size(); i++) {
            deadlineNanos = Math.min(deadlineNanos, components.get(i).deadlineNanos(role()));
        }
        return deadlineNanos;
    }

    /** The live tree. It may only be read, and only between steps. */
    public DataTree tree() {
        return history.tree();
    }

    /** The limits of the host's storage and peer backlogs. */
    public ReplicationMemory buffers() {
        return history.buffers();
    }

    /** The {@link RequestSize#heapBytes} of the complete requests that the host may deliver without {@link Event.RequestArriving}. */
    public long requestCreditBytes() {
        return clientService.requestCreditBytes();
    }

    /** The heap use of the requests that are admitted and not answered. */
    public long requestBytes() {
        return clientService.requestBytes();
    }

    /** Whether the leader does not synchronize this server until the tree fits into its heap. */
    public boolean isTooSmall() {
        return roles.role().zabRole() instanceof Learner learner && learner.isTooSmall();
    }

    /** Whether the host should stop reading from the leader until a later step. */
    public boolean isSaturated() {
        return roles.role().zabRole().isSaturated();
    }

    /** Whether {@link #tree} is only an outline of the history on disk (ZAB-R34). */
    public boolean isTreeReleased() {
        return history.isReleased();
    }

    public PeerStatus status() {
        Role role = roles.role();
        ZabRole zabRole = role.zabRole();
        Leader leader = zabRole instanceof Leader it ? it : null;
        DataTree tree = history.tree();
        ClientServiceMetrics clients = clientService.metrics();
        return new PeerStatus(
                zab.self(),
                role.state(),
                zabRole.phaseName(),
                isStandalone,
                zabRole.isServing(),
                clientService.isReadOnly(),
                role.leader(),
                zabRole instanceof Learner learner ? learner.learnerMaster() : null,
                election.round(),
                epochs.accepted(),
                epochs.current(),
                history.lastLogged(),
                history.lastCommitted(),
                tree.lastApplied(),
                tree.nodeCount(),
                clients.watchCount(),
                tree.ephemeralCount(),
                tree.sessionCount(),
                clients.localSessionCount(),
                tree.approximateDataBytes(),
                leader == null ? 0 : leader.learners(),
                leader == null ? 0 : leader.syncedFollowers(),
                zabRole.observerLinks().size(),
                history.pendingCount(),
                leader == null ? 0 : leader.pendingSyncs(),
                zab.membership().committed(),
                zab.membership().lastSeen(),
                history.digestMismatches(),
                clients.stats(),
                integrity.status(leader),
                clientService.keeper().status());
    }

    /** Returns a detailed view for operator commands. */
    public PeerInspection inspection() {
        return new PeerInspection(
                clientService.metrics(),
                clientService.secrets().passwords(),
                history.tree(),
                history.memory(),
                roles.role().zabRole() instanceof Leader leader ? leader.sessions() : null,
                () -> roles.role().zabRole() instanceof Leader leader ? leader.longestLeaseMillis() : 0,
                roles.role().zabRole().observerLinks(),
                roles.role().zabRole() instanceof Leader leader ? leader.laggingLearners() : List.of());
    }

    /** The tree, for a host that must save it after the last step; null if it is only an outline, is outdated or was rejected. */
    public @Nullable DataTree completeTree() {
        return history.lacksTree() || !history.isTrusted() ? null : history.tree();
    }

    /** Returns the state of a session, as of the last step, for a test that has blocked it. */
    public BlockedSession blockedSession(long sessionId) {
        SessionTracker tracker = roles.role().zabRole() instanceof Leader leader ? leader.sessions() : null;
        return new BlockedSession(
                clientService.isLocal(sessionId),
                history.tree().hasSession(sessionId),
                !history.tree().ephemeralNodes(sessionId).isEmpty(),
                clientService.contactSinceBlock(sessionId),
                tracker == null ? 0 : tracker.timeoutMillis(sessionId),
                tracker == null ? Long.MAX_VALUE : tracker.millisSinceMulti(zab.now(), sessionId));
    }

    private void emitWithClaim(Effect effect) {
        out.emit(
                effect instanceof Effect.SendNotification send
                        ? new Effect.SendNotification(
                                send.to(), send.notification().with(integrity.claimFor(send.to())))
                        : effect);
    }

    /** Checks the invariants on epochs and the log that are cheap enough for every step (ZAB-18.12, ELECTION-8.9). */
    private void checkInvariants() {
        ElectionInvariants.checkEpochs(epochs.accepted(), epochs.current(), history.lastLogged());
        if (history.lastCommitted().isAfter(history.lastLogged())) {
            throw new IllegalStateException(
                    "committed " + history.lastCommitted() + ", but the log ends at " + history.lastLogged());
        }
    }

    /** Routes each kind of event to its handler. */
    private final class Dispatch implements Event.Handler {
        /** The handler of a quorum connection. */
        private LinkOwner ownerOf(LinkId link) {
            LinkOwner prepared = preparation.ownerOf(link);
            return prepared == null ? role().ownerOf(link) : prepared;
        }

        @Override
        public void on(Event.TimePassed event) {
            for (int i = 0; i < components.size(); i++) {
                components.get(i).timePassed(role());
            }
        }

        @Override
        public void on(Event.NotificationReceived event) {
            if (!event.from().equals(zab.self())) {
                zab.promise().notified(event.from(), event.notification());
                integrity.heard(event.from(), event.notification());
                roles.reconsiderVote();
                long before = zab.membership().committed().version();
                role().notified(zab.now(), event.from(), event.notification());
                long after = zab.membership().committed().version();
                ElectionInvariants.checkConfiguration(
                        before, after, role().state(), zab.configurations().mayChange());
                if (!(role() instanceof Looking) && !integrity.ignores(event.from())) {
                    integrity.dispute().heardInRole(event.from(), event.notification());
                }
            }
        }

        @Override
        public void on(Event.ElectionLinkUp event) {
            integrity.repair().reconnected(event.peer());
            role().electionLinkUp(event.peer());
        }

        @Override
        public void on(Event.ElectionLinkDown event) {
            // A lost connection does not show that the peer is down. Only a refused reconnect does.
            integrity.forget(event.peer());
            copies.end(event.peer());
            if (role() instanceof Looking looking) {
                looking.copy().electionLinkDown(event.peer());
            }
            roles.reconsiderVote();
        }

        @Override
        public void on(Event.PeerRefused event) {
            zab.promise().release(event.peer());
            role().refused(zab.now(), event.peer());
        }

        @Override
        public void on(Event.DatagramReceived event) {
            role().datagramReceived(zab.now(), event);
        }

        @Override
        public void on(Event.LeaderLinkUp event) {
            if (ownerOf(event.link()) instanceof LeaderConnector connector) {
                connector.linkUp(event.link());
            } else {
                out.emit(new Effect.CloseLink(event.link(), "the connection is no longer needed"));
            }
        }

        @Override
        public void on(Event.LearnerLinkUp event) {
            if (!preparation.learnerLinkUp(event.link(), event.address())) {
                role().learnerLinkUp(event.link(), event.address());
            }
        }

        @Override
        public void on(Event.ObserverLinkUp event) {
            if (role() instanceof Following following) {
                following.observerLinkUp(event.link(), event.address());
            } else {
                out.emit(new Effect.CloseLink(event.link(), "this server is not accepting observers"));
            }
        }

        @Override
        public void on(Event.PacketReceived event) {
            ownerOf(event.link()).received(event.link(), event.packet());
        }

        @Override
        public void on(Event.PacketArriving event) {
            ownerOf(event.link()).packetArriving(event.link());
        }

        @Override
        public void on(Event.QuorumPortChecked event) {
            election.quorumPortChecked(zab.now(), event.problem());
            role().quorumPortChecked(event.problem() == null);
        }

        @Override
        public void on(Event.HostResponded event) {
            ownerOf(event.link()).machineAnswered(event.link(), event.isRefused());
        }

        @Override
        public void on(Event.SnapshotPieceReceived event) {
            ownerOf(event.link()).snapshotPieceReceived(event.link(), event.piece());
        }

        @Override
        public void on(Event.LinkWritable event) {
            if (!clientService.linkWritable(zab.now(), event.link())) {
                ownerOf(event.link()).linkWritable(event.link());
            }
        }

        @Override
        public void on(Event.LinkDown event) {
            if (!clientService.linkDown(zab.now(), event.link(), event.reason())) {
                ownerOf(event.link()).linkDown(event.link(), event.reason());
            }
        }

        @Override
        public void on(Event.OfClient event) {
            clientService.take(zab.now(), event);
        }

        @Override
        public void on(Event.Stored event) {
            zab.gate().stored(event.ticket());
        }

        @Override
        public void on(Event.DiskProgressed event) {
            zab.gate().progressed();
        }

        @Override
        public void on(Event.SnapshotPieceWritten event) {
            snapshots.pieceWritten(event.snapshotId());
            restoration.pieceWritten(event.snapshotId());
            role().zabRole().snapshotPieceWritten(event.snapshotId());
            if (role() instanceof Looking looking) {
                looking.copy().pieceWritten(event.snapshotId());
            }
        }

        @Override
        public void on(Event.SnapshotFinished event) {
            out.trace(new TraceEvent.SnapshotTaken(event.zxid(), true));
        }

        @Override
        public void on(Event.LogRead event) {
            role().zabRole().logRead(event);
        }

        @Override
        public void on(Event.Reloaded event) {
            boolean wasDamaged = history.damage() != null;
            history.reloaded(zab.now(), event.recovered());
            if (wasDamaged) {
                integrity.start();
            }
            zab.history().showConfig(zab.now());
            role().zabRole().reloaded();
            role().reloaded();
        }

        @Override
        public void on(Event.OfRepair event) {
            if (event instanceof Event.RepairReceived received && received.message() instanceof CopyMessage message) {
                if (message instanceof CopyMessage.Request request) {
                    copies.requested(received.from(), request);
                } else if (role() instanceof Looking looking) {
                    looking.copy().received(received.from(), message);
                }
            } else {
                integrity.repair().take(event, role());
            }
        }

        @Override
        public void on(Event.StorageFailed event) {
            shutdown.halt(new Effect.Halt(event.what(), false));
        }

        @Override
        public void on(Event.OracleAnswered event) {
            oracle.answered(zab.now(), event.isYes());
            role().oracleAnswered(zab.now());
        }

        @Override
        public void on(Event.TransferRequested event) {
            role().zabRole()
                    .transfer(
                            event.server(),
                            false,
                            (isDone, text) -> out.emit(new Effect.TransferAnswered(event.ticket(), isDone, text)));
        }

        @Override
        public void on(Event.SnapshotRequested event) {
            snapshots.request();
        }

        @Override
        public void on(Event.RestoreRequested event) {
            restoration.begin(role().zabRole(), event);
        }

        @Override
        public void on(Event.StopRequested event) {
            shutdown.requested();
        }
    }
}

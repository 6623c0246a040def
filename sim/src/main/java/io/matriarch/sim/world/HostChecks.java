package io.matriarch.sim.world;

import io.matriarch.core.peer.Peer;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.tree.DataTree;
import io.matriarch.sim.check.EarlyVoteChecks;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.check.ServerChecks;
import io.matriarch.sim.check.ServerLog;
import io.matriarch.storage.StorageException;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.PacketType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes the events of one host to the invariant checks with the host's local time, and distinguishes injected failures from real ones. */
final class HostChecks {
    private final SimHost host;
    private final ServerChecks checks;
    private final EarlyVoteChecks earlyVotes;
    private final Set<LinkId> linksInSnapshot = new HashSet<>();
    private boolean wasServing;
    private PeerState roleBefore = PeerState.LOOKING;
    private boolean isNotified;
    /** A configuration that this step stored after a notification, and that no establishment of this leader has explained yet. */
    private @Nullable Configuration unexplained;

    private @Nullable Consumer<String> refusals;

    HostChecks(SimHost host, ServerChecks checks) {
        this.host = host;
        this.checks = checks;
        this.earlyVotes = new EarlyVoteChecks(host.sid());
    }

    ServerChecks server() {
        return checks;
    }

    /** The checks know only the history that began in this run. */
    private boolean isChecked() {
        return !host.isForeign() && !host.hasInherited();
    }

    private long localNanos() {
        return host.clock().toLocal(host.world().heap().nowNanos());
    }

    void restarted() {
        wasServing = false;
        roleBefore = PeerState.LOOKING;
        unexplained = null;
        checks.restarted(!host.isMatriarch());
        earlyVotes.restarted();
        linksInSnapshot.clear();
    }

    void diskLost() {
        checks.diskLost();
    }

    boolean isDiskNew() {
        return checks.isDiskNew();
    }

    void recovered(ServerLog.Found found, Recovered recovered) {
        if (!isChecked()) {
            return;
        }
        checks.recovered(found, recovered);
    }

    void knows(Configuration committed, Configuration lastSeen) {
        checks.knows(committed, lastSeen);
    }

    void begun(Effect.StorageEffect effect) {
        if (!isChecked()) {
            return;
        }
        checks.begun(effect);
    }

    void done(Effect.StorageEffect effect) {
        if (!isChecked()) {
            return;
        }
        checks.done(effect);
    }

    void forced() {
        if (!isChecked()) {
            return;
        }
        checks.forced();
    }

    void aboutTo(Event event) {
        if (!isChecked()) {
            return;
        }
        isNotified = event instanceof Event.NotificationReceived;
        checks.beforeStep(event, localNanos());
        if (host.world().plan().course() == WorldPlan.Course.FAILOVERS) {
            earlyVotes.aboutTo(event);
        }
    }

    /** Checks that a server with another ensemble's history neither changes nor serves it. The other checks know only one history. */
    private void keepsForeignHistory(Effect effect) {
        // A server that is cut off cannot know that its data is foreign, and may open read-only sessions.
        boolean isServing = effect instanceof Effect.SendConnectResponse sent
                && !sent.response().readOnly();
        if (effect instanceof Effect.StorageEffect || isServing) {
            throw new InvariantViolation(
                    Invariant.FOREIGN_HISTORY_KEPT,
                    "server " + host.sid() + " has the data of another ensemble, and emits " + effect);
        }
    }

    /** A simulated connection keeps packets and pieces apart. On a real one, the learner would read a packet as part of a znode. */
    private void keepsSnapshotsWhole(Effect effect) {
        if (effect instanceof Effect.SendSnapshotPiece send && send.piece() instanceof SnapshotPiece.End) {
            linksInSnapshot.remove(send.link());
        } else if (effect instanceof Effect.SendPacket send) {
            if (linksInSnapshot.contains(send.link())) {
                throw new InvariantViolation(
                        Invariant.SNAPSHOT_UNINTERRUPTED,
                        "server " + host.sid() + " sends "
                                + PacketType.name(send.packet().type()) + " inside a snapshot");
            }
            if (send.packet().type() == PacketType.SNAP) {
                linksInSnapshot.add(send.link());
            }
        }
    }

    void emitted(Effect effect) {
        keepsSnapshotsWhole(effect);
        if (host.isForeign()) {
            keepsForeignHistory(effect);
            // A blank server has no ensemble ID to protect, and may repeat this vote.
            if (effect instanceof Effect.SendNotification sent) {
                host.serverChecks().candidacy(sent.notification());
            }
        }
        if (!isChecked()) {
            return;
        }
        if (host.world().datagrams().checks().judge(effect)) {
            return;
        }
        if (wasServing
                && host.world().plan().course() == WorldPlan.Course.QUIET
                && effect instanceof Effect.Trace trace) {
            staysInItsRole(trace.event());
        }
        if (effect instanceof Effect.StoreConfiguration store) {
            mayBeAdopted(store.committed());
        } else if (effect instanceof Effect.Trace trace && trace.event() instanceof TraceEvent.LeaderEstablished) {
            unexplained = null; // a notification can end the wait for a lease (ZAB-R41)
        }
        checks.emitted(effect, localNanos());
        earlyVotes.emitted(effect, wasServing);
    }

    private void mayBeAdopted(Configuration stored) {
        if (!host.world().plan().isReconfigurable()) {
            throw adopted(stored);
        }
        if (isNotified && roleBefore != PeerState.LOOKING) {
            unexplained = stored;
        }
    }

    private InvariantViolation adopted(Configuration stored) {
        return new InvariantViolation(
                Invariant.ADOPTED_WHILE_LOOKING,
                "server " + host.sid() + ", " + roleBefore + ", adopts " + stored.text()
                        + (isNotified ? " from a notification" : ""));
    }

    /** Checks the effects of a step that ends without a tree (ZAB-R34). */
    void withoutTree(PeerStatus status, List<Effect> effects) {
        checks.treeReleased();
        boolean usesTree = effects.stream()
                .anyMatch(effect -> effect instanceof Effect.FinishSnapshot
                        || effect instanceof Effect.SendSnapshotPiece
                        || (effect instanceof Effect.SendNotification send
                                && send.notification().state() == PeerState.LOOKING));
        if (usesTree || status.isServing() || status.isReadOnly()) {
            throw new InvariantViolation(
                    Invariant.DATABASE_KEPT,
                    "server " + host.sid() + " votes, serves or takes a snapshot with a released tree");
        }
    }

    void linkEnded(LinkId link) {
        checks.linkEnded(link);
    }

    /** Checks that no server changes its role in a run with only short pauses and delays. */
    private void staysInItsRole(TraceEvent event) {
        if (event instanceof TraceEvent.RoleChanged changed) {
            throw new InvariantViolation(
                    Invariant.LEADER_KEPT,
                    "server " + host.sid() + " goes from " + changed.from() + " to " + changed.to() + ": "
                            + changed.reason());
        }
    }

    void stepped(Peer peer, PeerStatus status) {
        if (!isChecked()) {
            return;
        }
        if (unexplained != null) {
            throw adopted(unexplained);
        }
        if (host.world().plan().isReconfigurable()) {
            showsWhatIsAgreed(status);
        }
        wasServing = status.isServing();
        roleBefore = status.role();
        // After a restore, the leader closes all client connections and steps down, so it never replies from the
        // restored database.
        if (!status.isServing() && !peer.tree().lastApplied().isOfRestored()) {
            checks.idle(peer.tree());
        }
        checks.stepped(status.role(), status.isServing(), peer.tree(), localNanos());
        checks.readOnly(status, peer.tree());
        earlyVotes.stepped();
    }

    /** Checks that a serving server's configuration has a version, and that a learner's role matches the configuration. */
    private void showsWhatIsAgreed(PeerStatus status) {
        Configuration agreed = status.configuration();
        if (status.isServing() && agreed.version() == 0) {
            throw new InvariantViolation(
                    Invariant.CONFIGURATION_LABELLED,
                    "server " + host.sid() + ", " + status.role() + ", serves with a configuration without a version");
        }
        PeerState other = agreed.isObserver(status.self()) ? PeerState.FOLLOWING : PeerState.OBSERVING;
        if (status.role() == other) {
            throw new InvariantViolation(
                    Invariant.CONFIGURATION_LABELLED,
                    "server " + host.sid() + " is " + other + ", but " + agreed.text());
        }
    }

    void compareInFull(DataTree tree) {
        checks.compareInFull(tree);
    }

    // --- failures ----------------------------------------------------------------------------------------------------

    void diskFailed(RuntimeException failure) {
        if (!host.disk().hasFailed()) {
            throw new InvariantViolation(
                    Invariant.NO_HALT,
                    "server " + host.sid() + " has a disk failure that was not injected: " + failure,
                    failure);
        }
    }

    void startFailed(StorageException failure) {
        if (!host.disk().hasFailed()) {
            throw new InvariantViolation(
                    Invariant.RECOVERY, "server " + host.sid() + " does not start: " + failure.getMessage(), failure);
        }
    }

    /** Allows the server to stop because its damage cannot be repaired; {@code reasons} receives its message. */
    void allowRefusal(Consumer<String> reasons) {
        refusals = reasons;
    }

    void halted(Effect.Halt halt) {
        if (halt.isOfDamage() && refusals != null) {
            refusals.accept(halt.reason());
            return;
        }
        if (!host.disk().hasFailed() && !halt.isClean()) {
            throw new InvariantViolation(Invariant.NO_HALT, "server " + host.sid() + " stops: " + halt.reason());
        }
    }
}

package io.matriarch.core.zab.leader;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.service.ClientService;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.NextLeader;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.core.zab.role.TransferRequester;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.LeadTransfer;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Transfers leadership from an established leader to another server, without an election and without disconnecting clients
 * (docs/guide/elections.md).
 *
 * <pre>{@code
 * leader                                        Matriarch followers and observers
 * TRANSFER prepare N                     -->    N opens its quorum port; other voters connect to it but send nothing
 *                                        <--    TRANSFER prepared
 * holds new requests until all is committed
 * TRANSFER go N                          -->    N leads, the others join it (core.peer.DesignatedLeader);
 *                                               voters reserve the next epoch for N on disk (Epochs.reserveFor)
 * stops responding and proposing
 * once they have left, reserves the epoch and joins N
 * }</pre>
 *
 * <p>The connections are opened in the first step, while clients are still served, because TLS handshakes can be slow.
 *
 * <p>N runs discovery and synchronization like any other leader. If it fails, an election follows. Learners forward to N again the requests
 * that this leader did not propose. That is safe because "go" follows the last commit and guarantees that this leader will never propose
 * them.
 *
 * <p>ZooKeeper servers do not support TRANSFER. They are disconnected at the end, start an election, and find the established leader. The
 * Matriarch servers must therefore be a quorum on their own.
 */
public final class HandOver {
    /** The timeout for preparation. Slower servers connect after they receive "go". */
    private static final int PREPARE_MILLIS = 500;
    /** The timeout for committing the outstanding proposals. After it, the transfer is aborted and this leader resumes. */
    static final int DRAIN_MILLIS = 1_000;
    /** The timeout for the learners to disconnect. A learner that missed "go" starts a normal election. */
    private static final int LEAVE_MILLIS = 500;

    private final Limits limits;
    private final StepClock clock;
    private final ServerId self;
    private final History history;
    private final ClientService clientService;
    private final EffectSink out;
    private final Epochs epochs;
    private final Successors successors;
    private final Proposer proposer;
    private final RoleExit exit;
    private final TransferRequest transfer;
    private final @Nullable NextLeader announced;
    private final Set<ServerId> prepared = new TreeSet<>();

    private Phase phase = Phase.PREPARING;
    private long deadlineNanos;
    private @Nullable ServerId successor;

    private enum Phase {
        /** The voters connect to the next leader. */
        PREPARING,
        /** New requests are held until all proposals are committed. */
        DRAINING,
        /** "go" has been sent, and the learners are disconnecting. */
        LEAVING,
        OVER
    }

    /**
     * A request to transfer leadership.
     *
     * @param server the target; null for the most suitable server
     * @param isLeaving whether this server is stopping, and so will not follow the new leader
     */
    record TransferRequest(@Nullable ServerId server, boolean isLeaving, TransferRequester requester) {}

    HandOver(ZabContext zab, Successors successors, Proposer proposer, RoleExit exit, TransferRequest request) {
        this.limits = zab.limits();
        this.clock = zab.clock();
        this.self = zab.self();
        this.history = zab.history();
        this.clientService = zab.clientService();
        this.out = zab.out();
        this.epochs = zab.epochs();
        this.successors = successors;
        this.proposer = proposer;
        this.exit = exit;
        this.transfer = request;
        ServerId next = successors
                .ableToLead(request.server())
                .filter(successors::prepares)
                .max(Successors.BEST)
                .map(learner -> learner.link.sid)
                .orElse(null);
        this.announced = next == null ? null : NextLeader.from(zab, next);
        if (next != null) {
            successors.sendToAll(next, LeadTransfer.prepare(next), successors::prepares);
        }
        this.deadlineNanos = afterAtMost(PREPARE_MILLIS);
    }

    /** Caps a timeout at half of syncLimit, so that it expires before a stalled follower is disconnected. */
    private int atMost(int millis) {
        return Math.min(millis, limits.syncMillis() / 2);
    }

    private long afterAtMost(int millis) {
        return clock.now().plusMillis(atMost(millis));
    }

    /** The next leader that this server should connect to; null if none is announced or this server is stopping. */
    @Nullable
    NextLeader announced() {
        return transfer.isLeaving() ? null : announced;
    }

    /** Records that {@code server}, which may be this one, is ready to switch to {@code next}. */
    void prepared(ServerId server, ServerId next) {
        if (announced != null && announced.sid().equals(next)) {
            prepared.add(server);
        }
    }

    private boolean areAllPrepared() {
        return announced == null
                || ((transfer.isLeaving() || prepared.contains(self))
                        && successors
                                .followingVoters()
                                .filter(successors::prepares)
                                .allMatch(learner -> prepared.contains(learner.link.sid)));
    }

    /** Advances the transfer as far as possible. Called at the end of each step. */
    void advance() {
        if (phase == Phase.OVER) {
            return;
        }
        boolean isLate = clock.now().isAtOrAfter(deadlineNanos);
        if (successor != null) {
            // Let the learners close first. A TCP reset from this side could discard the packet before they read it.
            if (isLate
                    || successors
                            .followingVoters()
                            .allMatch(learner ->
                                    learner.isBehind && history.lastLogged().isAfter(learner.ackedThrough))) {
                leave(successor);
            }
            return;
        }
        String refusal = successors.refusal(transfer.server(), transfer.isLeaving());
        if (refusal != null) {
            giveUp(refusal);
            return;
        }
        if (phase == Phase.PREPARING && (isLate || areAllPrepared())) {
            phase = Phase.DRAINING;
            deadlineNanos = afterAtMost(DRAIN_MILLIS);
            proposer.hold();
        }
        if (phase == Phase.DRAINING && isAllCommitted()) {
            sendGo();
        }
        if (phase == Phase.DRAINING && clock.now().isAtOrAfter(deadlineNanos)) {
            giveUp("the outstanding proposals were not committed and logged by the target server within "
                    + atMost(DRAIN_MILLIS) + " ms");
        }
    }

    private boolean isAllCommitted() {
        return history.pending().isEmpty();
    }

    /** Sends "go" for an eligible server that has logged everything, preferably the announced one. Does nothing if there is none. */
    private void sendGo() {
        Zxid last = history.lastLogged();
        ServerId next = successors
                .ableToLead(transfer.server())
                .filter(learner -> !last.isAfter(learner.ackedThrough))
                .max(Comparator.<ActiveLearner, Boolean>comparing(
                                learner -> announced != null && learner.link.isOf(announced.sid()))
                        .thenComparing(Successors.BEST))
                .map(learner -> learner.link.sid)
                .orElse(null);
        if (next == null) {
            return;
        }
        phase = Phase.LEAVING;
        successor = next;
        deadlineNanos = afterAtMost(LEAVE_MILLIS);
        transfer.requester().answered(true, "server " + next + " takes over from server " + self);
        out.trace(new TraceEvent.LeadHandedOver(next, last));
        successors.sendToAll(next, LeadTransfer.go(next), Successors::follows);
        clientService.handOver(clock.now(), "server " + next + " is the new leader");
    }

    private void leave(ServerId next) {
        phase = Phase.OVER;
        if (!transfer.isLeaving()) {
            epochs.reserveFor(next);
        }
        exit.handOver(next, "hands over to server " + next);
    }

    private void giveUp(String why) {
        if (phase == Phase.DRAINING) {
            proposer.resume(proposer.lastProposed());
        }
        phase = Phase.OVER;
        transfer.requester().answered(false, why);
    }

    /** Whether the transfer was aborted, so that this server remains the leader. */
    boolean isGivenUp() {
        return phase == Phase.OVER && successor == null;
    }

    /** Whether "go" has been sent. This server then no longer acts as the leader. */
    boolean isGoSent() {
        return successor != null;
    }

    long deadlineNanos() {
        return phase == Phase.OVER ? Long.MAX_VALUE : deadlineNanos;
    }
}

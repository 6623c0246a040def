package io.matriarch.core.zab.leader;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.ClientService;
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
 * An established leader makes another server lead, without an election and without a client that loses its connection
 * (docs/elections.md).
 *
 * <pre>{@code
 * leader                                        followers and observers of ours
 * TRANSFER prepare N                     -->    N opens its port, the other voters connect to it and say nothing yet
 *                                        <--    TRANSFER prepared
 * holds new requests until all is committed
 * TRANSFER go N                          -->    N leads, the others turn to it (core.peer.DesignatedLeader)
 *                                               keep the next epoch for N, on disk (Epochs.keepFor)
 * answers nobody and proposes nothing any more
 * turns to N when they have left, and keeps it too
 * }</pre>
 *
 * <p>Connections are made in the first step, while clients are still served, because encryption may take long.
 *
 * <p>N finds an epoch and brings a quorum to its history like any other leader; if it does not, a leader is elected. Requests
 * that learners passed on and this leader did not propose are passed on again, to N: "go" comes behind the last commit, and
 * says that this leader will never propose them.
 *
 * <p>Apache's servers do not know TRANSFER. They lose their link at the end, look, and find a leader that a quorum follows; so
 * our servers must be a quorum by themselves.
 */
public final class HandOver {
    /** How long others may take to prepare; those that take longer connect when they are told to follow. */
    private static final int PREPARE_MILLIS = 500;
    /** How long the last proposals may take; then requests go on here. */
    private static final int DRAIN_MILLIS = 1_000;
    /** How long the learners may take to leave. One that was not told looks for a leader as ever. */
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
    private final Wish wish;
    private final @Nullable NextLeader announced;
    private final Set<ServerId> prepared = new TreeSet<>();

    private Phase phase = Phase.PREPARING;
    private long deadlineNanos;
    private @Nullable ServerId successor;

    private enum Phase {
        /** Others connect to the next leader. */
        PREPARING,
        /** Requests wait until everything proposed is committed. */
        DRAINING,
        /** The next leader is told; learners leave. */
        LEAVING,
        OVER
    }

    /**
     * What is asked for.
     *
     * @param server who is to lead; null for the one that is fit best
     * @param isLeaving whether the leader will not follow: it stops
     */
    record Wish(@Nullable ServerId server, boolean isLeaving, TransferRequester requester) {}

    HandOver(ZabContext zab, Successors successors, Proposer proposer, RoleExit exit, Wish wish) {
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
        this.wish = wish;
        ServerId next = successors
                .ableToLead(wish.server())
                .filter(successors::prepares)
                .max(Successors.BEST)
                .map(learner -> learner.link.sid)
                .orElse(null);
        this.announced = next == null ? null : NextLeader.from(zab, next);
        if (next != null) {
            successors.tell(next, LeadTransfer.prepare(next), successors::prepares);
        }
        this.deadlineNanos = afterAtMost(PREPARE_MILLIS);
    }

    /** Well before a follower that logs nothing loses its link. */
    private int atMost(int millis) {
        return Math.min(millis, limits.syncMillis() / 2);
    }

    private long afterAtMost(int millis) {
        return clock.now().plusMillis(atMost(millis));
    }

    /** Which leader this server is to prepare for, as it will follow it; null if none is announced. */
    @Nullable
    NextLeader announced() {
        return wish.isLeaving() ? null : announced;
    }

    /** {@code server}, perhaps this one, can turn to {@code next} at once. */
    void prepared(ServerId server, ServerId next) {
        if (announced != null && announced.sid().equals(next)) {
            prepared.add(server);
        }
    }

    private boolean areAllPrepared() {
        return announced == null
                || ((wish.isLeaving() || prepared.contains(self))
                        && successors
                                .followingVoters()
                                .filter(successors::prepares)
                                .allMatch(learner -> prepared.contains(learner.link.sid)));
    }

    /** Goes on as far as it can; called at the end of each step. */
    void advance() {
        if (phase == Phase.OVER) {
            return;
        }
        boolean isLate = clock.now().isAtOrAfter(deadlineNanos);
        if (successor != null) {
            // Closing our ends at once could take the packet from the learners: a reset overtakes what was sent.
            if (isLate || successors.followingVoters().findAny().isEmpty()) {
                leave(successor);
            }
            return;
        }
        String refusal = successors.refusal(wish.server(), wish.isLeaving());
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
            tell();
        }
        if (phase == Phase.DRAINING && clock.now().isAtOrAfter(deadlineNanos)) {
            giveUp("the outstanding proposals were not committed and logged by the target server within " + atMost(DRAIN_MILLIS) + " ms");
        }
    }

    private boolean isAllCommitted() {
        return history.pending().isEmpty();
    }

    /** To the server that was announced, if it can still lead; to none while no server that can has logged everything. */
    private void tell() {
        Zxid last = history.lastLogged();
        ServerId next = successors
                .ableToLead(wish.server())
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
        wish.requester().answered(true, "server " + next + " takes over from server " + self);
        out.trace(new TraceEvent.LeadHandedOver(next, last));
        successors.tell(next, LeadTransfer.go(next), Successors::follows);
        clientService.handOver(clock.now(), "server " + next + " is the new leader");
    }

    private void leave(ServerId next) {
        phase = Phase.OVER;
        if (!wish.isLeaving()) {
            epochs.keepFor(next);
        }
        exit.handOver(next, "hands over to server " + next);
    }

    private void giveUp(String why) {
        if (phase == Phase.DRAINING) {
            proposer.resume(proposer.lastProposed());
        }
        phase = Phase.OVER;
        wish.requester().answered(false, why);
    }

    /** Whether it was given up, and this server leads on. */
    boolean isGivenUp() {
        return phase == Phase.OVER && successor == null;
    }

    /** Whether the next leader was told: this server does nothing as a leader any more. */
    boolean isTold() {
        return successor != null;
    }

    long deadlineNanos() {
        return phase == Phase.OVER ? Long.MAX_VALUE : deadlineNanos;
    }
}

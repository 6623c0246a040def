package io.matriarch.core.zab.leader;

import io.matriarch.core.request.TxnPreparation;
import io.matriarch.core.request.WriteRequest;
import io.matriarch.core.request.WritesOf34;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.txn.Txn;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Makes transactions of what an established leader is asked to write, one of each request, in the order in which they came
 * (ZAB-10.1, ZAB-13). While the lead or the epoch is about to change, requests wait here.
 */
final class Proposer {
    /** Requests that may wait while the leader goes into the next epoch; that takes a few milliseconds. */
    private static final int MAX_HELD = 100_000;

    private final TxnPreparation preparation;
    private final History history;
    private final StepClock clock;
    private final LeaderSessions sessions;
    private final Commitment commitment;
    private final LearnerLinks links;
    private final RoleExit exit;

    private final Deque<Held> held = new ArrayDeque<>();
    private boolean isHolding;
    private Zxid lastProposed;

    /** A request that came over {@code origin}, null for our own clients, while nothing was proposed. */
    private record Held(@Nullable LearnerLink origin, Runnable request) {}

    /** @param start the first transaction comes right after it */
    Proposer(
            TxnPreparation preparation,
            History history,
            StepClock clock,
            LeaderSessions sessions,
            Commitment commitment,
            LearnerLinks links,
            RoleExit exit,
            Zxid start) {
        this.preparation = preparation;
        this.history = history;
        this.clock = clock;
        this.sessions = sessions;
        this.commitment = commitment;
        this.links = links;
        this.exit = exit;
        this.lastProposed = start;
    }

    Zxid lastProposed() {
        return lastProposed;
    }

    /** Whether the epoch has few transaction ids left. */
    boolean isNearLastId() {
        return lastProposed.counter() >= history.config().rollOverAt();
    }

    /** Whether the next epoch may wait for something: half of the ids that are kept for its beginning are left. */
    boolean hasIdsToWait() {
        ReplicationConfig config = history.config();
        return lastProposed.counter() < config.rollOverAt() + (config.lastCounter() - config.rollOverAt()) / 2;
    }

    /** Proposes nothing until {@link #resume}; requests wait. */
    void hold() {
        isHolding = true;
    }

    boolean isHolding() {
        return isHolding;
    }

    /** Goes on; the next transaction comes right after {@code start}. */
    void resume(Zxid start) {
        isHolding = false;
        lastProposed = start;
        while (!held.isEmpty()) {
            held.removeFirst().request.run();
        }
    }

    /** Runs {@code request} behind every write that came before, also one that is held. */
    void inTurn(@Nullable LearnerLink origin, Runnable request) {
        if (!isHolding) {
            request.run();
        } else if (held.size() == MAX_HELD) {
            exit.because("more than " + MAX_HELD + " requests wait for the next epoch");
        } else {
            held.addLast(new Held(origin, request));
        }
    }

    /** What came over a link that has ended, and waits, is asked again elsewhere. */
    void forget(LearnerLink link) {
        held.removeIf(request -> request.origin == link);
    }

    /**
     * Proposes what a client asks for.
     *
     * @param origin of the learner that passed it on; null for our own clients
     * @param isLocalHere whether its session was known here and nowhere else when it came; it may be held since
     */
    void propose(WriteRequest request, @Nullable LearnerLink origin, boolean isLocalHere) {
        inTurn(origin, () -> {
            int refusal = sessions.admit(request, origin, isLocalHere);
            if (!links.hasMet34()) {
                proposeOrRefuse(request, refusal, origin);
            } else if (refusal == ErrorCode.OK && WritesOf34.lack(request)) {
                proposeOrRefuse(request, ErrorCode.UNIMPLEMENTED, origin);
            } else {
                proposeOrRefuse(WritesOf34.translated(request), refusal, origin);
            }
        });
    }

    /** What the leader itself decides. */
    void proposeUnchecked(WriteRequest request) {
        inTurn(null, () -> proposeOrRefuse(request, ErrorCode.OK, null));
    }

    /** ZAB-D19: it is left before anything else is proposed. */
    private boolean isEpochUsedUp() {
        return lastProposed.counter() >= history.config().lastCounter();
    }

    /** A request that fails becomes an error transaction, which has an id of its own like any other (ZAB-D1). */
    private void proposeOrRefuse(WriteRequest request, int refusal, @Nullable LearnerLink origin) {
        if (exit.isDue() || commitment.successor() != null) {
            return;
        }
        if (isEpochUsedUp()) {
            exit.because("epoch " + lastProposed.epoch() + " has no zxids left; a new epoch is needed");
            return;
        }
        Zxid zxid = lastProposed.next();
        long wallMillis = clock.now().wallMillis();
        Txn txn = refusal == ErrorCode.OK
                ? preparation.prepare(request, zxid, wallMillis)
                : preparation.refuse(request, zxid, wallMillis, refusal);
        sessions.wrote(request.sessionId(), txn, zxid, origin);
        lastProposed = zxid;
        commitment.propose(Proposal.of(txn));
    }

    /** Everything up to {@code newest} is in the tree. */
    void applied(Zxid newest) {
        preparation.applied(newest);
    }
}

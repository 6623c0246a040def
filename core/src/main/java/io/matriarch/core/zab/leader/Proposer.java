package io.matriarch.core.zab.leader;

import io.matriarch.core.request.WriteRequest;
import io.matriarch.core.request.write.LegacyWriteCompatibility;
import io.matriarch.core.request.write.TxnPreparation;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.Txn;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns each write request into exactly one transaction, in arrival order (ZAB-10.1, ZAB-13). Holds requests during a leadership transfer
 * or an epoch rollover.
 */
final class Proposer {
    /** The maximum number of held requests. A rollover normally takes a few milliseconds. */
    private static final int MAX_HELD = 100_000;

    private TxnPreparation preparation;
    private final History history;
    private final StepClock clock;
    private final LeaderSessions sessions;
    private final CommitTracker commitment;
    private final LearnerLinks links;
    private final RoleExit exit;

    private final Deque<Held> held = new ArrayDeque<>();
    private boolean isHolding;
    private Zxid lastProposed;

    /** A held request. {@code origin} is the learner that forwarded it, or null for this server's own clients. */
    private record Held(@Nullable LearnerLink origin, Runnable request) {}

    /** Creates a proposer whose first transaction directly follows {@code start}. */
    Proposer(
            TxnPreparation preparation,
            History history,
            StepClock clock,
            LeaderSessions sessions,
            CommitTracker commitment,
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

    /** The sessions whose ephemeral znodes are created or changed by proposals that are not applied yet. */
    List<Long> pendingOwners() {
        return preparation.pendingOwners();
    }

    /** Whether the epoch has reached the rollover threshold. */
    boolean isNearLastId() {
        return lastProposed.counter() >= history.config().rollOverAt();
    }

    /** Whether the rollover can still be postponed: more than half of the reserved zxids remain. */
    boolean hasIdsToWait() {
        ReplicationConfig config = history.config();
        return lastProposed.counter() < config.rollOverAt() + (config.lastCounter() - config.rollOverAt()) / 2;
    }

    /** Holds all requests until {@link #resume} is called. */
    void hold() {
        isHolding = true;
    }

    void replacePreparation(TxnPreparation other) {
        preparation = other;
    }

    boolean isHolding() {
        return isHolding;
    }

    /** Proposes the held requests. The next transaction directly follows {@code start}. */
    void resume(Zxid start) {
        isHolding = false;
        lastProposed = start;
        while (!held.isEmpty()) {
            held.removeFirst().request.run();
        }
    }

    /** Runs {@code request} after all earlier requests, including held ones. */
    void inTurn(@Nullable LearnerLink origin, Runnable request) {
        // While resuming, a held request can complete at once and cause a client's next request to be submitted.
        if (!isHolding && held.isEmpty()) {
            request.run();
        } else if (held.size() == MAX_HELD) {
            exit.because("more than " + MAX_HELD + " requests wait for the next epoch");
        } else {
            held.addLast(new Held(origin, request));
        }
    }

    /** Discards the held requests of a closed connection. They will be retried elsewhere. */
    void forget(LearnerLink link) {
        held.removeIf(request -> request.origin == link);
    }

    /**
     * Proposes a client's request.
     *
     * @param origin the learner that forwarded it; null for this server's own clients
     * @param isLocalHere whether the session was local to this server when the request arrived, before any time spent held
     */
    void propose(WriteRequest request, @Nullable LearnerLink origin, boolean isLocalHere) {
        inTurn(origin, () -> {
            // A learner that does not know the lease wait, such as a ZooKeeper server, forwards new sessions during it.
            boolean isEarly = request.opcode() == OpCode.CREATE_SESSION && LeaseWait.isInProgress(history.tree());
            int refusal = isEarly ? ErrorCode.CONNECTION_LOSS : sessions.admit(request, origin, isLocalHere);
            if (!links.hasMet34()) {
                proposeOrRefuse(request, refusal, origin);
            } else if (refusal == ErrorCode.OK && LegacyWriteCompatibility.isUnsupported(request)) {
                proposeOrRefuse(request, ErrorCode.UNIMPLEMENTED, origin);
            } else {
                proposeOrRefuse(LegacyWriteCompatibility.translated(request), refusal, origin);
            }
        });
    }

    /** Proposes a request that the leader itself generated, without checking the session. */
    void proposeUnchecked(WriteRequest request) {
        inTurn(null, () -> proposeOrRefuse(request, ErrorCode.OK, null));
    }

    /** ZAB-D19: the leader steps down instead of overflowing the counter. */
    private boolean isEpochUsedUp() {
        return lastProposed.counter() >= history.config().lastCounter();
    }

    /** A failed request becomes an error transaction, which has its own zxid like any other (ZAB-D1). */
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
        if (origin != null) {
            commitment.forwardedBy(origin);
        }
        commitment.propose(Proposal.of(txn));
    }

    /** Called when everything up to {@code newest} has been applied to the tree. */
    void applied(Zxid newest) {
        preparation.applied(newest);
    }
}

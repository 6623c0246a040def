package io.matriarch.core.request.service;

import io.matriarch.core.database.Database;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.connection.ClientMemory;
import io.matriarch.core.request.connection.Handshakes;
import io.matriarch.core.request.connection.QueuedRequest;
import io.matriarch.core.request.connection.Revocations;
import io.matriarch.core.request.flow.OutputMemory;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.core.tree.TxnResult;
import io.matriarch.wire.txn.Txn;

/**
 * Handles what comes back from the leader. Each applied transaction fires watches and completes the write or handshake that caused it. This
 * also happens while the server is not serving, when a learner applies missed transactions.
 */
final class UpstreamEvents implements Database.Listener {
    private final Database database;
    private final AuditTrail audit;
    private final Revocations revocations;
    private final TransactionOutcomes outcomes;
    private final Handshakes handshakes;
    private final RequestForwarder forwarder;
    private final Responder responder;
    private final FrameIntake intake;
    private final OutputMemory outputMemory;
    private final ClientMemory memory;

    UpstreamEvents(
            Database database,
            AuditTrail audit,
            Revocations revocations,
            TransactionOutcomes outcomes,
            Handshakes handshakes,
            RequestForwarder forwarder,
            Responder responder,
            FrameIntake intake,
            OutputMemory outputMemory,
            ClientMemory memory) {
        this.database = database;
        this.audit = audit;
        this.revocations = revocations;
        this.outcomes = outcomes;
        this.handshakes = handshakes;
        this.forwarder = forwarder;
        this.responder = responder;
        this.intake = intake;
        this.outputMemory = outputMemory;
        this.memory = memory;
    }

    @Override
    public TreeListener changes() {
        return audit.changes();
    }

    @Override
    public void applied(Now now, Txn txn, TxnResult result) {
        outputMemory.refresh();
        audit.applied(txn, result);
        revocations.treeChanged(now);
        intake.takeHeldIfOpen(now, outcomes.of(now, txn, result));
        memory.enforce(now);
    }

    @Override
    public void replaced(Now now) {
        outcomes.treeReplaced();
        revocations.treeChanged(now);
        forwarder.forgetSyncs();
        database.tree().setReleaseListener(outputMemory.shared()::released);
    }

    void synced(Now now) {
        QueuedRequest sync = forwarder.takeOldestSync();
        if (sync != null) {
            responder.synced(now, sync);
        }
        intake.takeHeldIfOpen(now, sync == null ? null : sync.link());
        memory.enforce(now);
    }

    void revalidated(Now now, long sessionId, boolean isValid) {
        intake.takeHeldIfOpen(now, handshakes.revalidated(now, sessionId, isValid));
        memory.enforce(now);
    }
}

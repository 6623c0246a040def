package io.matriarch.core.zab.leader;

import io.matriarch.core.request.Upstream;
import io.matriarch.core.request.WriteRequest;
import io.matriarch.core.request.service.ClientService;
import io.matriarch.core.session.SessionTracker;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.quorum.ForwardedRequest;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.quorum.Revalidation;
import io.matriarch.wire.quorum.RevalidationResponse;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles the client requests that reach an established leader, directly or through learners: writes, syncs and session revalidations
 * (ZAB-10.1, ZAB-12, ZAB-13).
 */
final class LeaderRequests implements Upstream {
    private final ServerId self;
    private final ClientService clientService;
    private final StepClock clock;
    private final SessionTracker sessions;
    private final Proposer proposer;
    private final ObserverConfig observers;
    private final SessionCloses closes;
    private final LeaderConfirmationQueue confirmed;
    private final BooleanSupplier mayRead;

    LeaderRequests(
            ZabContext zab,
            SessionTracker sessions,
            Proposer proposer,
            SessionCloses closes,
            LeaderConfirmationQueue confirmed,
            BooleanSupplier mayRead) {
        this.self = zab.self();
        this.clientService = zab.clientService();
        this.clock = zab.clock();
        this.sessions = sessions;
        this.proposer = proposer;
        this.observers = zab.observers();
        this.closes = closes;
        this.confirmed = confirmed;
        this.mayRead = mayRead;
    }

    @Override
    public void submit(WriteRequest request) {
        write(request, null, clientService.isLocal(request.sessionId()));
    }

    private void write(WriteRequest request, @Nullable LearnerLink origin, boolean isLocalHere) {
        if (request.opcode() == OpCode.CLOSE_SESSION && !needsOrder(origin)) {
            closes.submit(origin, request.sessionId(), () -> proposer.propose(request, origin, isLocalHere));
        } else {
            closes.proposeNow(request.sessionId());
            proposer.propose(request, origin, isLocalHere);
        }
    }

    /** Compat: a ZooKeeper learner, also behind an observer master, expects all its requests in order. */
    private boolean needsOrder(@Nullable LearnerLink origin) {
        return origin != null && (!origin.has(Capabilities.CUMULATIVE) || observers.isServed());
    }

    private void inTurn(@Nullable LearnerLink origin, long sessionId, Runnable request) {
        closes.proposeNow(sessionId);
        proposer.inTurn(origin, request);
    }

    @Override
    public void sync(long sessionId, int cxid, Bytes body) {
        inTurn(null, sessionId, () -> sync(null, proposer.lastProposed(), () -> clientService.synced(clock.now())));
    }

    @Override
    public boolean mustConfirmReads() {
        return !mayRead.getAsBoolean();
    }

    @Override
    public void revalidate(long sessionId, int timeoutMillis) {
        Revalidation asked = new Revalidation(sessionId, timeoutMillis);
        revalidate(null, asked, self, isValid -> clientService.revalidated(clock.now(), sessionId, isValid));
    }

    @Override
    public boolean revalidatesBehindWrites() {
        return true;
    }

    @Override
    public boolean acceptsKeeperWrites() {
        return clientService.keeper().isEnabled();
    }

    /** Always false. This server's own earlier proposals are logged and applied by now, and any other leader's epoch has ended. */
    @Override
    public boolean mayYetPropose(Upstream before) {
        return false;
    }

    void forwarded(ActiveLearner learner, QuorumPacket packet) {
        ForwardedRequest request = ForwardedRequest.decode(packet.data());
        if (request.opcode() == OpCode.SYNC) {
            inTurn(learner.link, request.sessionId(), () -> sync(learner));
            return;
        }
        // Compat: ZooKeeper learners send null with createSession, and with closeSession for a session that has no
        // connection.
        List<Id> identities = packet.auth() == null ? List.of() : packet.auth();
        write(
                new WriteRequest(request.sessionId(), request.cxid(), request.opcode(), request.body(), identities),
                learner.link,
                false);
    }

    void revalidate(LearnerLink link, QuorumPacket packet) {
        Revalidation asked = Revalidation.decode(packet.data());
        revalidate(link, asked, link.sid, isValid -> {
            Bytes answer = new RevalidationResponse(asked.sessionId(), isValid).encode();
            link.send(PacketType.REVALIDATE, packet.zxid(), answer);
        });
    }

    private void sync(ActiveLearner learner) {
        Zxid after = proposer.lastProposed();
        if (learner.link.keepsOrderOfSyncs()) {
            SyncOrder.Sync sync = learner.order.asked(after);
            sync(learner.link, after, () -> sync.answered(after));
        } else {
            sync(learner.link, after, () -> learner.link.send(PacketType.SYNC, after.value(), null));
        }
    }

    private void sync(@Nullable LearnerLink link, Zxid after, Runnable answer) {
        confirmed.ask(link, LeaderConfirmationQueue.Kind.SYNC, after, answer);
    }

    /**
     * Determines whether a session may resume on the server {@code through}.
     *
     * <p>A deposed leader must not resume a session that its successor has closed, so this leader first confirms its leadership. It then
     * makes that server the session's owner, and rejects the session's requests from any other server. The response waits until the
     * session's earlier writes are committed.
     */
    private void revalidate(
            @Nullable LearnerLink link, Revalidation asked, ServerId through, Consumer<Boolean> answer) {
        if (asked.sessionId() != LeaseWait.SESSION_ID) {
            // The client is alive, however long the quorum takes.
            sessions.touch(clock.now(), asked.sessionId());
        }
        Runnable last = () -> answer.accept(resume(asked, through));
        Runnable take = () -> {
            resume(asked, through);
            Zxid lastWrite = sessions.lastWrite(asked.sessionId(), proposer.lastProposed());
            confirmed.askProved(link, LeaderConfirmationQueue.Kind.REVALIDATION, lastWrite, last);
        };
        confirmed.ask(
                link,
                LeaderConfirmationQueue.Kind.REVALIDATION,
                Zxid.ZERO,
                () -> inTurn(link, asked.sessionId(), take));
    }

    private boolean resume(Revalidation asked, ServerId through) {
        // A client could otherwise prolong or end the lease wait.
        return asked.sessionId() != LeaseWait.SESSION_ID
                && sessions.resume(clock.now(), asked.sessionId(), asked.timeoutMillis(), through);
    }
}

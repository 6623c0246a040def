package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.SessionActivity;
import io.matriarch.core.request.WriteRequest;
import io.matriarch.core.request.write.MembershipChange;
import io.matriarch.core.request.write.TxnLimit;
import io.matriarch.core.request.write.TxnPreparation;
import io.matriarch.core.session.SessionTracker;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.core.tree.Quotas;
import io.matriarch.core.tree.Znode;
import io.matriarch.core.zab.log.DeferredCommits;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.quorum.SessionTouch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The broadcast phase of an established leader (ZAB-10.1). Creates the leader's components and routes events to them. {@link
 * LeaderRequests} receives requests, {@link Proposer} turns them into transactions, and {@link CommitTracker} commits the transactions.
 */
public final class LeaderBroadcast implements LearnerLinks.Handler, CommitTracker.Listener {
    private final ZabContext zab;
    private final LearnerLinks links;
    private final LeaderDiscovery discovery;
    private final LeaderSynchronization synchronization;
    private final RoleExit exit;

    private final LeaderLease lease;
    private final LeaderHeartbeats heartbeats;
    private final PingRounds pingRounds;
    private final LeaderConfirmationQueue confirmed;
    private final SessionTracker sessions;
    private final LeaderSessions leaderSessions;
    private final CommitTracker commitment;
    private final ConditionalCommits conditionalCommits;
    private final Proposer proposer;
    private final ReplicationLag lag;
    private final TransferPacer pacer;
    private final MemberTreeLimits treeLimits;
    private final SessionCloses closes;
    private final LeaderRequests requests;
    private final ZnodeReaper removals;
    private final Succession succession;

    private @Nullable EpochRollOver rollOver;
    private long nextQuorumCheckNanos;
    /** When this leader last had its lease, or renewed all sessions for lack of it. */
    private long sessionsServedNanos;

    private boolean isRetired;

    LeaderBroadcast(
            ZabContext zab,
            LearnerLinks links,
            LeaderDiscovery discovery,
            LeaderSynchronization synchronization,
            RoleExit exit,
            long establishedInMillis) {
        this.zab = zab;
        this.links = links;
        this.discovery = discovery;
        this.synchronization = synchronization;
        this.exit = exit;
        this.lease = new LeaderLease(
                zab.membership(), zab.limits(), zab.lateness(), zab.clock(), zab.clientService(), links, exit);
        this.commitment = new CommitTracker(zab.membership(), zab.history(), zab.gate(), zab.out(), links, this);
        DiskStallDetector disk = new DiskStallDetector(zab, commitment, links, exit);
        this.heartbeats = new LeaderHeartbeats(zab.limits(), zab.lateness(), zab.clock(), links, disk, lease);
        heartbeats.establishedIn(establishedInMillis);
        this.pingRounds = new PingRounds(zab.clock(), links, heartbeats);
        this.confirmed = new LeaderConfirmationQueue(zab.history(), pingRounds);
        this.sessions = new SessionTracker(zab.now(), zab.limits().sessionGrainMillis());
        boolean hasLocal = zab.clientService().sessionRules().hasLocal();
        this.leaderSessions = new LeaderSessions(zab.self(), sessions, hasLocal, zab.clock());
        this.conditionalCommits = synchronization.conditionalCommits();
        this.proposer = new Proposer(
                preparation(),
                zab.history(),
                zab.clock(),
                leaderSessions,
                commitment,
                links,
                exit,
                Zxid.of(discovery.epoch(), 0));
        this.lag = new ReplicationLag(zab, links);
        this.pacer = new TransferPacer(zab, links);
        this.treeLimits = new MemberTreeLimits(zab, links);
        this.closes = new SessionCloses(zab, proposer);
        this.requests = new LeaderRequests(zab, sessions, proposer, closes, confirmed, this::mayRead);
        this.removals = new ZnodeReaper(zab.clock(), zab.history(), zab.clientService(), proposer::proposeUnchecked);
        this.succession = new Succession(zab, links, proposer, commitment, exit);
        this.nextQuorumCheckNanos = zab.now().plusMillis(zab.limits().tickMillis());
    }

    private TxnPreparation preparation() {
        TxnPreparation preparation = new TxnPreparation(
                zab.history().tree(),
                zab.history().config().isDigesting(),
                id -> !sessions.isKnown(id),
                new MembershipChange(zab.membership(), zab.configurations().rules(), commitment::isInSync),
                new TxnLimit(maxTxnBytes(), this::refusedTooLong),
                zab.clientService().znodes());
        preparation.reportQuotas(this::beyondQuota);
        preparation.reportQuotaRejections(path -> zab.out().trace(new TraceEvent.QuotaRejected(path)));
        preparation.limitMemory(zab.history().memory(), zab.out());
        return preparation;
    }

    private int maxTxnBytes() {
        return zab.history().config().maxTxnBytes();
    }

    private void refusedTooLong(WriteRequest request, long sizeBytes) {
        zab.out().trace(new TraceEvent.WriteTooLong(request.sessionId(), request.opcode(), sizeBytes, maxTxnBytes()));
    }

    private void beyondQuota(Quotas.Excess excess) {
        String what = excess.isOfBytes() ? "bytes" : "znodes";
        zab.out()
                .trace(new TraceEvent.QuotaExceeded(
                        excess.path(), what, excess.isHard(), excess.usage(), excess.limit()));
    }

    /** Starts serving. Every session's timeout restarts in full (CLIENT-10.1). */
    void start() {
        zab.gate().onLogDurable(this::loggedThrough);
        treeLimits.apply();
        KeeperSurvey.refresh(zab, links);
        Now now = zab.now();
        zab.history().tree().sessions().forEach((id, timeoutMillis) -> {
            sessions.track(now, id, timeoutMillis);
            sessions.sentMulti(now, id); // for all that this leader knows
        });
        // ZAB-R24: close unknown sessions that own znodes with a transaction, so that all servers delete those znodes.
        zab.history().tree().unknownOwners().forEach(this::closeSession);
        if (LeaseWait.isInProgress(zab.history().tree())) {
            zab.out()
                    .trace(new TraceEvent.LeaseWaitStarted(
                            LeaseWait.millis(zab.history().tree())));
        }
        lease.renew();
        zab.clientService().serve(now, requests);
        sessionsServedNanos = now.nanos();
    }

    private void closeSession(long sessionId) {
        sessions.markClosing(sessionId);
        WriteRequest close = new WriteRequest(sessionId, 0, OpCode.CLOSE_SESSION, Bytes.EMPTY, List.of());
        closes.submit(null, sessionId, () -> proposer.proposeUnchecked(close));
    }

    /** The expiration tracker for global sessions. */
    SessionTracker sessions() {
        return sessions;
    }

    /** Adds what the tree does not show: owners whose znode is only proposed, and timeouts that changed on a reconnect. */
    int longestLeaseMillis() {
        DataTree tree = zab.history().tree();
        List<Long> owners = new ArrayList<>(tree.ephemeralOwners());
        owners.addAll(proposer.pendingOwners());
        int longest = LeaseWait.requiredMillis(tree);
        for (long owner : owners) {
            longest = Math.max(longest, sessions.timeoutMillis(owner));
        }
        return longest;
    }

    /** The number of syncs that are waiting for earlier proposals or for leadership to be confirmed. */
    int pendingSyncs() {
        return confirmed.pendingSyncs();
    }

    /** Stops proposing, unless a leadership transfer, epoch rollover or reconfiguration is in progress. Returns whether it did. */
    boolean hold() {
        boolean isSettled = !proposer.isHolding()
                && !succession.isHandingOver()
                && commitment.successor() == null
                && !zab.membership().isPending();
        if (isSettled) {
            proposer.hold();
        }
        return isSettled;
    }

    /** Drops all references to the tree. Only pings and heartbeats continue. Proposals must be held. */
    void retire() {
        isRetired = true;
        proposer.replacePreparation(preparation());
    }

    void votedForAnother(ServerId voter) {
        heartbeats.votedForAnother(voter);
    }

    /** The followers leave at once for a leader that a reconfiguration has designated. */
    private boolean mayRead() {
        return lease.allowsReads(zab.now()) && commitment.successor() == null;
    }

    boolean isLeaseExpired() {
        return lease.isExpired(zab.now());
    }

    Succession succession() {
        return succession;
    }

    // --- from learners -------------------------------------------------------------------------------------------

    @Override
    public void greeted(LearnerLink link, QuorumPacket packet) {
        discovery.greeted(link, packet);
    }

    @Override
    public void promised(LearnerLink link, LearnerState.AwaitingHistory learner, int epoch) {
        discovery.admission().admit(link);
        synchronization.begin(link, learner);
    }

    @Override
    public void treeLimitReported() {
        treeLimits.apply();
    }

    @Override
    public void acknowledgedNewLeader(LearnerLink link) {
        DeferredCommits deferred =
                new DeferredCommits(zab.membership(), zab.configurations(), zab.self(), commitment.successor());
        KeeperSurvey.refresh(zab, links);
        KeeperSurvey.send(zab, link);
        link.sendChanges(discovery.admission().provenance());
        ActiveLearner learner = synchronization.end(link, deferred);
        if (learner != null) {
            heartbeats.begin(learner);
            treeLimits.apply();
            discovery.admission().joined(link);
        }
    }

    @Override
    public void received(ActiveLearner learner, QuorumPacket packet) {
        boolean isOfRollOver = rollOver != null && rollOver.received(learner, packet);
        if (isOfRollOver || succession.isGoSent() || (isRetired && packet.type() != PacketType.PING)) {
            return;
        }
        switch (packet.type()) {
            case PacketType.ACK -> acknowledged(learner, new Zxid(packet.zxid()));
            case PacketType.REQUEST -> requests.forwarded(learner, packet);
            case PacketType.REVALIDATE -> requests.revalidate(learner.link, packet);
            case PacketType.PING -> pinged(learner, packet);
            case PacketType.SLOWDOWN -> learner.link.feed.setPaused(packet.zxid() != 0);
            case PacketType.TRANSFER -> succession.received(learner.link, packet);
            default -> {} // Compat: unknown types are ignored (ZAB-3)
        }
    }

    void linkWritable(LearnerLink link) {
        pacer.linkWritable(link);
    }

    private void pinged(ActiveLearner learner, QuorumPacket packet) {
        for (SessionTouch touch : SessionTouch.decodeAll(packet.data())) {
            sessions.touch(zab.now(), touch.sessionId(), touch.timeoutMillis());
        }
        if (packet.zxid() < 0) {
            heartbeats.echoed(learner, packet.zxid());
        } else {
            pingRounds.echoed(learner, packet.zxid());
            answerConfirmed();
        }
    }

    @Override
    public boolean hasDismissedLearners() {
        return succession.isSuccessorNamed();
    }

    @Override
    public void gone(LearnerLink link) {
        synchronization.release(link);
        conditionalCommits.gone(link);
        confirmed.forget(link);
        proposer.forget(link);
        treeLimits.apply();
        closes.forget(link);
        lease.renew();
        succession.leaveIfFollowed();
    }

    // --- committing ----------------------------------------------------------------------------------------------

    private void acknowledged(ActiveLearner learner, Zxid zxid) {
        if (zxid.counter() == 0 || zxid.isAfter(proposer.lastProposed()) || learner.link.isObserver) {
            return; // the ACK of UPTODATE, or of a zxid that was not proposed to this learner (ZAB-10.1, ZAB-15)
        }
        // ZAB-R20: the log and the connection preserve order, so an ACK covers all earlier proposals.
        if (zxid.isAfter(learner.ackedThrough)) {
            learner.ackedThrough = zxid;
            learner.owes(zab.now());
            learner.owesAck = proposer.lastProposed().isAfter(zxid);
            commitment.advance();
            succession.committed();
        }
    }

    private void loggedThrough(Zxid zxid) {
        commitment.loggedThrough(zxid);
        succession.committed();
    }

    /** Reevaluates the quorums because the quorum rule may have changed. */
    void reconsider() {
        lease.renew();
        commitment.advance();
        succession.committed();
    }

    /** A server that has logged a proposal knows the admissions of its voters, including those that the proposal adds. */
    @Override
    public void proposing(Proposal proposal) {
        zab.configurations().logged(proposal.txn());
        discovery.admission().advance();
    }

    @Override
    public void committing(Proposal proposal) {
        if (proposal.txn().header().type() == OpCode.CLOSE_SESSION) {
            leaderSessions.ended(proposal.txn().header().clientId(), pingRounds.nextRound());
        }
    }

    @Override
    public void committed(Zxid newest) {
        Zxid before = zab.history().lastCommitted();
        zab.history().commitThrough(zab.now(), newest);
        zab.history().traceFirstCommit(before, newest, zab.out());
        proposer.applied(newest);
        lag.committed();
        treeLimits.committed();
        lease.committed();
        resignIfTreeIsWrong();
        confirmed.answer();
    }

    private void resignIfTreeIsWrong() {
        boolean isComparable = !links.isQuorumWith(follower -> false);
        if (!isComparable) {
            zab.history().digestAlarm().recordMatch(discovery.epoch());
        }
        String why = zab.history().digestAlarm().applied(discovery.epoch(), isComparable, zab.out());
        if (why != null) {
            exit.because(why);
        }
    }

    /** Proposes a delete that always fails. The resulting error transaction changes nothing. */
    @Override
    public void needsProposal() {
        removals.remove("/zookeeper/config");
    }

    // --- at the end of each step ---------------------------------------------------------------------------------

    void setSnapshotBehind(boolean isBehind) {
        if (commitment.setSnapshotBehind(isBehind)) {
            reconsider();
        }
    }

    /** Advances waiting closeSessions, conditional commits, a leadership transfer or an epoch rollover. */
    void advance() {
        closes.advance();
        if (!isRetired && !exit.isDue()) {
            conditionalCommits.send(commitment);
            if (conditionalCommits.releaseCommitted()) {
                links.copy().forEach(synchronization::reconsider);
            }
            conditionalCommits.limitHold(exit);
        }
        pacer.advance();
        succession.advance();
        if (exit.isDue() || succession.isHandingOver()) {
            return;
        }
        if (rollOver == null && !proposer.isHolding() && EpochRollOver.isDue(zab.membership(), links, proposer)) {
            rollOver = new EpochRollOver(zab, links, discovery, synchronization, proposer, exit);
        }
        if (rollOver != null) {
            rollOver.advance();
            rollOver = rollOver.isOver() ? null : rollOver;
        }
    }

    // --- time ----------------------------------------------------------------------------------------------------

    /** Starts a ping round and renews the sessions of this server's own clients. Called every half tick. */
    @Override
    public void ping() {
        if (!isRetired) {
            lag.check();
            lag.reportSlowCommit(commitment::describeAwaited);
            links.copy().forEach(synchronization::reconsider);
        }
        treeLimits.apply();
        KeeperSurvey.refresh(zab, links);
        touchOwn();
        // A request that waits for the next epoch may still belong to a closed session.
        if (!proposer.isHolding() && closes.isEmpty()) {
            leaderSessions.answeredByAll(pingRounds.answeredByAll());
        }
        pingRounds.begin();
        answerConfirmed();
    }

    private void answerConfirmed() {
        if (!isRetired) {
            confirmed.answer();
        }
    }

    /** Compat: if sessions expire at tick granularity, as in ZooKeeper, activity counts from now rather than from when it occurred. */
    private void touchOwn() {
        for (SessionActivity heard : zab.clientService().drainActivity()) {
            Now at = zab.limits().hasExactSessions() ? heard.at() : zab.now();
            sessions.touch(at, heard.sessionId(), heard.timeoutMillis());
        }
    }

    void timePassed(Now now) {
        if (succession.isGoSent()) {
            return;
        }
        if (commitment.successor() != null) {
            succession.leaveIfFollowed();
            return;
        }
        heartbeats.timePassed(now);
        pingRounds.timePassed(now);
        if (isRetired) {
            return;
        }
        if (lease.needsPing(now)) {
            pingRounds.beginIfIdle();
        }
        succession.preferAnother(now);
        if (now.isAtOrAfter(nextQuorumCheckNanos)) {
            nextQuorumCheckNanos = now.plusMillis(zab.limits().tickMillis());
            if (!links.isQuorumConnected() && !zab.verifier().isUndecided()) {
                exit.because("fewer than a quorum of servers are connected");
                return;
            }
        }
        renewSessionsWithoutLease(now);
        if (!proposer.isHolding()) {
            // Expire nothing while proposals are held. The session would be rejected before its closeSession could be
            // proposed.
            if (zab.limits().hasExactSessions() && now.isAtOrAfter(sessions.deadlineNanos())) {
                touchOwn();
            }
            sessions.expired(now).forEach(this::expire);
        }
        removals.timePassed(now);
    }

    private void expire(long sessionId) {
        List<Znode> owned = zab.history().tree().ephemeralNodes(sessionId);
        List<String> paths = owned.stream()
                .limit(TraceEvent.SessionTimedOut.MAX_PATHS)
                .map(Znode::path)
                .toList();
        zab.out()
                .trace(new TraceEvent.SessionTimedOut(
                        sessionId, sessions.timeoutMillis(sessionId), sessions.owner(sessionId), owned.size(), paths));
        closeSession(sessionId);
    }

    /** Without its lease or its disk, the leader holds the requests and reconnects of clients, so their silence proves nothing. */
    private void renewSessionsWithoutLease(Now now) {
        if (!lease.isExpired(now) && !heartbeats.isBlockedByDisk(now)) {
            sessionsServedNanos = now.nanos();
        } else if (now.millisSince(sessionsServedNanos) >= zab.limits().tickMillis()) {
            sessionsServedNanos = now.nanos();
            zab.history().tree().sessions().keySet().forEach(id -> sessions.touch(now, id));
        }
    }

    long deadlineNanos() {
        if (isRetired) {
            return Math.min(heartbeats.deadlineNanos(), pingRounds.deadlineNanos());
        }
        long expiry = proposer.isHolding() ? Long.MAX_VALUE : sessions.deadlineNanos();
        long own = Math.min(Math.min(nextQuorumCheckNanos, removals.deadlineNanos()), heartbeats.deadlineNanos());
        own = Math.min(own, Math.min(pingRounds.deadlineNanos(), pacer.deadlineNanos()));
        own = Math.min(own, conditionalCommits.deadlineNanos());
        long rollOverNanos = rollOver == null ? Long.MAX_VALUE : rollOver.deadlineNanos();
        return Math.min(rollOverNanos, succession.deadlineNanos(Math.min(own, expiry)));
    }
}

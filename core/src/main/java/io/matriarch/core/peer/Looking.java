package io.matriarch.core.peer;

import io.matriarch.core.election.Decision;
import io.matriarch.core.election.Election;
import io.matriarch.core.election.ElectionAttempt;
import io.matriarch.core.election.Vote;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.role.LinkOwner;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The LOOKING role. This server leads once a quorum has connected to it (ELECTION-F12). A decision for another server is tentative
 * (ELECTION-F6): this server stays LOOKING and keeps processing votes while it connects. It starts following only when LEADERINFO arrives.
 */
final class Looking implements Role {
    /** The delay before a server without a quorum enters read-only mode is this value or one tick, whichever is longer. */
    private static final int READ_ONLY_AFTER_MILLIS = 2_000;

    private final ZabContext zab;
    private final Election election;
    private final IntegrityChecks integrity;
    private final String trigger;
    private final long delayMillis;

    private long startNanos;
    private final EarlyLearners earlyLearners;
    private final EarlyConnection earlyConnection;
    private final EarlyVotes earlyVotes;

    private boolean isDue;

    /** This server's own vote and its ensemble at the start of the attempt. */
    private Vote announced = Vote.OF_OBSERVER;

    private EnsembleId announcedId = EnsembleId.NONE;
    /** The running attempt. It is null until the history that this server's vote claims is durable. */
    private @Nullable ElectionAttempt attempt;

    /** The time to enter read-only mode; Long.MAX_VALUE if that mode is disabled or already entered. */
    private long readOnlyNanos = Long.MAX_VALUE;

    private Next next = Next.STAY;
    private @Nullable LeaderConnector connector;

    Looking(
            ZabContext zab,
            Election election,
            LearnerMasters masters,
            IntegrityChecks integrity,
            String trigger,
            long delayMillis,
            @Nullable Following before) {
        this.integrity = integrity;
        this.zab = zab;
        this.delayMillis = delayMillis;
        this.election = election;
        this.trigger = trigger;
        this.startNanos = zab.now().nanos();
        this.earlyLearners = new EarlyLearners(zab.out());
        this.earlyConnection = new EarlyConnection(zab, masters, before == null ? null : before.leader());
        this.earlyVotes =
                before == null ? new EarlyVotes() : before.earlyVotes().recent(zab.now());
    }

    @Override
    public PeerState state() {
        return PeerState.LOOKING;
    }

    /** Starts the election. An observer may first wait for a random delay, so that observers do not all poll at once (ZAB-11). */
    @Override
    public void enter(Now now) {
        startNanos = now.plusMillis(delayMillis);
        if (now.isAtOrAfter(startNanos)) {
            begin();
        }
    }

    /** Votes once all writes are durable, because the vote claims the content of the log (ELECTION-6.5, item 12). */
    private void begin() {
        isDue = true;
        if (zab.history().isReloading()) {
            return; // reloaded() calls this method again
        }
        zab.gate().whenStored(this::vote);
    }

    private void vote() {
        if (integrity.discardIfUnused()) {
            return; // reloaded() starts again
        }
        if (integrity.dispute().isOpen()) {
            integrity.dispute().begin();
        }
        if (integrity.dispute().isOpen() || zab.history().isReloading()) {
            return;
        }
        if (zab.clientService().sessionRules().hasReadOnly() && zab.history().isTrusted()) {
            int waitMillis = Math.max(READ_ONLY_AFTER_MILLIS, zab.limits().tickMillis());
            readOnlyNanos = zab.now().plusMillis(waitMillis);
        }
        attempt = start(trigger);
        actOnDecision(attempt);
        earlyVotes.take().forEach((from, n) -> {
            // Non-voters poll. A notification with another configuration may come from a former voter.
            String members = zab.membership().committed().text();
            if (zab.verifier().isVoter(from) && (!zab.configurations().mayChange() || members.equals(n.config()))) {
                notified(zab.now(), from, n);
            }
        });
    }

    @Override
    public void leave(String reason) {
        zab.clientService().endReadOnly(reason);
        abandonConnector(reason);
        earlyConnection.end(reason);
        boolean isLeading = next instanceof Next.Become become && become.role() instanceof Leading;
        Decision decision = attempt == null ? null : attempt.decision();
        if (decision != null) {
            if (next != Next.STAY && !isLeading && !zab.isObserver()) {
                attempt.notifyAbandonedCandidates(decision);
            }
            if (next instanceof Next.Become become) {
                attempt.reportDecision(become.role().state(), decision);
            }
            election.finish(decision);
        } else {
            election.stop();
        }
        if (!isLeading) {
            earlyLearners.close(reason);
        }
    }

    @Override
    public void reloaded() {
        if (isDue) {
            begin();
        }
    }

    @Override
    public Next endStep() {
        List<ServerId> early = earlyLearners.serversOf34();
        if (attempt != null && !early.isEmpty()) {
            attempt.awaitedBy(zab.now(), early);
        }
        if (attempt != null) {
            attempt.learnersConnected(zab.now(), earlyLearners.followers());
            actOnDecision(attempt);
            if (connector != null && connector.isConnected()) {
                attempt.connectedToLeader(zab.now());
            }
        }
        Decision decision = attempt == null ? null : attempt.decision();
        Following following = connector == null || decision == null ? null : connector.following(election, decision);
        if (following != null) {
            connector = null;
            next = new Next.Become(
                    following, "joined server " + following.zabRole().learnerMaster());
        }
        return next;
    }

    @Override
    public void notified(Now now, ServerId from, Notification n) {
        earlyVotes.remove(from); // superseded, also if this notification starts the attempt
        if (integrity.foreign().excludes(from, n)) {
            if (integrity.foreign().areQuorum()) {
                readOnlyNanos = Long.MAX_VALUE;
                zab.clientService().endReadOnly("this server has the data of another ensemble");
            }
            if (attempt != null && next == Next.STAY) {
                attempt.ignored(now, from);
            }
            return;
        }
        if (isDue && !zab.history().isReloading() && integrity.dispute().heard(from, n)) {
            withdraw("the digest dispute is decided");
            begin();
        }
        if (attempt == null && isDue && !integrity.dispute().isOpen()) {
            earlyVotes.add(now, from, n);
        } else if (attempt != null && next == Next.STAY) {
            if (integrity.dispute().excludes(n)) {
                attempt.ignored(now, from);
            } else {
                adoptConfiguration(n);
                attempt.received(now, from, n);
            }
            actOnDecision(attempt);
        }
    }

    @Override
    public void datagramReceived(Now now, Event.DatagramReceived datagram) {
        if (attempt != null) {
            attempt.received(now, datagram);
            actOnDecision(attempt);
        }
    }

    /** Restarts the election if this server's own vote or its ensemble has changed, or if its candidate belongs to another ensemble. */
    void reconsiderVote() {
        if (attempt == null || next != Next.STAY) {
            return;
        }
        boolean isUnchanged = integrity.unused().reason() == null
                && ownVote().equals(announced)
                && announcedId.equals(zab.history().identity().id())
                && !integrity.foreign().excludes(attempt.candidate());
        if (!isUnchanged) {
            withdraw("this server's own vote has changed");
            begin();
            integrity.empty().unrepeatedVotes().forEach((voter, vote) -> notified(zab.now(), voter, vote));
        }
    }

    private ElectionAttempt start(String why) {
        announced = ownVote();
        announcedId = zab.history().identity().id();
        return election.start(zab.now(), announced, why);
    }

    /** Reloads the history after the log was repaired. The election then restarts with that history. */
    void repaired() {
        withdraw("the log is repaired");
        zab.history().reload(zab.out());
    }

    /** Ends the current attempt, because this server's own vote is about to change. */
    private void withdraw(String reason) {
        zab.gate().forgetPromises();
        zab.clientService().endReadOnly(reason);
        readOnlyNanos = Long.MAX_VALUE;
        abandonConnector(reason);
        earlyConnection.end(reason);
        earlyLearners.close(reason);
        election.stop();
        attempt = null;
    }

    /** Adopts a newer configuration from a notification. If the membership changes, the votes are invalid and the election restarts. */
    private void adoptConfiguration(Notification n) {
        zab.configurations().hear(n.config());
        if (NotifiedConfiguration.adopt(zab, n)) {
            abandonConnector("the configuration changed");
            attempt = start("learned of configuration "
                    + new Zxid(zab.membership().committed().version()));
        }
    }

    @Override
    public void electionLinkUp(ServerId peer) {
        if (attempt != null) {
            attempt.linkUp(peer);
        }
    }

    @Override
    public void refused(Now now, ServerId peer) {
        earlyVotes.remove(peer);
        if (attempt != null) {
            attempt.refused(now, peer);
            actOnDecision(attempt);
        }
    }

    @Override
    public boolean isAlone() {
        return true;
    }

    @Override
    public void oracleAnswered(Now now) {
        if (attempt != null) {
            attempt.reconsider(now);
            actOnDecision(attempt);
        }
    }

    @Override
    public void timePassed(Now now) {
        if (!isDue && now.isAtOrAfter(startNanos)) {
            begin();
        }
        if (integrity.dispute().timePassed(now)) {
            begin();
        }
        if (attempt == null) {
            return;
        }
        attempt.timePassed(now);
        if (now.isAtOrAfter(readOnlyNanos)) {
            // This affects only clients. The election continues, and neither the log nor the tree changes (ZAB-D20).
            readOnlyNanos = Long.MAX_VALUE;
            if (!integrity.foreign().areQuorum()) {
                zab.clientService().serveReadOnly(now);
            }
        }
        LeaderConnector current = connector;
        if (current != null && current.isOverdue(now)) {
            abandonConnector("could not be joined in time");
            attempt.abandon(now, "server " + current.leader() + " could not be joined in time");
        } else if (current != null) {
            current.timePassed(now);
        }
        actOnDecision(attempt);
    }

    @Override
    public long deadlineNanos() {
        if (!isDue) {
            return startNanos;
        }
        LeaderConnector current = connector;
        long own = current == null ? earlyConnection.deadlineNanos() : current.deadlineNanos();
        long electionNanos = attempt == null ? integrity.dispute().deadlineNanos() : attempt.deadlineNanos();
        return Math.min(Math.min(own, readOnlyNanos), electionNanos);
    }

    // --- leading -------------------------------------------------------------------------------------------------

    @Override
    public void quorumPortChecked(boolean isFree) {
        if (attempt != null) {
            actOnDecision(attempt);
        }
    }

    @Override
    public void learnerLinkUp(LinkId link, String address) {
        earlyLearners.add(link, address);
    }

    // --- joining -------------------------------------------------------------------------------------------------

    /** Acts on the current decision: leads, connects to the leader, or keeps waiting. */
    private void actOnDecision(ElectionAttempt attempt) {
        if (!(next instanceof Next.Stay)) {
            return;
        }
        Decision decision = attempt.decision();
        if (decision == null) {
            earlyConnection.update(attempt);
        }
        // Open the quorum port as soon as this server may be elected, and close it when it votes for another
        // (ELECTION-F5).
        if (attempt.isLikelyToLead() || (decision == null && earlyConnection.isSelfExpected())) {
            earlyLearners.listen();
        } else {
            earlyLearners.close("votes for another server");
        }
        if (decision == null) {
            abandonConnector("the vote changed");
        } else if (decision.leader().equals(zab.self())) {
            Leading leading = new Leading(
                    zab, election, decision, attempt.settledElsewhere(), earlyLearners, attempt.agreedNanos(zab.now()));
            attempt.unheardVoters().forEach(leading.zabRole()::unheard);
            next = new Next.Become(leading, "elected in round " + decision.round());
        } else if (connector == null || !connector.leader().equals(decision.leader())) {
            abandonConnector("the vote changed");
            connector = earlyConnection.connectTo(decision.leader());
            if (attempt.isAmongMatriarchVoters()) {
                connector.expectPromptResponse();
            }
        }
    }

    @Override
    public LinkOwner ownerOf(LinkId link) {
        LinkOwner dialed = connector != null && connector.owns(link) ? connector : earlyConnection.ownerOf(link);
        return dialed == null ? earlyLearners : dialed;
    }

    private void abandonConnector(String reason) {
        LeaderConnector current = connector;
        if (current != null) {
            connector = null;
            current.giveUp(election, reason);
        }
    }

    private Vote ownVote() {
        if (zab.isObserver() && !zab.membership().isReverted()) {
            return Vote.OF_OBSERVER;
        }
        boolean isTrusted = zab.history().isTrusted();
        Zxid last = isTrusted ? zab.history().lastLogged() : Zxid.NONE;
        long epoch = isTrusted ? zab.epochs().current() : -1;
        return zab.membership().isVoter()
                ? integrity.empty().restrict(new Vote(zab.self(), last, epoch))
                : Vote.ofNonVoter(last, epoch);
    }
}

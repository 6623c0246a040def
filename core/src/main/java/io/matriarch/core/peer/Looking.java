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
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import java.util.function.Consumer;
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

    private final EarlyLearners earlyLearners;
    private final EarlyConnection earlyConnection;
    private final EarlyVotes earlyVotes;
    private final CopyFetcher copy;

    /** The time to enter read-only mode; Long.MAX_VALUE if that mode is disabled or already entered. */
    private long readOnlyNanos = Long.MAX_VALUE;

    private Stage stage;
    private Next next = Next.STAY;
    private @Nullable LeaderConnector connector;

    /** Delayed, then Preparing, then Voting. A server that withdraws its vote returns to Preparing. */
    private sealed interface Stage {}

    /** An observer waits, so that observers do not all poll at once. */
    private record Delayed(long untilNanos) implements Stage {}

    /** The server waits until the history that its vote will claim is loaded, durable and undisputed. */
    private record Preparing() implements Stage {}

    /** The server takes part in an election, which it started with {@code ownVote}. */
    private record Voting(ElectionAttempt attempt, Vote ownVote) implements Stage {}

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
        this.stage = new Delayed(zab.now().nanos());
        this.copy = new CopyFetcher(zab, integrity, this);
        this.earlyLearners = new EarlyLearners(zab.out());
        this.earlyConnection = new EarlyConnection(zab, masters, before == null ? null : before.leader());
        this.earlyVotes =
                before == null ? new EarlyVotes() : before.earlyVotes().recent(zab.now());
    }

    @Override
    public PeerState state() {
        return PeerState.LOOKING;
    }

    @Override
    public void enter(Now now) {
        stage = new Delayed(now.plusMillis(delayMillis));
        if (delayMillis == 0) {
            begin();
        }
    }

    /** Votes once all writes are durable, because the vote claims the content of the log (ELECTION-6.5, item 12). */
    void begin() {
        if (stage instanceof Voting) {
            throw new IllegalStateException("server " + zab.self() + " votes again without withdrawing its vote");
        }
        stage = new Preparing();
        if (zab.history().lacksTree()) {
            return; // a reload or a complete copy calls this method again
        }
        zab.gate().whenStored(this::vote);
    }

    private void vote() {
        if (integrity.isObsolete()) {
            zab.clientService().endReadOnly("this server discards its data");
            copy.abandon();
            integrity.startOver();
            return; // reloaded() starts again
        }
        if (integrity.holdsVote()) {
            return;
        }
        if (zab.clientService().sessionRules().hasReadOnly() && zab.history().isTrusted()) {
            int waitMillis = Math.max(READ_ONLY_AFTER_MILLIS, zab.limits().tickMillis());
            readOnlyNanos = zab.now().plusMillis(waitMillis);
        }
        actOnDecision(start(trigger));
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
        copy.abandon();
        earlyConnection.end(reason);
        boolean isLeading = next instanceof Next.Become become && become.role() instanceof Leading;
        if (stage instanceof Voting voting) {
            finish(voting.attempt, isLeading);
        } else {
            election.stop();
        }
        if (!isLeading) {
            earlyLearners.close(reason);
        }
    }

    private void finish(ElectionAttempt attempt, boolean isLeading) {
        Decision decision = attempt.decision();
        if (decision == null) {
            election.stop();
            return;
        }
        if (next instanceof Next.Become become) {
            if (!isLeading && !zab.isObserver()) {
                attempt.notifyAbandonedCandidates(decision);
            }
            attempt.reportDecision(become.role().state(), decision);
        }
        election.finish(decision);
    }

    @Override
    public void reloaded() {
        if (stage instanceof Preparing) {
            begin();
        }
    }

    /** Passes an input to the running attempt and acts on the result. A later attempt needs no earlier input. */
    private void deliver(Consumer<ElectionAttempt> input) {
        if (stage instanceof Voting voting) {
            input.accept(voting.attempt);
            actOnDecision(voting.attempt);
        }
    }

    @Override
    public Next endStep() {
        copy.replaceReleasedTree();
        if (!(stage instanceof Voting voting)) {
            return next;
        }
        ElectionAttempt attempt = voting.attempt;
        List<ServerId> early = earlyLearners.serversOf34();
        if (!early.isEmpty()) {
            attempt.awaitedBy(zab.now(), early);
        }
        attempt.learnersConnected(zab.now(), earlyLearners.followers());
        actOnDecision(attempt);
        if (connector != null && connector.isConnected()) {
            attempt.connectedToLeader(zab.now());
        }
        Decision decision = attempt.decision();
        Following following = connector == null || decision == null ? null : connector.following(election, decision);
        if (following != null) {
            connector = null;
            next = new Next.Become(
                    following, "joined server " + following.zabRole().learnerMaster());
        }
        copy.advance();
        return next;
    }

    /** The provisional copy that this server fetches while it may not vote. */
    CopyFetcher copy() {
        return copy;
    }

    /** Whether this server waits for its own history before it votes. */
    boolean isPreparing() {
        return stage instanceof Preparing;
    }

    /** Whether this server takes part in an undecided election without a vote that counts. */
    boolean isAbstaining() {
        return stage instanceof Voting voting
                && voting.attempt.decision() == null
                && voting.ownVote.equals(Vote.OF_EMPTY_VOTER);
    }

    /** The server that the election has chosen for now; null if there is none. */
    @Nullable
    ServerId chosenLeader() {
        Decision decision = stage instanceof Voting voting ? voting.attempt.decision() : null;
        return decision == null ? null : decision.leader();
    }

    @Override
    public void notified(Now now, ServerId from, Notification n) {
        earlyVotes.remove(from); // superseded, also if this notification starts the attempt
        if (integrity.ignores(from) && integrity.isOutvoted()) {
            readOnlyNanos = Long.MAX_VALUE;
            zab.clientService().endReadOnly("this server has the data of another ensemble");
        }
        if (stage instanceof Delayed) {
            return;
        }
        if (integrity.changesVote(from, n)) {
            withdraw("the digest dispute is decided");
            begin();
        }
        if (stage instanceof Preparing) {
            if (integrity.mayKeepVoteOf(from)) {
                earlyVotes.add(now, from, n);
            }
        } else if (next == Next.STAY) {
            if (integrity.excludes(from, n)) {
                deliver(attempt -> attempt.ignored(now, from));
            } else {
                adoptConfiguration(from, n);
                deliver(attempt -> attempt.received(now, from, n));
            }
            // A server that withholds its vote responds to none, but an empty voter can do nothing without its claim.
            if (zab.guard().owesClaim(from) && zab.verifier().isVoter(from)) {
                deliver(attempt -> attempt.repeatVoteTo(from));
            }
        }
    }

    @Override
    public void datagramReceived(Now now, Event.DatagramReceived datagram) {
        deliver(attempt -> attempt.received(now, datagram));
    }

    /** Restarts the election if this server's own vote has changed, or if its candidate belongs to another ensemble. */
    void reconsiderVote() {
        if (!(stage instanceof Voting voting) || next != Next.STAY) {
            return;
        }
        if (integrity.isObsolete() || !ownVote().equals(voting.ownVote) || integrity.bars(voting.attempt.candidate())) {
            restartVote("this server's own vote has changed", () -> {});
        }
    }

    /** Withdraws the vote, runs {@code change}, and votes again. */
    void restartVote(String reason, Runnable change) {
        withdraw(reason);
        change.run();
        begin();
        integrity.unrepeatedVotes().forEach((voter, vote) -> notified(zab.now(), voter, vote));
    }

    private ElectionAttempt start(String why) {
        Vote own = ownVote();
        ElectionAttempt attempt = election.start(zab.now(), own, why);
        stage = new Voting(attempt, own);
        return attempt;
    }

    /** Ends the current attempt, because this server's own vote is about to change. */
    void withdraw(String reason) {
        zab.gate().forgetPromises();
        zab.clientService().endReadOnly(reason);
        readOnlyNanos = Long.MAX_VALUE;
        abandonConnector(reason);
        earlyConnection.end(reason);
        earlyLearners.close(reason);
        election.stop();
        copy.cancelPlan();
        stage = new Preparing();
    }

    /** Adopts a newer configuration from a notification. If the membership changes, the votes are invalid and the election restarts. */
    private void adoptConfiguration(ServerId from, Notification n) {
        // An unlisted observer can know this server by a name that the members cannot use.
        if (zab.membership().committed().member(from) != null) {
            zab.configurations().hear(n.config());
        }
        if (NotifiedConfiguration.adopt(zab, n, integrity.ensemble())) {
            abandonConnector("the configuration changed");
            start("learned of configuration "
                    + new Zxid(zab.membership().committed().version()));
        }
    }

    @Override
    public void electionLinkUp(ServerId peer) {
        deliver(attempt -> attempt.linkUp(peer));
    }

    @Override
    public void refused(Now now, ServerId peer) {
        earlyVotes.remove(peer);
        deliver(attempt -> attempt.refused(now, peer));
    }

    @Override
    public boolean isAlone() {
        return true;
    }

    @Override
    public void oracleAnswered(Now now) {
        deliver(attempt -> attempt.reconsider(now));
    }

    @Override
    public void timePassed(Now now) {
        if (stage instanceof Delayed delayed && now.isAtOrAfter(delayed.untilNanos)) {
            begin();
        }
        copy.timePassed(now);
        deliver(attempt -> runTimers(now, attempt));
    }

    private void runTimers(Now now, ElectionAttempt attempt) {
        attempt.timePassed(now);
        if (now.isAtOrAfter(readOnlyNanos)) {
            // This affects only clients. The election continues, and neither the log nor the tree changes (ZAB-D20).
            readOnlyNanos = Long.MAX_VALUE;
            if (!integrity.isOutvoted()) {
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
    }

    @Override
    public long deadlineNanos() {
        if (stage instanceof Delayed delayed) {
            return delayed.untilNanos;
        }
        LeaderConnector current = connector;
        long own = current == null ? earlyConnection.deadlineNanos() : current.deadlineNanos();
        long electionNanos = stage instanceof Voting voting ? voting.attempt.deadlineNanos() : Long.MAX_VALUE;
        return Math.min(Math.min(own, readOnlyNanos), Math.min(electionNanos, copy.deadlineNanos()));
    }

    // --- leading -------------------------------------------------------------------------------------------------

    @Override
    public void quorumPortChecked(boolean isFree) {
        deliver(attempt -> {}); // the election has already received the result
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
        } else if (copy.isFirstArrivingFrom(decision.leader())) {
            // Joining would start the same transfer again, and the leader may have the only copy.
            abandonConnector("the vote changed");
            earlyConnection.end("this server copies the leader's data first");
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
                ? integrity.restrict(new Vote(zab.self(), last, epoch))
                : Vote.ofNonVoter(last, epoch);
    }
}

package io.matriarch.core.peer;

import io.matriarch.core.election.Election;
import io.matriarch.core.election.FastLeaderElection;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.log.DigestAlarm;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.Snapshots;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides by quorum whether this server's tree or the leader's is right after their digests differed (DISK-R17). The server does not vote
 * or follow while the dispute is open.
 *
 * <pre>
 * open ──► upheld      a quorum has this server's digest; every server with the leader's digest loses
 *   ├────► lost        a quorum has the leader's digest; this server takes a snapshot
 *   └────► adjourned   a quorum has not contradicted this server; it joins the election, and can still be upheld or lose
 * </pre>
 */
final class DigestDispute implements Component {
    private static final int POLL_MILLIS = 500;

    /** Long enough for a live leader to bring a lagging voter up to the disputed transaction. */
    private static final int ADJOURN_MILLIS = 2_000;

    private static final int WARN_MILLIS = 10_000;

    private final ZabContext zab;
    private final Election election;
    private final Snapshots snapshots;
    private final DigestAlarm alarm;
    private final TreeDrift drift;

    /** The dispute that this server has raised, until it loses or serves again. */
    private @Nullable Case current;

    /** The leader of this server's last role. */
    private @Nullable ServerId leader;

    /** The epoch of the last dispute that this server lost. */
    private long lostEpoch = -1;

    /** Why the current role must end; null if it need not. */
    private @Nullable String exitReason;

    private static final class Case {
        final HistoryClaim.Dispute own;

        /** The leader that wrote the disputed digest. */
        final @Nullable ServerId author;

        final Now since;

        /** The latest notification from each voter. */
        final Map<ServerId, Notification> heard = new TreeMap<>();

        /** Whether the author has this server's tree, and disputes its own digest too. */
        boolean hasAuthorAgreed;

        boolean isUpheld;
        long pollNanos;
        long warnNanos;

        Case(HistoryClaim.Dispute own, @Nullable ServerId author, Now since) {
            this.own = own;
            this.author = author;
            this.since = since;
            this.warnNanos = since.plusMillis(WARN_MILLIS);
        }
    }

    DigestDispute(ZabContext zab, Election election, Snapshots snapshots) {
        this.zab = zab;
        this.election = election;
        this.snapshots = snapshots;
        this.alarm = zab.history().digestAlarm();
        this.drift = new TreeDrift(zab, election);
    }

    boolean isOpen() {
        return alarm.isOpen();
    }

    /** The transaction of a dispute that is open or adjourned; null if there is none. */
    @Nullable
    Zxid undecided() {
        HistoryClaim.Dispute own = alarm.dispute();
        return own != null && (isOpen() || (current != null && !current.isUpheld)) ? own.zxid() : null;
    }

    /** Records that this server is serving, which ends its dispute. */
    void serves() {
        current = null;
    }

    /** Returns the transition that {@code role} requests, unless a dispute requires an election. */
    Role.Next next(Role role) {
        ServerId named = role.leader();
        if (named != null && !named.equals(leader)) {
            leader = named;
        }
        drift.stepped(role);
        String reason = exitReason;
        exitReason = null;
        if (reason != null && !(role instanceof Looking)) {
            return new Role.Next.Look(reason);
        }
        Role.Next next = role.endStep();
        return next instanceof Role.Next.Succeed succeed && isOpen() ? new Role.Next.Look(succeed.reason()) : next;
    }

    /**
     * Whether {@code n} votes for the leader whose digest this server disputes. An outvoted leader can enter a later epoch only with
     * another tree.
     */
    boolean excludes(Notification n) {
        Case known = current;
        return known != null
                && n.leader().equals(known.author)
                && !zab.self().equals(known.author)
                && !known.hasAuthorAgreed
                && (!known.isUpheld || n.peerEpoch() <= known.own.epoch());
    }

    /** Starts to poll the voters. Elections with datagrams cannot carry a dispute, so the leader's tree wins there. */
    void begin() {
        HistoryClaim.Dispute own = alarm.dispute();
        if (election instanceof FastLeaderElection && own != null) {
            Case opened = new Case(own, leader, zab.now());
            current = opened;
            poll(opened);
        } else if (zab.self().equals(leader)) {
            alarm.adjourn();
        } else {
            lose();
        }
    }

    /** Handles a notification in a role other than Looking. An outvoted server leaves its role at the end of the step. */
    void heardInRole(ServerId from, Notification n) {
        if (zab.verifier().isVoter(from) && losesTo(disputeIn(n))) {
            exitReason = "a quorum of voters has another tree than this server";
        } else if (zab.verifier().isVoter(from) && drift.heard(from, n)) {
            current = null;
            zab.history().reject();
            warn(
                    "this server's tree keeps differing from the leader's digests, and the other voters form a quorum; it will"
                            + " keep a copy of its files and take a snapshot from the leader");
            exitReason = "the tree keeps differing from the leader's digests";
        }
    }

    /** Handles a notification while this server is looking. Returns whether this server's own vote has changed as a result. */
    boolean heard(ServerId from, Notification n) {
        if (!zab.verifier().isVoter(from)) {
            return false;
        }
        if (losesTo(disputeIn(n))) {
            return true;
        }
        Case known = current;
        if (known != null && from.equals(known.author)) {
            known.hasAuthorAgreed = known.own.agreesWith(disputeIn(n));
        }
        if (known == null || known.isUpheld || !known.own.agreesWith(alarm.dispute())) {
            return false;
        }
        known.heard.put(from, n);
        boolean wasOpen = isOpen();
        return decide(known) && (wasOpen || !zab.history().isTrusted());
    }

    /** Polls the voters while the dispute is open, and lets this server vote once it is not. */
    @Override
    public void timePassed(Role role) {
        Now now = zab.now();
        Case known = current;
        if (!(role instanceof Looking looking) || known == null || !isOpen() || !now.isAtOrAfter(known.pollNanos)) {
            return;
        }
        if (decide(known)) {
            looking.begin();
            return;
        }
        poll(known);
        if (now.isAtOrAfter(known.warnNanos)) {
            known.warnNanos = now.plusMillis(6L * WARN_MILLIS);
            warn(
                    "no quorum agrees with either tree after the digest mismatch, so this server keeps its data and does not"
                            + " serve. Start the missing voters, which decide. If there are none, find the right tree: start a"
                            + " standalone server on a copy of each data directory, and check the znodes that differ against"
                            + " your applications. Then stop the servers, replace version-2 of each wrong one with a copy from"
                            + " the right one, and start them");
        }
    }

    /** The next poll of the voters: about an open dispute or, at a follower, about a ZooKeeper leader's digests. */
    @Override
    public long deadlineNanos(Role role) {
        if (role instanceof Looking looking && looking.isPreparing() && current != null && isOpen()) {
            return Math.min(current.pollNanos, drift.deadlineNanos());
        }
        return drift.deadlineNanos();
    }

    private void poll(Case known) {
        known.pollNanos = zab.now().plusMillis(POLL_MILLIS);
        zab.verifier().voters().stream()
                .filter(voter -> !voter.equals(zab.self()))
                .forEach(election::query);
    }

    /** Returns whether the state of the dispute has changed. */
    private boolean decide(Case known) {
        HistoryClaim.Dispute own = known.own;
        long openMillis = zab.now().millisSince(known.since.nanos());
        boolean isUpheldElsewhere = known.heard.values().stream()
                .map(DigestDispute::disputeIn)
                .anyMatch(theirs -> theirs != null && theirs.isUpheld() && own.agreesWith(theirs));
        if (isUpheldElsewhere || isQuorum(known, true, n -> own.agreesWith(disputeIn(n)))) {
            known.isUpheld = true;
            alarm.uphold();
            snapshots.request(); // earlier releases refuse to replay the records with the wrong digests
            warn(
                    "a quorum agrees with this server's tree, so the digests of the previous leader were wrong; this server"
                            + " keeps its tree");
        } else if (isQuorum(known, false, n -> confirmsLeader(n, known))) {
            // If a snapshot from this leader did not help, the next one is unlikely to, so it is delayed.
            if (own.epoch() == lostEpoch && openMillis < WARN_MILLIS && isOpen()) {
                return false;
            }
            lostEpoch = own.epoch();
            lose();
        } else if (isOpen() && openMillis >= ADJOURN_MILLIS && isQuorum(known, true, n -> isUndecided(n, known))) {
            alarm.adjourn();
            warn("too few voters have applied transaction " + own.zxid() + " to decide the digest mismatch; this server"
                    + " joins the election, and the digests of the next leader will decide");
        } else {
            return false;
        }
        return true;
    }

    private boolean isQuorum(Case known, boolean countsSelf, Predicate<Notification> condition) {
        return zab.verifier().isQuorum(voter -> {
            Notification n = known.heard.get(voter);
            return voter.equals(zab.self()) ? countsSelf : n != null && condition.test(n);
        });
    }

    /** A server whose tree matched a digest that a quorum has rejected has the wrong tree itself. */
    private boolean losesTo(HistoryClaim.@Nullable Dispute theirs) {
        History history = zab.history();
        boolean isWrong = theirs != null
                && theirs.isUpheld()
                && history.isTrusted()
                && !history.lacksTree()
                && theirs.zxid().isAfter(history.base())
                && history.tree().digestCheck().hasMatchedSince(theirs.zxid());
        if (isWrong) {
            lose();
        }
        return isWrong;
    }

    /** ZooKeeper does not report its digest. Its servers count for the leader for as long as they follow. */
    private static boolean confirmsLeader(Notification n, Case known) {
        HistoryClaim.Dispute own = known.own;
        HistoryClaim claim = n.claim();
        if (claim == null) {
            return n.state() != PeerState.LOOKING;
        }
        // A match under another leader says nothing, because that leader may have this server's tree.
        boolean isOfAuthor = claim.verified().epoch() == own.epoch() || followsAuthor(n, known);
        return isOfAuthor && !own.zxid().isAfter(claim.verified()) && !own.agreesWith(claim.dispute());
    }

    private static boolean followsAuthor(Notification n, Case known) {
        return n.state() != PeerState.LOOKING && n.leader().equals(known.author);
    }

    /** Whether the sender has neither the leader's tree nor a third one, and is not about to find out from that leader. */
    private static boolean isUndecided(Notification n, Case known) {
        HistoryClaim.Dispute theirs = disputeIn(n);
        boolean hasThirdTree =
                theirs != null && theirs.zxid().equals(known.own.zxid()) && !known.own.agreesWith(theirs);
        return !confirmsLeader(n, known) && !hasThirdTree && !followsAuthor(n, known);
    }

    private void lose() {
        current = null;
        zab.history().reject();
        warn("a quorum disagrees with this server's tree; it will keep a copy of its files and take a snapshot from the"
                + " leader");
    }

    private void warn(String text) {
        zab.out().trace(new TraceEvent.Warning(TraceEvent.Topic.STORAGE, text));
    }

    private static HistoryClaim.@Nullable Dispute disputeIn(Notification n) {
        return n.claim() == null ? null : n.claim().dispute();
    }
}

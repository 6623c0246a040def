package io.matriarch.core.peer;

import io.matriarch.core.election.Election;
import io.matriarch.core.election.FastLeaderElection;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.Snapshots;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides by quorum whether this server's tree or the leader's is right after their digests differed (DISK-R17). The server does
 * not vote or follow meanwhile. Without a quorum for either tree, both are kept and an operator must decide.
 */
final class DigestDispute {
    private static final int POLL_MILLIS = 500;
    private static final int WARN_MILLIS = 10_000;

    private final ZabContext zab;
    private final Election election;
    private final Snapshots snapshots;

    /** The latest notification from each voter since the dispute started. */
    private final Map<ServerId, Notification> heard = new TreeMap<>();

    private long pollNanos = Long.MAX_VALUE;
    private long warnNanos;

    /** The leader that this server last served under. */
    private @Nullable ServerId leader;

    /** The leader whose tree a quorum rejected. Votes for it are ignored until this server serves again. */
    private @Nullable ServerId outvoted;

    DigestDispute(ZabContext zab, Election election, Snapshots snapshots) {
        this.zab = zab;
        this.election = election;
        this.snapshots = snapshots;
    }

    boolean isOpen() {
        return zab.history().digestAlarm().isOpen();
    }

    /** Records that this server is serving with {@code current} as its leader. */
    void serves(@Nullable ServerId current) {
        leader = current;
        outvoted = null;
    }

    /** Whether {@code n} votes for a leader whose tree is known to be wrong. */
    boolean excludes(Notification n) {
        return n.leader().equals(outvoted);
    }

    /** Starts to poll the voters. Elections with datagrams cannot carry a dispute, so the leader's tree wins there. */
    void begin() {
        heard.clear();
        warnNanos = zab.now().plusMillis(WARN_MILLIS);
        if (election instanceof FastLeaderElection) {
            poll();
        } else if (zab.self().equals(leader)) {
            uphold(zab.epochs().current());
        } else {
            lose();
        }
    }

    /** Handles a notification while this server is looking. Returns whether this server's own vote has changed as a result. */
    boolean heard(ServerId from, Notification n) {
        if (!zab.verifier().isVoter(from)) {
            return false;
        }
        HistoryClaim.Dispute own = zab.history().digestAlarm().dispute();
        if (own == null) {
            return losesTo(disputeIn(n));
        } else if (own.isUpheld()) {
            return false;
        }
        heard.put(from, n);
        HistoryClaim.Dispute theirs = disputeIn(n);
        boolean isUpheldThere = theirs != null && theirs.isUpheld() && own.agreesWith(theirs);
        if (isUpheldThere
                || zab.verifier()
                        .isQuorum(voter -> voter.equals(zab.self()) || own.agreesWith(disputeIn(heard.get(voter))))) {
            boolean isLeaderWrong =
                    leader != null && !leader.equals(zab.self()) && !own.agreesWith(disputeIn(heard.get(leader)));
            outvoted = isLeaderWrong ? leader : null;
            uphold(lastEpochOf(own));
        } else if (zab.verifier().isQuorum(voter -> confirmsLeader(heard.get(voter), own))) {
            lose();
        }
        return !isOpen();
    }

    void timePassed(Now now) {
        if (!isOpen() || !now.isAtOrAfter(pollNanos)) {
            return;
        }
        poll();
        if (now.isAtOrAfter(warnNanos)) {
            warnNanos = now.plusMillis(6L * WARN_MILLIS);
            warn(
                    "no quorum agrees with either tree after the digest mismatch, so this server keeps its data and does not serve."
                            + " Start the missing voters. If there are none, stop the server with the wrong tree, move its version-2"
                            + " directory away, and restart both");
        }
    }

    long deadlineNanos() {
        return isOpen() ? pollNanos : Long.MAX_VALUE;
    }

    private void poll() {
        pollNanos = zab.now().plusMillis(POLL_MILLIS);
        zab.verifier().voters().stream()
                .filter(voter -> !voter.equals(zab.self()))
                .forEach(election::query);
    }

    /** A server whose tree matched a digest that a quorum has rejected has the wrong tree itself. */
    private boolean losesTo(HistoryClaim.@Nullable Dispute theirs) {
        History history = zab.history();
        boolean isWrong = theirs != null
                && theirs.isUpheld()
                && history.isTrusted()
                && theirs.zxid().isAfter(history.base())
                && !theirs.zxid().isAfter(history.lastInTree())
                && history.tree().digestMismatches() == 0;
        if (isWrong) {
            lose();
        }
        return isWrong;
    }

    /** ZooKeeper does not report its digest. Its servers count for the leader for as long as they follow. */
    private static boolean confirmsLeader(@Nullable Notification n, HistoryClaim.Dispute own) {
        HistoryClaim claim = n == null ? null : n.claim();
        if (claim == null) {
            return n != null && n.state() != PeerState.LOOKING;
        }
        return !own.zxid().isAfter(claim.verified()) && !own.agreesWith(claim.dispute());
    }

    private long lastEpochOf(HistoryClaim.Dispute own) {
        long epoch = own.epoch();
        for (Notification n : heard.values()) {
            HistoryClaim.Dispute theirs = disputeIn(n);
            epoch = theirs != null && own.agreesWith(theirs) ? Math.max(epoch, theirs.epoch()) : epoch;
        }
        return epoch;
    }

    private void uphold(long epoch) {
        zab.history().digestAlarm().uphold(zab.history().tree(), epoch);
        snapshots.request(); // a restart must not replay the records with the wrong digests
        warn(
                "a quorum agrees with this server's tree, so the digests of the previous leader were wrong; this server keeps its tree");
    }

    private void lose() {
        zab.history().reject();
        warn(
                "a quorum disagrees with this server's tree; it will keep a copy of its files and take a snapshot from the leader");
    }

    private void warn(String text) {
        zab.out().trace(new TraceEvent.Warning(TraceEvent.Topic.STORAGE, text));
    }

    private static HistoryClaim.@Nullable Dispute disputeIn(@Nullable Notification n) {
        return n == null || n.claim() == null ? null : n.claim().dispute();
    }
}

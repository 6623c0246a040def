package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks that a looking server joins an established leader when it can, and reports the correct election time. */
final class LookingChecks {
    private static final long NONE = Long.MAX_VALUE;

    private final int sid;
    private final Electorate quorums;
    /** The last notification from each following or leading server since this round started. */
    private final Map<Integer, TraceEvent.VoteReceived> settled = new TreeMap<>();

    private long sinceNanos = NONE;
    private boolean hasDecided;
    /** The notification from a following or leading server in this step, if any. */
    private TraceEvent.@Nullable VoteReceived latest;

    LookingChecks(int sid, Electorate quorums) {
        this.sid = sid;
        this.quorums = quorums;
    }

    void ended() {
        forgetWords();
        sinceNanos = NONE;
    }

    private void forgetWords() {
        settled.clear();
        hasDecided = false;
        latest = null;
    }

    void traced(TraceEvent event, long localNanos) {
        if (event instanceof TraceEvent.ElectionStarted) {
            forgetWords();
            sinceNanos = sinceNanos == NONE ? localNanos : sinceNanos;
        } else if (event instanceof TraceEvent.VoteReceived word) {
            counts(word);
        } else if (event instanceof TraceEvent.LeaderDecided decided) {
            hasDecided = true;
            requireTime(decided.millisSinceStart(), (localNanos - sinceNanos) / 1_000_000);
        } else if (event instanceof TraceEvent.DecisionDropped) {
            hasDecided = false;
        } else if (event instanceof TraceEvent.RoleChanged) {
            ended();
        }
    }

    /** A looking sender no longer follows or leads, whether or not its vote is counted. */
    void heard(int from, Notification word) {
        if (word.state() == PeerState.LOOKING) {
            settled.remove(from);
        }
    }

    private void counts(TraceEvent.VoteReceived word) {
        int from = (int) word.from().value();
        if (word.state() == PeerState.FOLLOWING || word.state() == PeerState.LEADING) {
            settled.put(from, word);
            latest = word;
        }
    }

    private void requireTime(long told, long looked) {
        require(
                told == looked,
                Invariant.ELECTION_TIMED,
                () -> "server " + sid + " reports an election time of " + told + " ms, expected " + looked + " ms");
    }

    /** Skips the check after a reconfiguration, because the quorum rule may have changed since the election started. */
    void stepped() {
        TraceEvent.VoteReceived word = latest;
        latest = null;
        if (word == null || hasDecided || quorums.hasChanged()) {
            return;
        }
        int leader = (int) word.vote().leader().value();
        TraceEvent.VoteReceived own = settled.get(leader);
        boolean isLeading = own != null
                && own.state() == PeerState.LEADING
                && own.vote().leader().value() == leader;
        require(
                !isLeading || !quorums.isQuorumOfVotes(voter -> follows(settled.get(voter), own)),
                Invariant.LEADER_JOINED,
                () -> "server " + sid + " keeps looking although server " + leader + " leads and a quorum follows it: "
                        + settled.values());
    }

    private static boolean follows(TraceEvent.@Nullable VoteReceived word, TraceEvent.VoteReceived leaderWord) {
        return word != null
                && word.vote().leader().equals(leaderWord.vote().leader())
                && word.vote().peerEpoch() == leaderWord.vote().peerEpoch();
    }
}

package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.Membership;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.AckEpoch;
import java.util.Set;
import java.util.TreeSet;

/** Which voters stand behind a new leader, phase by phase, and which are lost to it (ZAB-7.2, ZAB-8.2; ELECTION-F7). */
final class VoterSupport {
    static final long NOBODY_EXPECTED = Long.MAX_VALUE;

    private final Membership membership;
    private final long historyEpoch;
    private final Zxid historyEnd;
    /** Voters whose promise, epoch acknowledgement or NEWLEADER acknowledgement came, by phase. */
    private final Set<ServerId> supporters = new TreeSet<>();
    /** Voters that were last heard to vote for another server, or are known to be down (ELECTION-F7). */
    private final Set<ServerId> lost = new TreeSet<>();

    private long expectedUntilNanos;
    private boolean isOutdone;

    /**
     * @param historyEpoch the epoch of the leader's history, which ends at {@code historyEnd}
     * @param expectedUntilNanos until when voters are expected to come; {@link #NOBODY_EXPECTED} if none is
     */
    VoterSupport(Membership membership, long historyEpoch, Zxid historyEnd, long expectedUntilNanos) {
        this.membership = membership;
        this.historyEpoch = historyEpoch;
        this.historyEnd = historyEnd;
        this.expectedUntilNanos = expectedUntilNanos;
    }

    /** The next phase begins, in which nobody has said anything yet. */
    void begin() {
        supporters.clear();
    }

    boolean isQuorum() {
        return membership.active().isQuorum(supporters::contains);
    }

    void add(ServerId voter) {
        supporters.add(voter);
    }

    void addIfVoter(LearnerLink link) {
        if (isVoter(link)) {
            supporters.add(link.sid);
        }
    }

    /**
     * Whether what this learner acknowledges is counted: it is a voter that came to follow, or an observer that votes only in the
     * pending configuration, does not know that yet, and keeps the same promises.
     */
    boolean isVoter(LearnerLink link) {
        boolean isPromoted = !membership.committed().isParticipant(link.sid);
        return (!link.isObserver || isPromoted) && membership.active().isVoter(link.sid);
    }

    /**
     * Adds a voter that acknowledged the epoch, with the history that it has.
     *
     * @return false if that is newer than the leader's, so that it cannot follow
     */
    boolean addIfNotAhead(LearnerLink link, Zxid logEnd, int reportedEpoch) {
        if (reportedEpoch == AckEpoch.DO_NOT_COUNT) {
            return true;
        }
        if (isAheadOfUs(reportedEpoch, logEnd) && !mayBeCut(link, reportedEpoch)) {
            isOutdone = true;
            return false;
        }
        if (!logEnd.equals(Zxid.NONE)) {
            addIfVoter(link);
        }
        return true;
    }

    /** Whether a voter came that has a newer history than the leader. */
    boolean isOutdone() {
        return isOutdone;
    }

    private boolean isAheadOfUs(long reportedEpoch, Zxid logEnd) {
        return reportedEpoch > historyEpoch || (reportedEpoch == historyEpoch && logEnd.isAfter(historyEnd));
    }

    /**
     * Whether what the learner has logged beyond our history was never committed, if no member has it either: that of a server
     * which votes only in the pending configuration, of the epoch that we are in (ADR 7).
     */
    private boolean mayBeCut(LearnerLink link, long reportedEpoch) {
        return reportedEpoch == historyEpoch
                && isVoter(link)
                && !membership.committed().isParticipant(link.sid);
    }

    void votedElsewhere(ServerId voter) {
        lost.add(voter);
        expectedUntilNanos = NOBODY_EXPECTED;
    }

    void votedForUs(ServerId voter) {
        lost.remove(voter);
    }

    /** A server has come, as a voter or not. */
    void came(LearnerLink link) {
        lost.remove(link.sid);
        expectedUntilNanos = isVoter(link) ? NOBODY_EXPECTED : expectedUntilNanos;
    }

    boolean isHopeless() {
        return !membership.active().isQuorum(voter -> !lost.contains(voter));
    }

    /** What to say when there will be no quorum. */
    String whyHopeless() {
        return "voters " + lost + " support another server or are down; the remaining voters are not a quorum";
    }

    /** Whether some voter is on its way, as far as we know. */
    boolean isExpecting() {
        return expectedUntilNanos != NOBODY_EXPECTED;
    }

    void timePassed(Now now) {
        if (now.isAtOrAfter(expectedUntilNanos)) {
            expectedUntilNanos = NOBODY_EXPECTED;
        }
    }

    /** When voters that were expected will not be any more; {@link #NOBODY_EXPECTED} if none is. */
    long deadlineNanos() {
        return expectedUntilNanos;
    }
}

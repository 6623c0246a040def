package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.AckEpoch;
import java.util.Set;
import java.util.TreeSet;

/** Tracks which voters support a new leader in each phase, and which will not join it (ZAB-7.2, ZAB-8.2; ELECTION-F7). */
final class VoterSupport {
    static final long NOBODY_EXPECTED = Long.MAX_VALUE;

    private final Membership membership;
    private final long historyEpoch;
    private final Zxid historyEnd;
    /** The voters that have completed the current phase, with FOLLOWERINFO, ACKEPOCH or the ACK of NEWLEADER. */
    private final Set<ServerId> supporters = new TreeSet<>();
    /** The voters that last voted for another server or may be down (ELECTION-F7). */
    private final Set<ServerId> lost = new TreeSet<>();

    /** The voters whose ACKEPOCH cannot count in this phase, for example because an earlier one was lost with its connection. */
    private final Set<ServerId> uncounted = new TreeSet<>();

    private long expectedUntilNanos;
    private boolean isOutdone;

    /**
     * Creates the tracker.
     *
     * @param historyEpoch the leader's currentEpoch; its history ends at {@code historyEnd}
     * @param expectedUntilNanos the time until which voters are expected to connect, or {@link #NOBODY_EXPECTED}
     */
    VoterSupport(Membership membership, long historyEpoch, Zxid historyEnd, long expectedUntilNanos) {
        this.membership = membership;
        this.historyEpoch = historyEpoch;
        this.historyEnd = historyEnd;
        this.expectedUntilNanos = expectedUntilNanos;
    }

    /** Starts the next phase, with no supporters. */
    void begin() {
        supporters.clear();
        uncounted.clear();
    }

    /**
     * Whether a quorum that includes the leader has completed the phase. The leader fsyncs an epoch while its followers do, so it must wait
     * for its own disk here (ZAB-R1, ZAB-R2).
     */
    boolean isQuorum() {
        return supporters.contains(membership.self()) && membership.active().isQuorum(supporters::contains);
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
     * Whether this learner's acknowledgments count. It must be a voting follower, or an observer that is a voter in the pending
     * configuration. Such an observer does not know of its promotion yet, but gives the same durability guarantees.
     */
    boolean isVoter(LearnerLink link) {
        boolean isPromoted = !membership.committed().isParticipant(link.sid);
        return (!link.isObserver || isPromoted) && membership.active().isVoter(link.sid);
    }

    /**
     * Counts a voter's ACKEPOCH, which reports its history.
     *
     * @return false if that history is newer than the leader's, so that the voter cannot follow
     */
    boolean addIfNotAhead(LearnerLink link, Zxid logEnd, int reportedEpoch) {
        if (reportedEpoch == AckEpoch.DO_NOT_COUNT) {
            if (!supporters.contains(link.sid)) {
                uncounted.add(link.sid);
            }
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

    /** Whether a voter has reported a newer history than the leader's. */
    boolean isOutdone() {
        return isOutdone;
    }

    private boolean isAheadOfUs(long reportedEpoch, Zxid logEnd) {
        return reportedEpoch > historyEpoch || (reportedEpoch == historyEpoch && logEnd.isAfter(historyEnd));
    }

    /**
     * Whether the learner's extra entries may be truncated. That holds for entries of the leader's currentEpoch on a server that is a voter
     * only in the pending configuration. Unless a committed member also has them, they were never committed (ADR 7).
     */
    private boolean mayBeCut(LearnerLink link, long reportedEpoch) {
        return reportedEpoch == historyEpoch
                && isVoter(link)
                && !link.has(Capabilities.REVERTED)
                && !membership.committed().isParticipant(link.sid);
    }

    void votedElsewhere(ServerId voter) {
        lost.add(voter);
        expectedUntilNanos = NOBODY_EXPECTED;
    }

    void unheard(ServerId voter) {
        lost.add(voter);
    }

    void votedForUs(ServerId voter) {
        lost.remove(voter);
    }

    /** Records that a learner has connected, whether or not it is a voter. */
    void came(LearnerLink link) {
        lost.remove(link.sid);
        expectedUntilNanos = isVoter(link) ? NOBODY_EXPECTED : expectedUntilNanos;
    }

    boolean isHopeless() {
        return !membership.active().isQuorum(voter -> !lost.contains(voter) && !uncounted.contains(voter));
    }

    /** The reason for stepping down when no quorum is possible. */
    String whyHopeless() {
        return "voters " + lost + " support another server or are down"
                + (uncounted.isEmpty() ? "" : ", and voters " + uncounted + " cannot be counted in this epoch")
                + "; the remaining voters are not a quorum";
    }

    /** Whether a voter is still expected to connect. */
    boolean isExpecting() {
        return expectedUntilNanos != NOBODY_EXPECTED;
    }

    void timePassed(Now now) {
        if (now.isAtOrAfter(expectedUntilNanos)) {
            expectedUntilNanos = NOBODY_EXPECTED;
        }
    }

    /** The time after which no voter is expected anymore; {@link #NOBODY_EXPECTED} if none is expected. */
    long deadlineNanos() {
        return expectedUntilNanos;
    }
}

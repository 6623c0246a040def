package io.matriarch.core.election;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;

/**
 * A candidate, and how recent its history is.
 *
 * @param leader the candidate
 * @param zxid the last zxid in the candidate's log
 * @param peerEpoch the candidate's currentEpoch
 */
public record Vote(ServerId leader, Zxid zxid, long peerEpoch) {
    /** The vote of a looking observer. It names no candidate and is lower than every other vote (ELECTION-3.2). */
    public static final Vote OF_OBSERVER =
            new Vote(new ServerId(Long.MIN_VALUE), new Zxid(Long.MIN_VALUE), Long.MIN_VALUE);

    /** The vote of a server that may have lost its disk. It is not counted, but looking servers respond to it (ZAB-21). */
    public static final Vote OF_EMPTY_VOTER = ofNonVoter(Zxid.NONE, -1);

    /**
     * The vote of a looking server that will follow but is not a voter or not a candidate. It names no candidate and carries the server's
     * own history (ELECTION-3.2).
     */
    public static Vote ofNonVoter(Zxid zxid, long peerEpoch) {
        return new Vote(OF_OBSERVER.leader(), zxid, peerEpoch);
    }

    /** A vote for the algorithms that have no peerEpoch. Such votes are ordered by zxid, then by server id. */
    public static Vote ofZxid(ServerId leader, Zxid zxid) {
        return new Vote(leader, zxid, zxid.epoch());
    }

    /**
     * Converts this vote for the algorithms that have no peerEpoch, by raising the zxid to at least (peerEpoch, 0). Otherwise a server that
     * adopted a short history in a new epoch would lose to one with a long history from an old epoch, which the others must reject as
     * leader.
     */
    public Vote withEpochInZxid() {
        Zxid beginning = Zxid.of(peerEpoch, 0);
        return ofZxid(leader, zxid.isAfter(beginning) ? zxid : beginning);
    }

    /** Whether this vote names no candidate: the sender is not a voter, or cannot lead and knows no other candidate yet. */
    public boolean isAbstention() {
        return leader.equals(OF_OBSERVER.leader());
    }

    static Vote of(Notification n) {
        return new Vote(n.leader(), n.zxid(), n.peerEpoch());
    }

    /** Compares by peerEpoch, then zxid, then server id (ELECTION-3.3). */
    public boolean isGreaterThan(Vote other) {
        if (peerEpoch != other.peerEpoch) {
            return peerEpoch > other.peerEpoch;
        }
        if (!zxid.equals(other.zxid)) {
            return zxid.isAfter(other.zxid);
        }
        return leader.compareTo(other.leader) > 0;
    }

    /** The comparison step that makes this vote greater than {@code other}. */
    public TraceEvent.VoteRule ruleOver(Vote other) {
        if (peerEpoch != other.peerEpoch) {
            return TraceEvent.VoteRule.HIGHER_EPOCH;
        }
        return zxid.equals(other.zxid) ? TraceEvent.VoteRule.HIGHER_SERVER_ID : TraceEvent.VoteRule.HIGHER_ZXID;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Vote that
                && that.leader.equals(leader)
                && that.zxid.equals(zxid)
                && that.peerEpoch == peerEpoch;
    }

    @Override
    public int hashCode() {
        return 31 * (31 * leader.hashCode() + zxid.hashCode()) + Long.hashCode(peerEpoch);
    }

    /** Converts this vote to its trace form. */
    public TraceEvent.Vote inRound(long round) {
        return new TraceEvent.Vote(peerEpoch, zxid, leader, round);
    }
}

package io.matriarch.core.port;

import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.Locale;

/**
 * What the core tells about itself, typed. The host prints one line each, at {@link #level()}, in the words of {@link
 * #sentence()}; its election journal keeps what tells of elections.
 */
public sealed interface TraceEvent {
    /** ERROR this server stops; WARN an operator can act; INFO a few an hour; DEBUG per link; TRACE per message. */
    enum Level {
        ERROR,
        WARN,
        INFO,
        DEBUG,
        TRACE
    }

    enum Topic {
        ELECTION,
        ZAB,
        SESSION,
        STORAGE
    }

    default Level level() {
        return Level.INFO;
    }

    default Topic topic() {
        return Topic.ELECTION;
    }

    /**
     * What happened, as one sentence without its subject, which is this server: {@code "leads epoch 5"}. The facts that an operator
     * searches a log for have one form everywhere: {@code server 2}, {@code epoch 5}, {@code round 7}, {@code 0x500000003} for a
     * zxid, {@code session 0x1000a}, {@code host:port}. What came from outside may stand in it as it came: the host escapes it.
     */
    String sentence();

    // What an event is of, and at which level it is told, where these are not the election and INFO.

    sealed interface OfZab extends TraceEvent {
        @Override
        default Topic topic() {
            return Topic.ZAB;
        }
    }

    sealed interface OfSession extends TraceEvent {
        @Override
        default Topic topic() {
            return Topic.SESSION;
        }
    }

    sealed interface OfStorage extends TraceEvent {
        @Override
        default Topic topic() {
            return Topic.STORAGE;
        }
    }

    sealed interface AtDebug extends TraceEvent {
        @Override
        default Level level() {
            return Level.DEBUG;
        }
    }

    sealed interface AtWarn extends TraceEvent {
        @Override
        default Level level() {
            return Level.WARN;
        }
    }

    /** A vote as people read it: (epoch, zxid, sid), and the round in which it was cast. */
    record Vote(long peerEpoch, Zxid zxid, ServerId leader, long round) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Vote that
                    && that.peerEpoch == peerEpoch
                    && that.zxid.equals(zxid)
                    && that.leader.equals(leader)
                    && that.round == round;
        }

        @Override
        public int hashCode() {
            return 31 * (31 * (31 * Long.hashCode(peerEpoch) + zxid.hashCode()) + leader.hashCode())
                    + Long.hashCode(round);
        }

        @Override
        public String toString() {
            return "(" + peerEpoch + ", " + zxid + ", " + leader + ") in round " + round;
        }

        /** The same in words, and {@code nobody} for the vote of a server that only asks. */
        String words() {
            return leader.value() < 0
                    ? "nobody in round " + round
                    : "server " + leader + " with epoch " + peerEpoch + " and "
                            + (zxid.equals(Zxid.NONE) ? "no history" : zxid.toString()) + " in round " + round;
        }
    }

    /** Why one vote beats another (ELECTION-3.3). */
    enum VoteRule {
        HIGHER_EPOCH("higher epoch"),
        HIGHER_ZXID("same epoch, higher zxid"),
        HIGHER_SERVER_ID("same epoch and zxid, higher server id"),
        NEW_ROUND("newer round, vote reset"),
        ESTABLISHED_LEADER("joins an established leader");

        private final String words;

        VoteRule(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }
    }

    /** What ended the wait for further votes (ELECTION-3.7, ELECTION-F1 to ELECTION-F3, ELECTION-3.8). */
    enum DecisionRule {
        ALL_HEARD("all voters responded and none has a better vote", " (ELECTION-F1)"),
        REST_DOWN("the remaining voters are known to be down", " (ELECTION-F2)"),
        WAIT_OVER("the final wait passed without a better vote", " (ELECTION-F3)"),
        LEADER_WORD("the leader and a quorum confirmed it", ""),
        DESIGNATED("the previous leader designated it", "");

        private final String words;
        private final String clause;

        DecisionRule(String words, String clause) {
            this.words = words;
            this.clause = clause;
        }

        /** With the clause of the protocol, for those who study an election. */
        public String words() {
            return words + clause;
        }
    }

    record RoleChanged(PeerState from, PeerState to, String reason) implements TraceEvent {
        @Override
        public Level level() {
            return from == PeerState.LEADING ? Level.INFO : Level.DEBUG;
        }

        @Override
        public String sentence() {
            return from == PeerState.LEADING
                    ? "is no longer the leader: " + reason
                    : "changes state from " + from.name().toLowerCase(Locale.ROOT) + " to " + to.name().toLowerCase(Locale.ROOT) + ": " + reason;
        }
    }

    record ElectionStarted(long round, Vote ownVote, String trigger) implements TraceEvent {
        @Override
        public String sentence() {
            return "looks for a leader in round " + round + ": " + trigger;
        }
    }

    record VoteReceived(ServerId from, PeerState state, Vote vote) implements AtDebug {
        @Override
        public String sentence() {
            return "receives from server " + from + " (" + state.name().toLowerCase(Locale.ROOT) + ") a vote for "
                    + vote.words();
        }
    }

    record VoteChanged(Vote from, Vote to, VoteRule rule, ServerId because) implements AtDebug {
        @Override
        public String sentence() {
            return "changes its vote to " + to.words() + " because of server " + because + ": " + rule.words();
        }
    }

    /** Dialling {@code peer} was refused: no process listens there, and none is waited for (ELECTION-F2). */
    record PeerKnownDown(ServerId peer) implements AtDebug {
        @Override
        public String sentence() {
            return "considers server " + peer + " down: connection refused";
        }
    }

    record QuorumAgreed(Vote vote, int votes, int voters) implements AtDebug {
        @Override
        public String sentence() {
            return "sees " + votes + " of " + voters + " voters agree on " + vote.words();
        }
    }

    record LeaderDecided(Vote vote, PeerState as, DecisionRule rule, long millisSinceStart) implements TraceEvent {
        @Override
        public String sentence() {
            String role = as == PeerState.LEADING
                    ? "is elected"
                    : (as == PeerState.OBSERVING ? "will observe server " : "will follow server ") + vote.leader();
            return role + ", in round " + vote.round() + " after " + millisSinceStart + " ms: " + rule.words;
        }
    }

    /** A decision or a candidacy was given up; {@code reason} says why. */
    record DecisionDropped(Vote vote, String reason) implements TraceEvent {
        @Override
        public String sentence() {
            return "stops supporting server " + vote.leader() + " in round " + vote.round() + ": " + reason;
        }
    }

    /**
     * {@code leader} was elected, and this server could not follow it in time: it votes as if that one were down, for so many rounds
     * or until nobody else could be elected for a while.
     *
     * @param problem what the quorum port of {@code leader} does
     * @param failures how often that happened since it was followed last
     */
    record LeaderUnreachable(ServerId leader, long triedMillis, String problem, int failures, int rounds)
            implements TraceEvent {
        @Override
        public Level level() {
            return Integer.bitCount(failures) == 1 ? Level.WARN : Level.DEBUG;
        }

        @Override
        public String sentence() {
            return "could not follow server " + leader + ", the elected leader, within " + triedMillis + " ms: " + problem + "; it votes for other servers in the next " + rounds
                    + " rounds. Check that the leader's quorum port (the first port in its server.N line)" + " is reachable from this server";
        }
    }

    /** {@code vote} would have been adopted, but for this: its leader could not be followed lately. Told once in a round. */
    record VotePassedOver(Vote vote) implements AtDebug {
        @Override
        public String sentence() {
            return "ignores a vote for " + vote.words() + ": that server was recently unreachable as leader";
        }
    }

    /** This server was elected, and no quorum connected to it: it lets others lead for so many rounds, if they can. */
    record LeaderNotFollowed(long waitedMillis, int failures, int rounds) implements TraceEvent {
        @Override
        public Level level() {
            return Integer.bitCount(failures) == 1 ? Level.WARN : Level.DEBUG;
        }

        @Override
        public String sentence() {
            return "was elected, but no quorum connected to it within " + waitedMillis
                    + " ms; it votes for other servers in the next " + rounds
                    + " rounds. Check that its quorum port (the first port in its server.N line)" + " is reachable from the other servers";
        }
    }

    /**
     * This server does not vote for itself any more, since it cannot listen for those who would follow it, or does so again.
     *
     * @param problem why not, and what to do; empty if it can
     */
    record CandidacyChanged(boolean isCandidate, String problem) implements TraceEvent {
        @Override
        public Level level() {
            return isCandidate ? Level.INFO : Level.WARN;
        }

        @Override
        public String sentence() {
            return isCandidate
                    ? "can lead again: its quorum port is free"
                    : "does not stand for leader while its quorum port is unavailable: " + problem;
        }
    }

    /** discovery, synchronization, broadcast: the phases of Zab, on a leader or a learner. */
    record PhaseEntered(String phase, long epoch) implements TraceEvent {
        @Override
        public Level level() {
            return phase.equals("broadcast") ? Level.INFO : Level.DEBUG;
        }

        @Override
        public String sentence() {
            return phase.equals("broadcast")
                    ? "serves clients in epoch " + epoch
                    : "enters " + phase + " of epoch " + epoch;
        }
    }

    /** The leader's NEWLEADER was acknowledged by a quorum: it leads {@code epoch} from now on. */
    record LeaderEstablished(long epoch, Zxid history, long millisSinceElection) implements TraceEvent {
        @Override
        public String sentence() {
            return "leads epoch " + epoch + " starting at " + history + ", " + millisSinceElection
                    + " ms after its election";
        }
    }

    /** A server that served behind {@code leader} does not any more; it heard of it so long ago. */
    record LeaderLost(ServerId leader, long millisSinceHeard, String reason) implements TraceEvent {
        @Override
        public String sentence() {
            return "loses its leader, server " + leader + ", last contact " + millisSinceHeard + " ms ago: " + why();
        }

        /** The reason, without naming the leader again. */
        public String why() {
            String again = "lost server " + leader + " (leader): ";
            return reason.startsWith(again) ? reason.substring(again.length()) : reason;
        }
    }

    /** The first time that this server, while it serves, sees a transaction of {@code epoch} committed. */
    record FirstCommit(long epoch, Zxid zxid) implements AtDebug {
        @Override
        public String sentence() {
            return "commits the first transaction of epoch " + epoch + ", " + zxid;
        }
    }

    /** The leader went into {@code epoch} with those who follow it, without an election (ZAB-5). */
    record EpochRolledOver(long epoch, Zxid history, long millis) implements TraceEvent {
        @Override
        public String sentence() {
            return "rolls over to epoch " + epoch + " without an election, starting at " + history + ", after " + millis
                    + " ms";
        }
    }

    /** All up to {@code last} is committed, and {@code successor} is to lead: the others were told so. */
    record LeadHandedOver(ServerId successor, Zxid last) implements TraceEvent {
        @Override
        public String sentence() {
            return "hands over to server " + successor + "; all transactions up to " + last + " are committed";
        }
    }

    record LearnerSynced(ServerId learner, String how, Zxid upTo) implements OfZab {
        @Override
        public String sentence() {
            return "has synchronized server " + learner + " up to " + upTo + " using " + how.toUpperCase(Locale.ROOT);
        }
    }

    /** A configuration of the ensemble is agreed, to this server's knowledge. */
    record ConfigurationAgreed(long version, int members) implements OfZab {
        @Override
        public String sentence() {
            return "has committed configuration " + new Zxid(version) + " with " + members
                    + (members == 1 ? " server" : " servers");
        }
    }

    record LinkClosed(LinkId link, String who, String reason) implements OfZab, AtDebug {
        @Override
        public String sentence() {
            return "closes the connection of " + who + ": " + reason;
        }
    }

    record SessionOpened(long sessionId, int timeoutMillis) implements OfSession, AtDebug {
        @Override
        public String sentence() {
            return "opens session 0x" + Long.toHexString(sessionId) + " with a timeout of " + timeoutMillis + " ms";
        }
    }

    record SessionClosed(long sessionId, String reason) implements OfSession, AtDebug {
        @Override
        public String sentence() {
            return "closes session 0x" + Long.toHexString(sessionId) + ": " + reason;
        }
    }

    /** A session that only its server knew is being made known to all. */
    record SessionMadeGlobal(long sessionId) implements OfSession, AtDebug {
        @Override
        public String sentence() {
            return "upgrades local session 0x" + Long.toHexString(sessionId) + " to a global session";
        }
    }

    /**
     * A client asked for what nobody could read: the transaction would have had {@code sizeBytes} at least. It was told so;
     * {@code jute.maxbuffer}, the same on all servers, decides the limit.
     *
     * @param opcode what it asked for, such as 14 for multi
     */
    record WriteTooLong(long sessionId, int opcode, long sizeBytes, int limitBytes) implements OfSession, AtWarn {
        @Override
        public String sentence() {
            return "refuses a write of session 0x" + Long.toHexString(sessionId) + " (operation " + opcode
                    + "): the transaction would be at least " + sizeBytes + " bytes, and the limit is " + limitBytes + "; send smaller writes, or raise jute.maxbuffer on all servers and clients";
        }
    }

    /**
     * A write goes beyond a quota, as the first since one was within it. It is refused if the limit is hard and quotas are
     * enforced ({@code enforceQuota}).
     *
     * @param path of the znode with the quota
     * @param unit what is limited: bytes or znodes
     * @param usage what there would be
     */
    record QuotaExceeded(String path, String unit, boolean isHard, long usage, long limit)
            implements OfSession, AtWarn {
        @Override
        public String sentence() {
            return "detects a write that takes " + path + " beyond its " + (isHard ? "hard" : "soft") + " quota: " + usage + " " + unit
                    + ", and the limit is " + limit + "; delete data under that path, or raise the quota with setquota";
        }
    }

    /** Clients are served without a quorum, for reading, from now on or no more. */
    record ReadOnlyChanged(boolean isReadOnly) implements OfSession {
        @Override
        public String sentence() {
            return isReadOnly
                    ? "has no quorum and enters read-only mode"
                    : "leaves read-only mode";
        }
    }

    record SnapshotTaken(Zxid zxid, boolean isFinished) implements OfStorage {
        @Override
        public String sentence() {
            return (isFinished ? "has written" : "starts") + " a snapshot at " + zxid;
        }
    }

    /** An operator had the database replaced by another, which is served now. */
    record DatabaseRestored(Zxid zxid) implements OfStorage {
        @Override
        public String sentence() {
            return "serves the restored database, starting at " + zxid;
        }
    }

    /** An operator wanted to have the database replaced, and it was not. */
    record DatabaseNotRestored(String reason) implements OfStorage, AtWarn {
        @Override
        public String sentence() {
            return "did not restore the database: " + reason;
        }
    }

    /** A restore is on this server's disk, and it is not known yet whether the ensemble has adopted it. */
    record RestoreOutcomeUnknown(String reason) implements OfStorage, AtWarn {
        @Override
        public String sentence() {
            return "does not know whether the restore took effect: " + reason;
        }
    }

    /** After this transaction the tree was not the one that its digest tells of (ZAB-6.2); {@code consequence} follows. */
    record DigestMismatch(Zxid zxid, String consequence) implements OfStorage, AtWarn {
        @Override
        public String sentence() {
            return "has another tree after " + zxid + " than the leader (digest mismatch), and is " + consequence;
        }
    }

    /** A member's history belongs to another ensemble than this server's. */
    record ForeignHistory(ServerId peer, EnsembleId theirs, EnsembleId ours) implements AtWarn {
        @Override
        public String sentence() {
            return "has data of ensemble " + ours + ", but server " + peer + " belongs to another ensemble, " + theirs
                    + ". Neither server discards its data for the other's, so they do not form a quorum together. Decide which"
                    + " data to keep. Stop the servers that have the other data and move their version-2 directories away. Then"
                    + " start them one at a time, each after the previous one serves";
        }
    }

    /** Something of the host that is worth a line and asks for nothing; like a {@link Warning}, it has a subject of its own. */
    record Notice(Topic topic, String text) implements TraceEvent {
        @Override
        public String sentence() {
            return text;
        }
    }

    /** Something an operator should know; {@code text} says what, where, and what to do. */
    record Warning(Topic topic, String text) implements AtWarn {
        @Override
        public String sentence() {
            return text;
        }
    }
}

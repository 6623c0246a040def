package io.matriarch.core.election;

import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.Map;
import java.util.Set;
import net.bytebuddy.asm.Advice;

/** Defects of elections that are more than another answer: code that {@code io.matriarch.sim.Defect} puts into methods. */
@SuppressWarnings("UnusedVariable") // what is assigned is an argument, a field or the answer of the method
public final class ElectionDefects {
    private ElectionDefects() {}

    /** In SettledVotes.leaderNamedIn: that others say it leads is enough. */
    public static final class AnyonesWord {
        @Advice.OnMethodExit
        static void end(
                @Advice.This SettledVotes votes,
                @Advice.Argument(0) ReceivedVote word,
                @Advice.Return(readOnly = false) Decision decision) {
            if (decision == null
                    && votes.get(word.vote().leader()) == null
                    && votes.isBacked(new ReceivedVote(
                            PeerState.LEADING, word.vote(), word.round(), word.version(), word.isOfZooKeeper()))) {
                decision = new Decision(word.vote(), word.round(), TraceEvent.DecisionRule.LEADER_WORD);
            }
        }
    }

    /** In RoundVotes.isElected: that every voter answered is enough. */
    public static final class EverybodyAnswered {
        @Advice.OnMethodExit
        static void end(
                @Advice.FieldValue("verifier") QuorumVerifier verifier,
                @Advice.FieldValue("self") ServerId self,
                @Advice.FieldValue("heard") Map<ServerId, ReceivedVote> heard,
                @Advice.Return(readOnly = false) boolean isElected) {
            isElected |= heard.size() + (verifier.isVoter(self) ? 1 : 0)
                    >= verifier.voters().size();
        }
    }

    /** In FastElectionAttempt.recordSettledVote: the first such word of each server is only noted. */
    public static final class PassedOverOnce {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean begin(
                @Advice.Argument(0) ServerId from,
                @Advice.Argument(1) ReceivedVote word,
                @Advice.FieldValue("election") FastLeaderElection election,
                @Advice.FieldValue("roundVotes") RoundVotes heard,
                @Advice.FieldValue("settledVotes") SettledVotes settledVotes) {
            boolean isFirst = word.round() == election.round() && settledVotes.get(from) == null;
            if (isFirst) {
                heard.put(from, word);
                settledVotes.put(from, word);
            }
            return isFirst;
        }

        @Advice.OnMethodExit
        static void end(@Advice.Enter boolean isSkipped, @Advice.Return(readOnly = false) RecordedInput input) {
            if (isSkipped) {
                input = RecordedInput.FACTS;
            }
        }
    }

    /** In FastElectionAttempt.recordLookingVote: who has no vote, to its own knowledge, hears no votes. */
    public static final class OnlyVotersVote {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean begin(
                @Advice.FieldValue("verifier") QuorumVerifier verifier, @Advice.FieldValue("self") ServerId self) {
            return !verifier.isVoter(self);
        }

        @Advice.OnMethodExit
        static void end(@Advice.Enter boolean isSkipped, @Advice.Return(readOnly = false) RecordedInput input) {
            if (isSkipped) {
                input = RecordedInput.FACTS;
            }
        }
    }

    /** In Election.beginRound. */
    public static final class TimedByLastRound {
        @Advice.OnMethodExit
        static void end(
                @Advice.Argument(0) Now now, @Advice.FieldValue(value = "sinceNanos", readOnly = false) long since) {
            since = now.nanos();
        }
    }

    /** In Election.notification. */
    public static final class WithoutForm {
        @Advice.OnMethodExit
        static void end(@Advice.Return(readOnly = false) Notification n) {
            n = new Notification(n.state(), n.leader(), n.zxid(), n.round(), n.peerEpoch(), 0, n.config());
        }
    }

    /** In CandidateFilter.abstention. */
    public static final class ForAnyHistory {
        @Advice.OnMethodExit
        static void end(@Advice.Return(readOnly = false) Vote vote) {
            vote = Vote.ofNonVoter(Zxid.ZERO, 0);
        }
    }

    /** In Candidates.beats. */
    public static final class EpochIgnored {
        @Advice.OnMethodExit
        static void end(
                @Advice.This CandidateFilter candidates,
                @Advice.FieldValue("verifier") QuorumVerifier verifier,
                @Advice.Argument(0) Vote vote,
                @Advice.Argument(1) Vote other,
                @Advice.Return(readOnly = false) boolean beats) {
            Vote second = new Vote(other.leader(), other.zxid(), 0);
            beats = verifier.weight(vote.leader()) > 0
                    && new Vote(vote.leader(), vote.zxid(), 0).isGreaterThan(second)
                    && !candidates.isPassedOver(vote.leader());
        }
    }

    /** In Decision.servingIn. */
    public static final class TellsOldEpoch {
        @Advice.OnMethodExit
        static void end(@Advice.This Decision decision, @Advice.Return(readOnly = false) Decision told) {
            told = decision;
        }
    }

    /** In Announcements.toldUnasked. */
    public static final class ObserversToo {
        @Advice.OnMethodExit
        static void end(
                @Advice.FieldValue("election") FastLeaderElection election,
                @Advice.Return(readOnly = false) Set<ServerId> told) {
            told = election.membership().committed().members().keySet();
        }
    }
}

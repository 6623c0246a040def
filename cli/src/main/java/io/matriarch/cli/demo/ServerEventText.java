package io.matriarch.cli.demo;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.election.PeerState;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats a server's trace events as text. The caller prefixes the server's name. */
final class ServerEventText {
    private ServerEventText() {}

    /** Returns the text for {@code event}, or null if the demo does not show it. */
    static @Nullable String of(long sid, TraceEvent event) {
        return switch (event) {
            case TraceEvent.ElectionStarted e ->
                "votes for itself " + vote(e.ownVote()) + " in round " + e.round() + ": " + e.trigger();
            case TraceEvent.VoteChanged e -> "adopts vote " + vote(e.to()) + reason(e);
            case TraceEvent.QuorumAgreed e ->
                "sees a quorum for " + vote(e.vote()) + ": " + e.votes() + " of " + e.voters() + " votes";
            case TraceEvent.LeaderDecided e -> decided(e);
            case TraceEvent.DecisionDropped e -> "abandons its decision for " + vote(e.vote()) + ": " + e.reason();
            case TraceEvent.PhaseEntered e -> "enters " + e.phase() + (e.epoch() > 0 ? " of epoch " + e.epoch() : "");
            case TraceEvent.LeaderEstablished e ->
                "is the leader of epoch " + e.epoch() + ", starting from zxid " + e.history();
            case TraceEvent.EpochRolledOver e ->
                "continues as the leader in epoch " + e.epoch() + ", starting from zxid " + e.history();
            case TraceEvent.LearnerSynced e -> synced(sid, e);
            case TraceEvent.DigestMismatch e ->
                "has a digest mismatch at zxid " + e.zxid() + " and is " + e.consequence();
            case TraceEvent.Warning e -> "warns: " + e.text();
            default -> null;
        };
    }

    /** Returns whether the event is highlighted in the output. */
    static boolean isTurningPoint(TraceEvent event) {
        return event instanceof TraceEvent.LeaderEstablished || event instanceof TraceEvent.QuorumAgreed;
    }

    /** Formats a vote as (epoch, zxid, server id). */
    static String vote(TraceEvent.Vote vote) {
        return "(" + vote.peerEpoch() + ", " + vote.zxid() + ", " + vote.leader() + ")";
    }

    private static String reason(TraceEvent.VoteChanged e) {
        return switch (e.rule()) {
            case NEW_ROUND -> ": server " + e.because() + " is in a newer round, " + e.to().round();
            case ESTABLISHED_LEADER -> " of the established leader";
            default -> " from server " + e.because() + ": " + e.rule().words();
        };
    }

    private static String decided(TraceEvent.LeaderDecided e) {
        String role = e.as() == PeerState.LEADING
                ? "decides to lead"
                : "decides to follow server " + e.vote().leader();
        return role + " after " + e.millisSinceStart() + " ms: " + e.rule().words();
    }

    /** Only the leader's event is shown, because the learner reports the same synchronization. */
    private static @Nullable String synced(long sid, TraceEvent.LearnerSynced e) {
        return e.learner().value() == sid
                ? null
                : "synchronizes server " + e.learner() + " up to " + e.upTo() + " ("
                        + e.how().toUpperCase(Locale.ROOT) + ")";
    }
}

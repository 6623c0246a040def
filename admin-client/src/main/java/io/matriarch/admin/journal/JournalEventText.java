package io.matriarch.admin.journal;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.journal.JournalEntry;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats journal events as text. The caller prefixes the server id. */
final class JournalEventText {
    private JournalEventText() {}

    /** Returns the text for {@code event} on server {@code sid}, or null if the event is in the vote table or is not shown. */
    static @Nullable String of(long sid, Record event) {
        return switch (event) {
            case JournalEntry e -> of(e);
            case TraceEvent.LeaderLost e ->
                "loses its leader " + e.leader() + " (last contact " + e.millisSinceHeard() + " ms earlier): "
                        + e.reason();
            case TraceEvent.RoleChanged e -> Phase.isResignation(e) ? "steps down: " + e.reason() : null;
            case TraceEvent.ElectionStarted e -> started(e);
            case TraceEvent.VoteChanged e ->
                "adopts the vote for " + e.to().leader() + " from server " + e.because() + ": "
                        + e.rule().words();
            case TraceEvent.VoteReceived _ -> null;
            case TraceEvent.PeerKnownDown e -> "finds that server " + e.peer() + " is down: connection refused";
            case TraceEvent.QuorumAgreed e ->
                "sees a quorum for " + e.vote().leader() + ": " + e.votes() + " of " + e.voters() + " votes";
            case TraceEvent.LeaderDecided e -> decided(e);
            case TraceEvent.DecisionDropped e ->
                "abandons its decision for " + e.vote().leader() + ": " + e.reason();
            case TraceEvent.LeaderUnreachable e ->
                "skips server " + e.leader() + ", which was elected but could not be followed for " + e.triedMillis()
                        + " ms: " + e.problem();
            case TraceEvent.LeaderNotFollowed e ->
                "withdraws as a candidate: no server connected to its quorum port within " + e.waitedMillis() + " ms";
            case TraceEvent.VotePassedOver e ->
                "skips server " + e.vote().leader() + ", which it recently failed to follow";
            case TraceEvent.VoteDeferred e ->
                "defers the vote for " + e.vote().leader() + " from server " + e.from() + ": a quorum has agreed on "
                        + e.leader();
            case TraceEvent.CandidacyChanged e -> e.sentence();
            case TraceEvent.PhaseEntered e ->
                e.phase().equals("broadcast")
                        ? "starts serving in epoch " + e.epoch()
                        : "enters " + e.phase() + " of epoch " + e.epoch();
            case TraceEvent.LeaderEstablished e ->
                "is the leader of epoch " + e.epoch() + ", starting from zxid " + e.history();
            case TraceEvent.LearnerSynced e -> synced(sid, e);
            case TraceEvent.FirstCommit e -> "sees the first write of epoch " + e.epoch() + " committed, " + e.zxid();
            case TraceEvent.EpochRolledOver e ->
                "continues as the leader in epoch " + e.epoch() + " without an election, starting from zxid "
                        + e.history();
            case TraceEvent.LeadHandedOver e ->
                "transfers leadership to server " + e.successor() + ", last committed zxid " + e.last();
            case TraceEvent.Warning e -> "warns: " + e.text();
            default -> "reports: " + event; // an event type added by a later release
        };
    }

    private static @Nullable String of(JournalEntry entry) {
        if (entry instanceof JournalEntry.Started e) {
            return "starts with last zxid " + zxid(e.lastLogged()) + " in epoch " + e.currentEpoch();
        } else if (entry instanceof JournalEntry.Stopped e) {
            return "stops: " + e.reason();
        }
        return null;
    }

    private static String started(TraceEvent.ElectionStarted e) {
        return e.ownVote().leader().value() < 0
                ? "queries the other servers for the leader"
                : "votes for itself " + vote(e.ownVote()) + " in round " + e.round();
    }

    private static String decided(TraceEvent.LeaderDecided e) {
        String role = e.as() == PeerState.LEADING
                ? "decides to lead"
                : "decides to " + (e.as() == PeerState.OBSERVING ? "observe " : "follow ")
                        + e.vote().leader();
        return role + ": " + e.rule().words();
    }

    /** Only the leader's event is shown, because the learner reports the same synchronization. */
    private static @Nullable String synced(long sid, TraceEvent.LearnerSynced e) {
        return e.learner().value() == sid
                ? null
                : "synchronizes server " + e.learner() + " up to " + e.upTo() + " ("
                        + e.how().toUpperCase(Locale.ROOT) + ")";
    }

    /** Formats a vote as (epoch, zxid, server id). */
    static String vote(TraceEvent.Vote vote) {
        return "(" + vote.peerEpoch() + ", " + zxid(vote.zxid()) + ", " + vote.leader() + ")";
    }

    static String zxid(Zxid zxid) {
        return zxid.equals(Zxid.NONE) ? "none" : zxid.toString();
    }
}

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
        if (event instanceof JournalEntry e) {
            return of(e);
        } else if (event instanceof TraceEvent.LeaderLost e) {
            return "loses its leader " + e.leader() + " (last contact " + e.millisSinceHeard() + " ms earlier): "
                    + e.reason();
        } else if (event instanceof TraceEvent.RoleChanged e) {
            return Phase.isResignation(e) ? "steps down: " + e.reason() : null;
        } else if (event instanceof TraceEvent.ElectionStarted e) {
            return started(e);
        } else if (event instanceof TraceEvent.VoteChanged e) {
            return "adopts the vote for " + e.to().leader() + " from server " + e.because() + ": "
                    + e.rule().words();
        } else if (event instanceof TraceEvent.VoteReceived) {
            return null;
        } else if (event instanceof TraceEvent.PeerKnownDown e) {
            return "finds that server " + e.peer() + " is down: connection refused";
        } else if (event instanceof TraceEvent.QuorumAgreed e) {
            return "sees a quorum for " + e.vote().leader() + ": " + e.votes() + " of " + e.voters() + " votes";
        } else if (event instanceof TraceEvent.LeaderDecided e) {
            return decided(e);
        } else if (event instanceof TraceEvent.DecisionDropped e) {
            return "abandons its decision for " + e.vote().leader() + ": " + e.reason();
        } else if (event instanceof TraceEvent.LeaderUnreachable e) {
            return "skips server " + e.leader() + ", which was elected but could not be followed for " + e.triedMillis()
                    + " ms: " + e.problem();
        } else if (event instanceof TraceEvent.LeaderNotFollowed e) {
            return "withdraws as a candidate: no server connected to its quorum port within " + e.waitedMillis()
                    + " ms";
        } else if (event instanceof TraceEvent.VotePassedOver e) {
            return "skips server " + e.vote().leader() + ", which it recently failed to follow";
        } else if (event instanceof TraceEvent.VoteDeferred e) {
            return "defers the vote for " + e.vote().leader() + " from server " + e.from() + ": a quorum has agreed on "
                    + e.leader();
        } else if (event instanceof TraceEvent.CandidacyChanged e) {
            return e.sentence();
        } else if (event instanceof TraceEvent.PhaseEntered e) {
            return e.phase().equals("broadcast")
                    ? "starts serving in epoch " + e.epoch()
                    : "enters " + e.phase() + " of epoch " + e.epoch();
        } else if (event instanceof TraceEvent.LeaderEstablished e) {
            return "is the leader of epoch " + e.epoch() + ", starting from zxid " + e.history();
        } else if (event instanceof TraceEvent.LearnerSynced e) {
            return synced(sid, e);
        } else if (event instanceof TraceEvent.FirstCommit e) {
            return "sees the first write of epoch " + e.epoch() + " committed, " + e.zxid();
        } else if (event instanceof TraceEvent.EpochRolledOver e) {
            return "continues as the leader in epoch " + e.epoch() + " without an election, starting from zxid "
                    + e.history();
        } else if (event instanceof TraceEvent.LeadHandedOver e) {
            return "transfers leadership to server " + e.successor() + ", last committed zxid " + e.last();
        } else if (event instanceof TraceEvent.Warning e) {
            return "warns: " + e.text();
        }
        return "reports: " + event; // an event type added by a later release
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

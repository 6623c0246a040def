package io.matriarch.admin.journal;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.journal.JournalEntry;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A leader change and its cause, as shown in the console.
 *
 * @param before the previous leader, or null if unknown
 * @param how the cause: "start", "killed", "silent", "lost", "stopped", "handed over" or "gave up"
 */
record LeaderChange(@Nullable Long before, @Nullable Long leader, String how) {
    /** If a connection closes within this time of the last message, the leader's process is assumed to have died. */
    private static final long SUDDEN_MILLIS = 300;

    static LeaderChange of(Election election) {
        Long before = Phase.previousLeader(election);
        return new LeaderChange(before, election.leader(), before == null ? "start" : end(election, before));
    }

    private static String end(Election election, long before) {
        boolean isStopped = election.before().stream()
                .filter(term -> term.sid() == before)
                .flatMap(term -> term.service().stream())
                .anyMatch(moment -> moment.event() instanceof JournalEntry.Stopped);
        if (isStopped) {
            return "stopped";
        } else if (election.isSuccession()) {
            return "handed over";
        } else if (Phase.ownEndMicros(election, before).isPresent()) {
            return "gave up";
        }
        boolean isKnown = election.before().stream().anyMatch(term -> term.sid() == before);
        boolean isSudden = election.moments().stream()
                .anyMatch(moment -> moment.event() instanceof TraceEvent.LeaderLost lost
                        && lost.millisSinceHeard() < SUDDEN_MILLIS
                        && !lost.reason().contains("silent"));
        return !isSudden ? "silent" : isKnown ? "killed" : "lost";
    }

    /** Returns whether the previous leader failed, as opposed to stopping or stepping down. */
    boolean isBreak() {
        return how.equals("killed") || how.equals("silent") || how.equals("lost");
    }

    /** Returns a headline that names the winner and the cause. It is in the past tense, because the winner may have failed since. */
    String describe(Election election) {
        if (election.establishedMicros() == null) {
            return "No leader has been elected yet.";
        }
        String who = leader == null ? "A server" : "Server " + leader;
        return before == null
                ? who + " became the leader at startup."
                : who + " became the leader because server " + before + " "
                        + switch (how) {
                            case "killed", "lost", "stopped" -> "was " + how;
                            case "silent" -> "stopped responding";
                            case "handed over" -> "transferred leadership";
                            case "gave up" -> "stepped down";
                            default -> how;
                        }
                        + ".";
    }

    /** Returns a sentence that explains why this server won. */
    String means(Election election) {
        if (election.establishedMicros() == null) {
            return "The servers have been looking for a leader since "
                    + Instants.full(election.firstLookMicros()).substring(11, 19) + " UTC.";
        } else if (election.isSuccession()) {
            return "The previous leader chose it, so no election was needed.";
        }
        String reason = leader == null ? "a quorum voted for it" : WhyLeads.reason(election, leader);
        return reason.substring(0, 1).toUpperCase(Locale.ROOT) + reason.substring(1) + ".";
    }
}

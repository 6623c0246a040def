package io.matriarch.server.metrics;

import io.matriarch.core.database.Overload;
import io.matriarch.core.database.OverloadLog;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * One cause of overload in the response to {@code peer}. It describes itself, so that a tool can show the causes of a newer server.
 *
 * @param cause the label of the cause in the metrics
 * @param count the occurrences since the server started
 * @param isRecent whether an occurrence within the last minute was worth a log line
 * @param isRoutine whether these are waits that a healthy server has too, and none of them was long recently
 * @param isAboutClient whether the log line can reveal a path, a session or a client's address
 * @param line the message of the latest occurrence; empty if it is not recent or is withheld
 */
public record OverloadCount(
        String cause,
        String description,
        long count,
        boolean isRecent,
        boolean isRoutine,
        boolean isAboutClient,
        String line) {
    /** Starts each count in the response of a standalone server, which is not one JSON object. */
    public static final String LINE_PREFIX = "overload: ";
    /** The warning of a server for as long as the leader does not synchronize it (ZAB-R39). */
    public static final String TOO_SMALL = "its heap is too small for the tree; delete znodes, or raise its -Xmx";

    private static final Set<Overload> WAITS = Set.of(Overload.REQUEST_DELAYED, Overload.RESPONSE_DELAYED);
    private static final Set<Overload> ABOUT_SERVERS = Set.of(
            Overload.COMMIT_DELAYED,
            Overload.SNAPSHOT_BEHIND,
            Overload.LEARNER_BEHIND,
            Overload.LEARNER_DROPPED,
            Overload.LEARNER_TOO_SMALL);

    /** Returns the causes that have occurred. Must be called on the event loop. */
    public static List<OverloadCount> of(OverloadLog log, long wallMillis) {
        return Arrays.stream(Overload.values())
                .filter(cause -> log.count(cause) > 0)
                .map(cause -> {
                    String line = log.recent(cause, wallMillis);
                    return new OverloadCount(
                            labelOf(cause),
                            describe(cause),
                            log.count(cause),
                            line != null,
                            line == null && WAITS.contains(cause),
                            !ABOUT_SERVERS.contains(cause),
                            line == null ? "" : line);
                })
                .toList();
    }

    /** Returns this count for a reader that may not see other clients' paths and sessions. */
    public OverloadCount redacted() {
        return isAboutClient ? new OverloadCount(cause, description, count, isRecent, isRoutine, true, "") : this;
    }

    static String labelOf(Overload cause) {
        return cause.name().toLowerCase(Locale.ROOT);
    }

    private static String describe(Overload cause) {
        return switch (cause) {
            case REQUEST_DELAYED -> "requests that waited for memory";
            case RESPONSE_DELAYED -> "responses that waited for memory or other large reads";
            case COMMIT_DELAYED -> "half ticks in which commits waited for a quorum or the disk";
            case SNAPSHOT_BEHIND -> "snapshots for which transactions waited";
            case TREE_FULL -> "writes rejected because the tree was full";
            case PROPOSALS_FULL -> "writes rejected because too much was uncommitted";
            case MULTI_TOO_LARGE -> "multis rejected as too large";
            case RESPONSE_TOO_LARGE -> "reads rejected as too large";
            case SESSIONS_FULL -> "sessions refused for lack of memory";
            case CONNECTIONS_FULL -> "connections refused for lack of memory";
            case DEADLINE_EXCEEDED -> "connections closed because a request timed out";
            case CLIENT_EVICTED -> "connections closed to free memory";
            case LEARNER_BEHIND -> "half ticks in which a learner lagged";
            case LEARNER_DROPPED -> "learners disconnected as too slow";
            case LEARNER_TOO_SMALL -> "synchronizations refused because a learner's heap was too small";
            default -> labelOf(cause).replace('_', ' ');
        };
    }
}

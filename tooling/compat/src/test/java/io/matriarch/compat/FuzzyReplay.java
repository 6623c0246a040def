package io.matriarch.compat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes the log lines of a ZooKeeper learner that replays transactions onto a ZooKeeper leader's snapshot. That snapshot can already
 * contain later transactions, so the learner can report a digest mismatch in which Matriarch has no part.
 */
final class FuzzyReplay {
    private static final Pattern RECEIVED = Pattern.compile("Getting a snapshot from leader (0x\\p{XDigit}+)");

    private FuzzyReplay() {}

    /** Returns {@code log} without those lines. {@code logs} are the logs of all servers, which show who sent a snapshot. */
    static List<String> removeFrom(List<String> log, Collection<List<String>> logs) {
        List<String> kept = new ArrayList<>();
        boolean isReplaying = false;
        for (String line : log) {
            Matcher received = RECEIVED.matcher(line);
            if (received.find()) {
                String sent = "send zxid of db as " + received.group(1) + ",";
                isReplaying = logs.stream().flatMap(List::stream).anyMatch(other -> other.contains(sent));
            } else if (line.contains("received NEWLEADER") || line.contains("LOOKING")) {
                isReplaying = false;
            }
            if (!isReplaying) {
                kept.add(line);
            }
        }
        return kept;
    }
}

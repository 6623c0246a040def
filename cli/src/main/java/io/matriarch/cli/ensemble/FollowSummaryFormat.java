package io.matriarch.cli.ensemble;

import static io.matriarch.cli.ensemble.VerifyReport.fields;

import io.matriarch.admin.verify.DigestDifference;
import io.matriarch.admin.verify.DigestDifference.Finding;
import io.matriarch.admin.verify.FollowSummary;
import io.matriarch.provision.check.RequiredHeap;
import io.matriarch.wire.text.Sizes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats the summary of {@code verify --for} as text and as JSON fields. See docs/reference/verify.md. */
final class FollowSummaryFormat {
    private FollowSummaryFormat() {}

    static String text(FollowSummary summary) {
        FollowSummary.Connections connections = summary.connections();
        FollowSummary.Traffic traffic = summary.traffic();
        FollowSummary.Digests digests = summary.digests();
        FollowSummary.Peak peak = summary.peak();
        List<String> lines = new ArrayList<>();
        lines.add("followed:        %s of %s"
                .formatted(duration(connections.followedMillis()), duration(connections.elapsedMillis())));
        lines.add("leader changes:  %,d".formatted(connections.leaderChanges()));
        lines.add("rejoins:         %,d, %,d after falling behind"
                .formatted(connections.rejoins(), connections.fellBehind()));
        lines.add("transactions:    %,d".formatted(traffic.transactions()));
        lines.add("  succeeded:     " + counts(traffic.operations()));
        lines.add("  inside multi:  " + counts(traffic.inMulti()));
        lines.add("  failed:        " + counts(traffic.failed()));
        lines.add("digests:         %,d compared, %,d equal".formatted(digests.compared(), digests.matched()));
        lines.add("not compared:    %,d without a digest, %,d during a snapshot, %,d invalid"
                .formatted(digests.withoutDigest(), traffic.fuzzy(), traffic.rejected()));
        lines.add("gaps:            %,d covered by a snapshot".formatted(traffic.gaps()));
        lines.add("differences:     " + differences(digests));
        digests.first().forEach(difference -> lines.add("  " + text(difference)));
        lines.add("largest tree:    %,d znodes, %s, %,d sessions"
                .formatted(peak.znodes(), Sizes.requiredMemory(peak.treeBytes()), peak.sessions()));
        lines.add(
                "heap needed:     at least -Xmx%dm, without connections and watches".formatted(heapBytes(peak) >> 20));
        lines.add(
                "Reads and watches are not visible to an observer. 'matriarch adopt' counts connections and watches.");
        return String.join("\n", lines);
    }

    static Map<String, @Nullable Object> json(FollowSummary summary) {
        Map<String, Long> differences = new LinkedHashMap<>();
        for (Finding finding : Finding.values()) {
            differences.put(key(finding), summary.digests().count(finding));
        }
        return fields(
                "kind", "summary",
                "elapsedMillis", summary.connections().elapsedMillis(),
                "followedMillis", summary.connections().followedMillis(),
                "leaderChanges", summary.connections().leaderChanges(),
                "rejoins", summary.connections().rejoins(),
                "fellBehind", summary.connections().fellBehind(),
                "transactions", summary.traffic().transactions(),
                "operations", summary.traffic().operations(),
                "inMulti", summary.traffic().inMulti(),
                "failed", summary.traffic().failed(),
                "compared", summary.digests().compared(),
                "matched", summary.digests().matched(),
                "withoutDigest", summary.digests().withoutDigest(),
                "duringSnapshot", summary.traffic().fuzzy(),
                "invalid", summary.traffic().rejected(),
                "gaps", summary.traffic().gaps(),
                "differences", differences,
                "firstDifferences",
                        summary.digests().first().stream()
                                .map(FollowSummaryFormat::json)
                                .toList(),
                "maxZnodes", summary.peak().znodes(),
                "maxTreeBytes", summary.peak().treeBytes(),
                "maxSessions", summary.peak().sessions(),
                "heapBytes", heapBytes(summary.peak()),
                "notVisible", List.of("reads", "watches"));
    }

    static String text(DigestDifference difference) {
        String finding = switch (difference.finding()) {
            case PASSING -> "passing, the digests matched again";
            case ENDED -> "lasting, but the digests matched again before the znodes were compared";
            case ZNODES_EQUAL -> "lasting, but the znodes were equal";
            case ZNODES_DIFFER -> "lasting, and the znodes DIFFERED";
            case FUZZY_SNAPSHOT -> "no digest matched after a snapshot that was taken during writes";
            case UNDECIDED -> "UNDECIDED, the znodes could not all be compared";
        };
        return difference.transactions() == 1
                ? "digest differed at %s: %s".formatted(difference.first(), finding)
                : "digest differed in %,d transactions from %s to %s: %s"
                        .formatted(difference.transactions(), difference.first(), difference.last(), finding);
    }

    static Map<String, @Nullable Object> json(DigestDifference difference) {
        return fields(
                "first", difference.first().toString(),
                "last", difference.last().toString(),
                "transactions", difference.transactions(),
                "outcome", key(difference.finding()));
    }

    private static String key(Finding finding) {
        return switch (finding) {
            case PASSING -> "passing";
            case ENDED -> "ended";
            case ZNODES_EQUAL -> "znodesEqual";
            case ZNODES_DIFFER -> "znodesDiffer";
            case FUZZY_SNAPSHOT -> "fuzzySnapshot";
            case UNDECIDED -> "undecided";
        };
    }

    private static String differences(FollowSummary.Digests digests) {
        if (digests.counts().isEmpty()) {
            return "none in the digests";
        }
        long different = digests.count(Finding.ZNODES_DIFFER);
        return "%,d passing, %,d lasting (%,d with different znodes), %,d after a fuzzy snapshot, %,d undecided"
                .formatted(
                        digests.count(Finding.PASSING),
                        digests.count(Finding.ENDED) + digests.count(Finding.ZNODES_EQUAL) + different,
                        different,
                        digests.count(Finding.FUZZY_SNAPSHOT),
                        digests.count(Finding.UNDECIDED));
    }

    private static long heapBytes(FollowSummary.Peak peak) {
        return RequiredHeap.of(peak.treeBytes(), peak.sessions());
    }

    private static String counts(Map<String, Long> counts) {
        return counts.isEmpty()
                ? "none"
                : counts.entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .map(entry -> "%,d %s".formatted(entry.getValue(), entry.getKey()))
                        .collect(Collectors.joining(", "));
    }

    private static String duration(long millis) {
        Duration time = Duration.ofMillis(millis);
        return "%dd %dh %dm %ds"
                .formatted(time.toDays(), time.toHoursPart(), time.toMinutesPart(), time.toSecondsPart())
                .replaceFirst("^(0[dhm] )+", "");
    }
}

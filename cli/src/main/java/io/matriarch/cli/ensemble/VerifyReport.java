package io.matriarch.cli.ensemble;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.admin.verify.Difference;
import io.matriarch.admin.verify.DigestDifference;
import io.matriarch.admin.verify.FollowSummary;
import io.matriarch.admin.verify.ServerComparison;
import io.matriarch.admin.verify.Verification;
import io.matriarch.admin.verify.VerifyListener;
import io.matriarch.cli.terminal.AnsiStyle;
import io.matriarch.cli.terminal.Wrapping;
import io.matriarch.server.json.Json;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.Escapes;
import io.matriarch.wire.text.Hex;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Prints the results of {@code verify} as text, or as one JSON object per line with a {@code kind} field. Zxids and digests are hexadecimal
 * strings, because many JSON parsers do not support 64-bit integers. Thread-safe, so that a shutdown hook can end the report.
 */
final class VerifyReport implements VerifyListener {
    /** The maximum number of differences printed per server. The rest are only counted. */
    static final int MAX_SHOWN = 10;

    private final PrintWriter out;
    private final Progress progress;
    private final boolean isJson;

    /** In a terminal, the details wait for the verdict. Scripts find the verdict in the last line. */
    private final boolean isVerdictFirst;

    private final List<String> details = new ArrayList<>();

    /** Whether the run has {@code --for}, and so gets a summary. */
    private final boolean isTimed;

    private Phase phase = Phase.STARTING;

    /** Whether any comparison has skipped data that this client may not read. */
    private volatile boolean isHiddenByAcls;

    private enum Phase {
        STARTING,
        /** An event has occurred during a timed run. Lines are printed at once, because the verdict may be days away. */
        FOLLOWING,
        CONCLUDING,
        /** The verdict has been printed, and nothing may follow it. */
        ENDED
    }

    VerifyReport(PrintWriter out, Progress progress, boolean isJson, boolean isTimed) {
        this.isVerdictFirst = AnsiStyle.isTerminal() && !isJson;
        this.out = out;
        this.progress = progress;
        this.isJson = isJson;
        this.isTimed = isTimed;
    }

    @Override
    public synchronized void joined(Join join) {
        String text = "joined %s, server %d, in epoch %d as observer %d; received %s, %,d znodes"
                .formatted(join.leader(), join.leaderSid(), join.epoch(), join.ownId(), join.method(), join.znodes());
        Map<String, @Nullable Object> fields = fields(
                "kind", "joined",
                "leader", join.leader().toString(),
                "sid", join.leaderSid(),
                "epoch", join.epoch(),
                "observer", join.ownId(),
                "znodes", join.znodes());
        if (phase == Phase.STARTING) {
            print(text, fields);
        } else {
            event(text, fields);
        }
    }

    @Override
    public void disconnected(String why) {
        event(why, fields("kind", "disconnected", "why", why));
    }

    @Override
    public void gap(Zxid after, Zxid upTo) {
        event(
                "gap: a snapshot replaces the transactions after %s, up to %s".formatted(after, upTo),
                fields("kind", "gap", "after", after.toString(), "zxid", upTo.toString()));
    }

    @Override
    public void truncated(Zxid zxid) {
        event(
                "the leader's history lacks %s, which an earlier leader sent: requesting a new snapshot"
                        .formatted(zxid),
                fields("kind", "truncated", "zxid", zxid.toString()));
    }

    @Override
    public synchronized void doubtful(Zxid zxid) {
        startEvents();
        print(
                "digest differs after %s, but the snapshot was taken during writes: requesting a new snapshot"
                        .formatted(zxid),
                fields("kind", "doubtful", "zxid", zxid.toString()));
    }

    @Override
    public void lasting(Zxid zxid) {
        event(
                "digest keeps differing since %s: comparing the znodes".formatted(zxid),
                fields("kind", "lasting", "zxid", zxid.toString()));
    }

    @Override
    public void decided(DigestDifference difference) {
        Map<String, @Nullable Object> fields = fields("kind", "digestDifference");
        fields.putAll(FollowSummaryFormat.json(difference));
        event(FollowSummaryFormat.text(difference), fields);
    }

    /** Prints an event with its time, so that it can be found in the servers' logs. */
    private synchronized void event(String text, Map<String, @Nullable Object> fields) {
        startEvents();
        String time = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        fields.put("time", time);
        print(time + " " + text, fields);
    }

    private void startEvents() {
        if (isTimed && phase == Phase.STARTING) {
            phase = Phase.FOLLOWING;
            printDetails();
        }
    }

    /** Reports the digests when the time is over. */
    synchronized void digest(FollowSummary.Digests digests) {
        conclude();
        FollowSummary.Mismatch mismatch = digests.mismatch();
        Zxid lastEqual = digests.lastEqual();
        if (mismatch != null) {
            print(
                    "digest DIFFERS after %s: the leader reports %s, the observer computes %s; the znodes decide"
                            .formatted(mismatch.zxid(), Hex.of(mismatch.leaders()), Hex.of(mismatch.local())),
                    fields(
                            "kind", "digest",
                            "equal", false,
                            "zxid", mismatch.zxid().toString(),
                            "leaderDigest", Hex.of(mismatch.leaders()),
                            "digest", Hex.of(mismatch.local())));
        } else if (lastEqual != null) {
            String share = digests.matched() == digests.compared() ? "each" : "%,d".formatted(digests.matched());
            print(
                    "digest equal after %s of the %,d transactions compared, the last %s"
                            .formatted(share, digests.compared(), lastEqual),
                    fields(
                            "kind",
                            "digest",
                            "equal",
                            true,
                            "zxid",
                            lastEqual.toString(),
                            "compared",
                            digests.compared()));
        } else {
            print(
                    digests.withoutDigest() == 0
                            ? "digest: not compared, because no transaction arrived from the leader"
                            : "digest: the leader sends none (disabled, or ZooKeeper before 3.6)",
                    fields("kind", "digest", "equal", null, "withoutDigest", digests.withoutDigest()));
        }
    }

    @Override
    public void server(Address server, ServerComparison comparison, Collection<Difference> differences, String zxid) {
        isHiddenByAcls = isHiddenByAcls || comparison.unreadableCount() > 0;
        String unreadable = comparison.unreadableCount() == 0
                ? ""
                : "; %,d only partly, because of their ACLs (see --auth)".formatted(comparison.unreadableCount());
        Outcome outcome = !differences.isEmpty()
                ? Outcome.NOT_DONE
                : comparison.unreadableCount() == 0 ? Outcome.DONE : Outcome.UNKNOWN;
        String verdict = differences.isEmpty()
                ? (outcome == Outcome.DONE ? "equal" : "not verified")
                : "DIFFERS (%,d)".formatted(differences.size());
        print(
                "%s %s at %s, %,d znodes compared%s"
                        .formatted(server, verdict, zxid, comparison.comparedCount(), unreadable),
                fields(
                        "kind", "server",
                        "server", server.toString(),
                        "equal", isEqual(outcome),
                        "zxid", zxid,
                        "znodes", comparison.comparedCount(),
                        "unreadable", comparison.unreadableCount(),
                        "differences", differences.size()));
        differences.stream().limit(MAX_SHOWN).forEach(difference -> difference(server, difference));
        if (differences.size() > MAX_SHOWN && !isJson) {
            print("  and %,d more".formatted(differences.size() - MAX_SHOWN), fields());
        }
    }

    private void difference(Address server, Difference difference) {
        print(
                "  %s  %s\n    at the leader  %s\n    here           %s"
                        .formatted(
                                Escapes.printable(difference.path()),
                                difference.what(),
                                difference.atLeader(),
                                difference.atServer()),
                fields(
                        "kind", "difference",
                        "server", server.toString(),
                        "path", difference.path(),
                        "what", difference.what(),
                        "atLeader", difference.atLeader(),
                        "atServer", difference.atServer()));
    }

    @Override
    public void notCompared(String why) {
        print("NOT COMPARED: " + why, fields("kind", "notCompared", "why", why));
    }

    /** Ends a run that could not be completed. {@code summary} is null if the observer never joined. */
    synchronized Outcome abort(String why, @Nullable FollowSummary summary) {
        conclude();
        notCompared(why);
        // A difference in the znodes counts, whatever happened later.
        Outcome outcome = summary != null && summary.areZnodesDifferent() ? Outcome.NOT_DONE : Outcome.UNKNOWN;
        result(outcome, words(outcome), "", isEqual(outcome), summary);
        return outcome;
    }

    /** Ends a run with {@code --leader-only}, which says nothing about the equality of the servers. */
    void leaderConsistent(FollowSummary summary) {
        result(Outcome.DONE, "leader consistent", "", null, summary);
    }

    /** Ends a run that has read the servers. */
    Outcome compared(Verification.Comparison comparison, FollowSummary summary) {
        Outcome outcome = comparison.outcome(summary);
        String gaps = "";
        if (outcome == Outcome.UNKNOWN && comparison.servers() < comparison.members()) {
            gaps += "; only %d of %d servers were compared".formatted(comparison.servers(), comparison.members());
        }
        if (outcome == Outcome.UNKNOWN && !comparison.isAllReadable()) {
            gaps += "; ACLs hide data from this client: use a superuser's --context, such as ensemble/admin, or --auth";
        }
        result(outcome, words(outcome), gaps, isEqual(outcome), summary);
        return outcome;
    }

    private static String words(Outcome outcome) {
        return switch (outcome) {
            case DONE -> "equal";
            case NOT_DONE -> "NOT EQUAL";
            case PARTLY_DONE, UNKNOWN -> "not verified";
        };
    }

    private static @Nullable Boolean isEqual(Outcome outcome) {
        return outcome == Outcome.UNKNOWN ? null : Boolean.valueOf(outcome == Outcome.DONE);
    }

    /** Prints the summary and the verdict. */
    private synchronized void result(
            Outcome outcome, String words, String gaps, @Nullable Boolean isEqual, @Nullable FollowSummary summary) {
        if (phase == Phase.ENDED) {
            return;
        }
        Map<String, @Nullable Object> fields = fields("kind", "result", "equal", isEqual, Outcome.FIELD, outcome.id());
        String text = words;
        if (summary != null) {
            if (isTimed) {
                print(FollowSummaryFormat.text(summary), FollowSummaryFormat.json(summary));
            }
            FollowSummary.Tree tree = summary.tree();
            String digest = Hex.of(tree.digest());
            text += " at zxid %s, %,d znodes, digest %s".formatted(tree.zxid(), tree.znodes(), digest);
            fields.putAll(fields(
                    "zxid",
                    tree.zxid().toString(),
                    "znodes",
                    tree.znodes(),
                    "hiddenByAcls",
                    isHiddenByAcls,
                    "digest",
                    digest));
        }
        printNow(text + gaps, fields);
        finish();
    }

    private void conclude() {
        phase = phase == Phase.ENDED ? phase : Phase.CONCLUDING;
    }

    /** Prints the details that waited for the verdict. */
    synchronized void finish() {
        printDetails();
        phase = Phase.ENDED;
    }

    private void printDetails() {
        details.forEach(text -> printNow(text, fields()));
        details.clear();
    }

    private synchronized void print(String text, Map<String, @Nullable Object> fields) {
        if (phase == Phase.ENDED) {
            return;
        }
        if (isVerdictFirst && phase != Phase.FOLLOWING) {
            details.add(text);
        } else {
            printNow(text, fields);
        }
    }

    private void printNow(String text, Map<String, @Nullable Object> fields) {
        progress.clear();
        out.println(isJson ? Json.MAPPER.writeValueAsString(fields) : Wrapping.atTerminal(text));
        out.flush();
    }

    static Map<String, @Nullable Object> fields(@Nullable Object... namesAndValues) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return fields;
    }
}

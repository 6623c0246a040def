package io.matriarch.cli.backup;

import io.matriarch.admin.observer.ObserverConnection;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.backup.agent.BackupListener;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.backup.archive.RestorableRange;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.cli.terminal.ProgressLine;
import io.matriarch.cli.terminal.Table;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.Zxid;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The output of the backup command, as text or as one JSON object per line. In text, warnings and errors go to standard error. */
final class BackupReport implements BackupListener {
    /** A lasting failure is reported again after this many retries. */
    private static final int REPEAT_EVERY = 120;

    /** The first retries usually meet an election, which is not worth a report. */
    private static final int ELECTION_RETRIES = 8;

    private final PrintWriter out;
    private final PrintWriter err;
    private final Progress progress;
    private final boolean isJson;

    private volatile SuggestedCommands commands = SuggestedCommands.BARE;

    BackupReport(PrintWriter out, PrintWriter err, boolean isJson) {
        this.out = out;
        this.err = err;
        this.isJson = isJson;
        this.progress = new ProgressLine(err, Boolean.getBoolean("matriarch.terminal") && !isJson);
    }

    @Override
    public Progress progress() {
        return progress;
    }

    @Override
    public void resumed(ObserverConnection leader, Zxid after) {
        print(
                out,
                leaderEvent("resumed", leader).put("after", after.toString()),
                "resumed after " + after + " from " + nameOf(leader));
    }

    @Override
    public void receivedTree(ObserverConnection leader, DataTree tree, Zxid gapAfter) {
        ObjectNode event = leaderEvent("tree", leader)
                .put("zxid", tree.lastApplied().toString())
                .put("znodes", tree.nodeCount());
        String text = format("received %,d znodes at %s from %s", tree.nodeCount(), tree.lastApplied(), nameOf(leader));
        if (!gapAfter.equals(Zxid.NONE)) {
            event.put("gapAfter", gapAfter.toString());
            text += "; the states between " + gapAfter + " and this one cannot be restored";
        }
        print(out, event, text);
    }

    @Override
    public void snapshot(BackupManifest.Snapshot snapshot) {
        print(
                out,
                event("snapshot").put("zxid", snapshot.zxid().toString()).put("sizeBytes", snapshot.sizeBytes()),
                format("wrote %s (%,d bytes)", snapshot.name(), snapshot.sizeBytes()));
    }

    @Override
    public void retentionChanged(long formerMillis, long retainMillis) {
        print(
                out,
                event("retention").put("formerMillis", formerMillis).put("retainMillis", retainMillis),
                "changed the retention period from " + TimeSpan.format(formerMillis) + " to "
                        + TimeSpan.format(retainMillis));
    }

    @Override
    public void expired(BackupManifest.Snapshot former, BackupManifest.Snapshot oldest) {
        ObjectNode event = event("expired")
                .put("first", former.zxid().toString())
                .put("from", timeOf(former.timeMillis()))
                .put("oldest", oldest.zxid().toString())
                .put("to", timeOf(oldest.timeMillis()));
        print(
                out,
                event,
                "expired the states from " + timeOf(former.timeMillis()) + " (" + former.zxid() + ") until "
                        + timeOf(oldest.timeMillis()) + " (" + oldest.zxid() + ")");
    }

    @Override
    public void retention(long retainMillis) {
        print(
                out,
                event("retention").put("retainMillis", retainMillis),
                "retention period: " + TimeSpan.format(retainMillis));
    }

    @Override
    public void finished(Path directory, BackupManifest manifest) {
        String zxid = manifest.lastZxid().toString();
        print(
                out,
                result("finished", Outcome.DONE).put("zxid", zxid).put("current", timeOf(manifest.currentMillis())),
                directory + " is current as of " + timeOf(manifest.currentMillis()) + ", zxid " + zxid);
    }

    @Override
    public void metricsAt(String url) {
        print(out, event("metrics").put("url", url), "serving metrics at " + url);
    }

    @Override
    public void ranges(List<RestorableRange> ranges, long currentMillis) {
        if (isJson) {
            for (RestorableRange range : ranges) {
                ObjectNode event = event("range")
                        .put("first", range.first().toString())
                        .put("from", timeOf(range.firstMillis()))
                        .put("last", range.last().toString())
                        .put("to", timeOf(range.lastMillis()))
                        .put("transactions", range.transactions());
                print(out, event, "");
            }
        } else {
            Table table = new Table();
            table.text("FROM", column(ranges, range -> timeOf(range.firstMillis())));
            table.text("TO", column(ranges, range -> timeOf(range.lastMillis())));
            table.text("FIRST ZXID", column(ranges, range -> range.first().toString()));
            table.text("LAST ZXID", column(ranges, range -> range.last().toString()));
            table.numbers("TRANSACTIONS", column(ranges, range -> format("%,d", range.transactions())));
            progress.clear();
            table.lines().forEach(out::println);
            out.flush();
        }
        if (currentMillis > 0) {
            print(
                    out,
                    event("current").put("current", timeOf(currentMillis)),
                    "last known to be current at " + timeOf(currentMillis));
        }
    }

    private static List<String> column(List<RestorableRange> ranges, Function<RestorableRange, String> cell) {
        return ranges.stream().map(cell).toList();
    }

    @Override
    public void verified(Path directory, String zxid, int znodes, long digests) {
        print(
                out,
                result("verified", Outcome.DONE)
                        .put("zxid", zxid)
                        .put("znodes", znodes)
                        .put("digests", digests),
                format(
                        "%s is valid: a server starts from it at %s with %,d znodes; %,d digests match",
                        directory, zxid, znodes, digests));
    }

    @Override
    public void retrying(String problem, int failures) {
        if (failures == 1 || failures % REPEAT_EVERY == ELECTION_RETRIES) {
            warning(problem + "; retrying");
        }
    }

    @Override
    public void warning(String text) {
        String message = commands.complete(text);
        print(err, event("warning").put("message", message), "warning: " + message);
    }

    /** Completes the commands in later messages. */
    void suggest(SuggestedCommands suggestions) {
        commands = suggestions;
    }

    void error(String text) {
        String message = commands.complete(text);
        print(err, result("error", Outcome.NOT_DONE).put("message", message), "matriarch backup: " + message);
    }

    private static ObjectNode event(String kind) {
        return JsonNodeFactory.instance.objectNode().put("kind", kind);
    }

    private static ObjectNode result(String kind, Outcome outcome) {
        return event(kind).put(Outcome.FIELD, outcome.id());
    }

    private static ObjectNode leaderEvent(String kind, ObserverConnection leader) {
        return event(kind).put("leader", leader.leaderSid()).put("epoch", leader.epoch());
    }

    private static String nameOf(ObserverConnection leader) {
        return "the leader, server " + leader.leaderSid() + " at " + leader.leader();
    }

    private static String timeOf(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }

    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }

    private void print(PrintWriter stream, ObjectNode event, String text) {
        progress.clear();
        PrintWriter target = isJson ? out : stream;
        target.println(isJson ? event.toString() : text);
        target.flush();
    }
}

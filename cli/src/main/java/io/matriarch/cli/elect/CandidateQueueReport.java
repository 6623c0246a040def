package io.matriarch.cli.elect;

import io.matriarch.admin.leader.CandidateDataText;
import io.matriarch.admin.leader.CandidateZnode;
import io.matriarch.admin.leader.ElectionQueue;
import io.matriarch.admin.leader.ElectionState;
import io.matriarch.admin.leader.JobState;
import io.matriarch.admin.leader.RunHistory;
import io.matriarch.admin.report.Outcome;
import io.matriarch.candidate.Layout;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.text.Hex;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Prints the queue of candidates, as text or as JSON. */
final class CandidateQueueReport {
    static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** The column width for znode names. */
    private static final int NAME_WIDTH = 40;

    private static final int DATA_WIDTH = 30;

    private final String path;
    private final PrintWriter out;
    private final boolean isJson;

    CandidateQueueReport(String path, PrintWriter out, boolean isJson) {
        this.path = path;
        this.out = out;
        this.isJson = isJson;
    }

    /**
     * Prints one state of the queue.
     *
     * @param observedSince when the leader change was observed, or null if the leader was elected before this command started
     */
    void print(LeaderView view, Instant now, @Nullable Instant observedSince) {
        Instant recorded = view.state().leaderSince();
        Instant leadsSince = recorded == null ? observedSince : recorded;
        if (isJson) {
            out.println(json(view, now, leadsSince));
        } else {
            printText(view, now, leadsSince);
        }
        out.flush();
    }

    private void printText(LeaderView view, Instant now, @Nullable Instant leadsSince) {
        ElectionListing below = view.below();
        out.print(TIME.format(now) + "  " + path + ": ");
        if (view.leaderName().isPresent()) {
            printQueue(view.state(), now, leadsSince);
        } else {
            out.println(
                    below == null || below.isCertainlyEmpty()
                            ? "no candidates"
                            : "no candidates here; below this path:");
        }
        JobState job = view.state().job();
        Instant pausedSince = job == null ? null : job.pausedSince();
        if (pausedSince != null) {
            out.println("  paused since " + TIME.format(pausedSince) + ", for " + span(pausedSince, now));
        }
        RunHistory history = view.history();
        if (history != null) {
            JobRunsReport.print(history, out);
        }
        if (below != null) {
            below.print(out);
        }
    }

    private void printQueue(ElectionState state, Instant now, @Nullable Instant leadsSince) {
        ElectionQueue queue = state.queue();
        Instant stuckSince = state.stuckSince();
        List<CandidateZnode> line = queue.candidates();
        CandidateZnode leader = line.get(0);
        String data = data(leader);
        out.println((data.isEmpty() ? leader.label() : data) + (stuckSince == null ? " leads" : " is stuck"));
        if (!data.isEmpty()) {
            leader.process().ifPresent(process -> out.println("  " + process));
        }
        out.println("  term " + leader.sequence() + ", fencing token "
                + leader.stat().getCzxid() + ", session " + Hex.of(leader.stat().getEphemeralOwner())
                + priority(leader));
        out.println("  znode " + leader.name());
        Instant since = leadsSince == null ? joined(leader) : leadsSince;
        out.println((leadsSince == null ? "  candidate" : "  leader") + " since " + TIME.format(since) + ", for "
                + span(since, now));
        if (stuckSince != null) {
            out.println("  stuck since " + TIME.format(stuckSince) + ", for " + span(stuckSince, now)
                    + ": its leadership has ended, but its work has not stopped and blocks the election");
        }
        out.println("  next: " + queue.next().map(queue::labelOf).orElse("no other candidate"));
        int width = line.stream()
                .skip(1)
                .mapToInt(waiting -> data(waiting).length())
                .max()
                .orElse(0);
        for (int i = 1; i < line.size(); i++) {
            CandidateZnode waiting = line.get(i);
            out.println(String.format(
                    Locale.ROOT,
                    "  %4d  " + (width == 0 ? "%s" : "%-" + width + "s  ") + "%s  %s",
                    i + 1,
                    data(waiting),
                    TIME.format(joined(waiting)),
                    waiting.process().map(Object::toString).orElse(tail(waiting.name())) + priority(waiting)));
        }
    }

    /** Empty if the data only repeats the process, as that of a job's instance does. */
    private static String data(CandidateZnode candidate) {
        byte[] data = candidate.data().toByteArray();
        return candidate.process().map(Object::toString).orElse("").equals(CandidateDataText.text(data))
                ? ""
                : CandidateDataText.text(data, DATA_WIDTH);
    }

    private static String priority(CandidateZnode candidate) {
        return candidate.priority() == 0 ? "" : ", priority " + candidate.priority();
    }

    /** Truncates a long name at the start, because the sequence number at the end is the most useful part. */
    private static String tail(String name) {
        return name.length() <= NAME_WIDTH ? name : "…" + name.substring(name.length() - NAME_WIDTH + 1);
    }

    private static Instant joined(CandidateZnode candidate) {
        return Instant.ofEpochMilli(candidate.stat().getCtime());
    }

    private static String span(Instant from, Instant to) {
        Duration span = Duration.between(from, to);
        long seconds = Math.max(0, span.toSeconds());
        if (seconds < 60) {
            return seconds + " s";
        }
        return seconds < 3600
                ? seconds / 60 + " min " + seconds % 60 + " s"
                : seconds / 3600 + " h " + seconds % 3600 / 60 + " min";
    }

    /**
     * Returns the znode that {@code member} watches, or null. This is its predecessor or, for a read lock, the last preceding write lock.
     */
    private static @Nullable String awaited(List<CandidateZnode> line, CandidateZnode member) {
        boolean isReader = Layout.READ.isNameOf(member.name());
        String last = null;
        for (CandidateZnode before : line.subList(0, line.indexOf(member))) {
            if (!isReader || Layout.WRITE.isNameOf(before.name())) {
                last = before.path();
            }
        }
        return last;
    }

    /** Adds the fields that an election also has in a listing. */
    static void addState(ObjectNode node, ElectionState state, @Nullable Instant leadsSince) {
        ElectionQueue queue = state.queue();
        node.put("leadsSince", leadsSince == null ? null : leadsSince.toString())
                .put("stuckSince", Objects.toString(state.stuckSince(), null))
                .put(
                        "next",
                        queue.next()
                                .map(name -> ZnodePath.childOf(queue.path(), name))
                                .orElse(null));
        JobState job = state.job();
        if (job != null) {
            Instant pausedSince = job.pausedSince();
            node.put("pausedSince", pausedSince == null ? null : pausedSince.toString());
        }
    }

    private ObjectNode json(LeaderView view, Instant now, @Nullable Instant leadsSince) {
        ObjectNode node =
                JsonNodeFactory.instance.objectNode().put("at", now.toString()).put("path", path);
        addState(node, view.state(), leadsSince);
        node.put(Outcome.FIELD, view.outcome().id());
        ArrayNode candidates = node.putArray("line");
        List<CandidateZnode> line = view.state().queue().candidates();
        for (CandidateZnode member : line) {
            member.addIdentityTo(candidates.addObject().put("znode", member.path()))
                    .put("term", member.sequence())
                    .put("fencingToken", Long.toString(member.stat().getCzxid()))
                    .put("sessionId", Hex.of(member.stat().getEphemeralOwner()))
                    .put("standsSince", joined(member).toString())
                    .put("waitsFor", awaited(line, member))
                    .put("data", CandidateDataText.text(member.data().toByteArray()));
        }
        RunHistory history = view.history();
        if (history != null) {
            history.addTo(node.putArray("runs"));
        }
        ElectionListing below = view.below();
        if (below != null) {
            below.addTo(node);
        }
        return node;
    }
}

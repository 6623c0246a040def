package io.matriarch.cli.elect;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.Layout;
import io.matriarch.candidate.Member;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.text.Hex;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Prints the queue of candidates, as text of at most 100 columns or as JSON. */
final class CandidateQueueReport {
    static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** The column width for znode names. */
    private static final int NAME_WIDTH = 40;

    private static final int DATA_WIDTH = 30;

    private final ObjectMapper mapper = new ObjectMapper();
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
     * @param line the candidates, leader first
     * @param leadsSince when the leader change was observed, or null if the leader was elected before this command started
     * @param runs the runs of the job at this path, or null if it is no job
     */
    void tell(List<Member> line, Instant now, @Nullable Instant leadsSince, @Nullable List<JobRun> runs) {
        if (isJson) {
            tellJson(line, now, leadsSince, runs);
        } else if (line.isEmpty()) {
            out.println(TIME.format(now) + "  " + path + ": no candidates");
        } else {
            tellText(line, now, leadsSince);
        }
        if (!isJson && runs != null) {
            JobRunsReport.print(runs, out);
        }
        out.flush();
    }

    private void tellText(List<Member> line, Instant now, @Nullable Instant leadsSince) {
        Member leader = line.get(0);
        String data = CandidateDataText.text(leader.content(), DATA_WIDTH);
        out.println(TIME.format(now) + "  " + path + ": " + (data.isEmpty() ? name(leader) : data) + " leads");
        out.println("  term " + leader.sequence() + ", fencing token " + leader.czxid() + ", session "
                + Hex.of(leader.sessionId()));
        out.println("  znode " + name(leader));
        Instant stands = Instant.ofEpochMilli(leader.createdMillis());
        out.println(
                leadsSince == null
                        ? "  candidate since " + TIME.format(stands) + ", for " + span(stands, now)
                        : "  leader since " + TIME.format(leadsSince) + ", for " + span(leadsSince, now));
        for (int i = 1; i < line.size(); i++) {
            Member waiting = line.get(i);
            out.println(String.format(
                    Locale.ROOT,
                    "  %4d  %-" + DATA_WIDTH + "s  %s  %s",
                    i + 1,
                    CandidateDataText.text(waiting.content(), DATA_WIDTH),
                    TIME.format(Instant.ofEpochMilli(waiting.createdMillis())),
                    tail(name(waiting))));
        }
    }

    /** Truncates a long name at the start, because the sequence number at the end is the most useful part. */
    private static String tail(String name) {
        return name.length() <= NAME_WIDTH ? name : "…" + name.substring(name.length() - NAME_WIDTH + 1);
    }

    private static String name(Member member) {
        return CandidateDataText.text(ZnodePath.nameOf(member.path()).getBytes(StandardCharsets.UTF_8));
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
    private static @Nullable String awaited(List<Member> line, Member member) {
        boolean isReader = Layout.READ.isNameOf(name(member));
        String last = null;
        for (Member before : line.subList(0, line.indexOf(member))) {
            if (!isReader || Layout.WRITE.isNameOf(name(before))) {
                last = before.path();
            }
        }
        return last;
    }

    private void tellJson(List<Member> line, Instant now, @Nullable Instant leadsSince, @Nullable List<JobRun> runs) {
        ObjectNode node = mapper.createObjectNode().put("at", now.toString()).put("path", path);
        node.put("leadsSince", leadsSince == null ? null : leadsSince.toString());
        var candidates = node.putArray("line");
        for (Member member : line) {
            String awaited = awaited(line, member);
            candidates
                    .addObject()
                    .put("znode", member.path())
                    .put("term", member.sequence())
                    .put("fencingToken", Long.toString(member.czxid()))
                    .put("sessionId", Hex.of(member.sessionId()))
                    .put(
                            "standsSince",
                            Instant.ofEpochMilli(member.createdMillis()).toString())
                    .put("waitsFor", awaited)
                    .put("data", CandidateDataText.text(member.content()));
        }
        if (runs != null) {
            JobRunsReport.addTo(node.putArray("runs"), runs);
        }
        try {
            out.println(mapper.writeValueAsString(node));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }
}

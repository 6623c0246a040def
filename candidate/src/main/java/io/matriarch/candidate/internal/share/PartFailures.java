package io.matriarch.candidate.internal.share;

import io.matriarch.candidate.Member;
import io.matriarch.candidate.internal.election.Candidate;
import io.matriarch.candidate.internal.group.GroupMembership;
import io.matriarch.candidate.internal.session.Session;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reports to the planner of a share which parts keep failing on this instance. While there are any, the instance is a member of the
 * group {@code failures}, with its name and those parts as lines of the content. The report is withdrawn after a pause, so that an instance
 * that has recovered gets parts again. Used on the session's thread.
 */
final class PartFailures {
    /** A single failure only restarts the work. */
    private static final int FAILURES_TO_REPORT = 2;

    private static final long FIRST_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long MAX_PAUSE_NANOS = 32 * FIRST_PAUSE_NANOS;

    private final Session session;
    private final String path;
    private final String instance;
    private final Map<String, Integer> counts = new HashMap<>();
    private final Set<String> failing = new TreeSet<>();
    private @Nullable Candidate report;
    private @Nullable ScheduledFuture<?> timer;
    private long pauseNanos = FIRST_PAUSE_NANOS;
    private boolean isClosed;

    PartFailures(Session session, String path, String instance) {
        this.session = session;
        this.path = path;
        this.instance = instance;
    }

    static GroupMembership group(Session session, String path) {
        return new GroupMembership(session, path + "/failures");
    }

    /** The failing parts by instance. */
    static Map<String, Set<String>> parse(List<Member> reports) {
        Map<String, Set<String>> failures = new HashMap<>();
        for (Member member : reports) {
            List<String> lines = List.of(new String(member.content(), StandardCharsets.UTF_8).split("\n", -1));
            failures.put(lines.get(0), Set.copyOf(lines.subList(1, lines.size())));
        }
        return failures;
    }

    void failed(String part, String cause) {
        if (isClosed) {
            return;
        }
        if (counts.merge(part, 1, Integer::sum) >= FAILURES_TO_REPORT && failing.add(part)) {
            session.warn("The work for part '" + part + "' of " + path + " keeps failing on this instance: " + cause
                    + ". The part moves to another instance if there is one on which it has not failed.");
            byte[] content = (instance + "\n" + String.join("\n", failing)).getBytes(StandardCharsets.UTF_8);
            if (report == null) {
                report = group(session, path).join(content);
            } else {
                report.publish(content);
            }
        }
        restartTimer();
    }

    private void restartTimer() {
        cancelTimer();
        timer = session.after(pauseNanos, this::pauseEnded);
    }

    /** The pause doubles if failures return, and is reset after a pause without any. */
    private void pauseEnded() {
        boolean wasReported = report != null;
        withdraw();
        pauseNanos = wasReported ? Math.min(2 * pauseNanos, MAX_PAUSE_NANOS) : FIRST_PAUSE_NANOS;
        if (wasReported) {
            restartTimer();
        }
    }

    private void withdraw() {
        counts.clear();
        failing.clear();
        if (report != null) {
            CompletableFuture<Void> _ = report.closeAsync();
            report = null;
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    void close() {
        isClosed = true;
        cancelTimer();
        withdraw();
    }
}

package io.matriarch.cli.elect;

import io.matriarch.admin.leader.CandidateDataText;
import io.matriarch.admin.leader.RunHistory;
import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.internal.job.SilentRun;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Formats the runs of a scheduled job for {@code matriarch leader}. */
final class JobRunsReport {
    private static final int SHOWN = 10;
    private static final String ROW = "  %-19s  %-19s  %9s  %-9s  %4s  %s%n";

    private JobRunsReport() {}

    /** Prints the last runs, oldest first. */
    static void print(RunHistory history, PrintWriter out) {
        List<JobRun> runs = history.runs();
        if (runs.isEmpty()) {
            out.println("  no runs yet");
            return;
        }
        out.printf(ROW, "scheduled (UTC)", "started", "took", "outcome", "exit", "instance");
        for (JobRun run : runs.subList(Math.max(0, runs.size() - SHOWN), runs.size())) {
            out.printf(
                    ROW,
                    run.isManual() ? "manual" : CandidateQueueReport.TIME.format(run.due()),
                    CandidateQueueReport.TIME.format(run.begun()),
                    RunHistory.hasEnded(run)
                            ? String.format(Locale.ROOT, "%.1f s", run.took().toMillis() / 1e3)
                            : "",
                    history.outcome(run),
                    run.exitCode().isPresent() ? Integer.toString(run.exitCode().getAsInt()) : "",
                    CandidateDataText.text(run.instanceName().getBytes(StandardCharsets.UTF_8)));
        }
        SilentRun silent = history.silent();
        if (silent != null) {
            out.println("  " + CandidateDataText.text(silent.message().getBytes(StandardCharsets.UTF_8)));
        }
    }
}

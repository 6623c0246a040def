package io.matriarch.check;

import java.util.ArrayList;
import java.util.List;

/** The status of an attempt, with its reason. */
record Verdict(Status status, String note) {
    static final Verdict STARTED = new Verdict(Status.NOT_RUN, "running, unless the runner was killed");
    static final Verdict INTERRUPTED = new Verdict(Status.NOT_RUN, "interrupted");

    /** The exit code with which suites.sh reports a missing prerequisite. */
    private static final int EXIT_MISSING = 77;

    /**
     * Judges a part that exited by itself.
     *
     * @param gaps the part's own report of what was missing or inconclusive
     */
    static Verdict ofExit(int exitCode, Evidence evidence, List<String> gaps) {
        if (!evidence.failed.isEmpty()) {
            return new Verdict(Status.FAILED, "failed tests in " + String.join(", ", evidence.failed));
        }
        if (exitCode == EXIT_MISSING && !gaps.isEmpty()) {
            return new Verdict(Status.NOT_RUN, String.join("; ", gaps));
        }
        if (exitCode != 0) {
            return new Verdict(Status.FAILED, "exit code " + exitCode);
        }
        List<String> reasons = new ArrayList<>(gaps);
        if (!evidence.skipped.isEmpty()) {
            reasons.add(0, "skipped tests in " + String.join(", ", evidence.skipped));
        }
        if (!reasons.isEmpty()) {
            return new Verdict(Status.INCOMPLETE, String.join("; ", reasons));
        }
        return evidence.checks == 0 ? new Verdict(Status.FAILED, "no test ran") : new Verdict(Status.PASSED, "");
    }
}

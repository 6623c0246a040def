package io.matriarch.sim.history;

import java.util.List;

/**
 * The result of checking a history.
 * @param violations empty if the history is correct
 * @param calls the number of requests checked
 * @param acknowledgedWrites the number of acknowledged writes
 * @param events the number of watch events
 * @param undecidedKeys the keys whose linearizability search reached its step limit; the other rules were still checked for them
 */
public record HistoryReport(
        List<Violation> violations, int calls, int acknowledgedWrites, int events, List<String> undecidedKeys) {
    /** A violated rule and a description of the violation. */
    public record Violation(HistoryRule rule, String text) {
        @Override
        public String toString() {
            return rule + ": " + text + " (" + rule.source() + ")";
        }
    }
}

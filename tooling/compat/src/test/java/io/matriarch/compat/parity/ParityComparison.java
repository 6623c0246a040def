package io.matriarch.compat.parity;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Judges the attempts of one sequence on ZooKeeper and on one candidate.
 *
 * <p>Elections are races in both products, so a difference is confirmed by running both again. An outcome is worse if it exceeds its limit
 * in most of the allowed attempts. One loss of acknowledged writes is enough, unless ZooKeeper loses as many in any attempt. A starved
 * attempt decides nothing that depends on timing.
 *
 * @param maxAttempts with 1, each difference counts without confirmation
 */
record ParityComparison(List<Attempt> attempts, int maxAttempts) {
    /** The judgments, from best to worst. */
    enum Judgment {
        PASSED,
        EXCUSED,
        /** Worse in a minority of the attempts. */
        UNCONFIRMED,
        INCONCLUSIVE,
        WORSE
    }

    /** The values of one outcome, with the words that name their part of the trial. */
    record ValuePair(double reference, double candidate, String scope) {
        double excess(UserOutcome outcome) {
            return candidate - outcome.limit(reference);
        }
    }

    /** One run of each product. */
    record Attempt(TrialResult reference, TrialResult candidate) {
        boolean exceeds(UserOutcome outcome) {
            return hasValues() && worstPair(outcome).excess(outcome) > 0;
        }

        ValuePair worstPair(UserOutcome outcome) {
            return worstPair(outcome, List.of());
        }

        boolean isWorse(UserOutcome outcome) {
            return hasValues()
                    && worstPair(outcome, List.of(Exemption.values())).excess(outcome) > 0;
        }

        /** Returns the rows that together excuse the outcome, or none if it is within its limit or worse. */
        List<Exemption> exemptions(UserOutcome outcome) {
            if (!exceeds(outcome) || isWorse(outcome)) {
                return List.of();
            }
            return Stream.of(Exemption.values())
                    .filter(row -> allowance(outcome, List.of(row), 0, commonSteps()) > 0)
                    .toList();
        }

        /**
         * Considers the sum and each step, so that an advantage or an exemption in one step does not hide a fault in another. The
         * candidate's value is reduced by what the rows excuse.
         */
        private ValuePair worstPair(UserOutcome outcome, List<Exemption> rows) {
            int steps = commonSteps();
            if (!outcome.isDowntime() || steps == 0) {
                // Only the candidate's last step can have ended its trial.
                int from = outcome.endsTrial() ? Math.max(0, candidate.steps().size() - 1) : 0;
                return new ValuePair(
                        reference.value(outcome), candidate.value(outcome) - allowance(outcome, rows, from, steps), "");
            }
            List<ValuePair> pairs = IntStream.range(0, steps)
                    .mapToObj(step -> pair(outcome, rows, step))
                    .toList();
            ValuePair sum = new ValuePair(
                    pairs.stream().mapToDouble(ValuePair::reference).sum(),
                    pairs.stream().mapToDouble(ValuePair::candidate).sum(),
                    "");
            return Stream.concat(Stream.of(sum), pairs.stream())
                    .max(Comparator.comparingDouble(pair -> pair.excess(outcome)))
                    .orElseThrow();
        }

        private ValuePair pair(UserOutcome outcome, List<Exemption> rows, int step) {
            double expected = reference.value(outcome, step);
            double actual = candidate.value(outcome, step);
            double excused = Math.min(allowance(outcome, rows, step, step + 1), Math.max(0, actual - expected));
            return new ValuePair(expected, actual - excused, " in step " + (step + 1));
        }

        private double allowance(UserOutcome outcome, List<Exemption> rows, int from, int to) {
            return IntStream.range(from, to)
                    .mapToDouble(step -> rows.stream()
                            .mapToDouble(row -> row.allowance(outcome, reference, step))
                            .sum())
                    .sum();
        }

        /** A step counts only if both products reached it. */
        private int commonSteps() {
            return Math.min(reference.steps().size(), candidate.steps().size());
        }

        boolean hasValues() {
            return reference.hasValues() && candidate.hasValues();
        }

        boolean decides(UserOutcome outcome) {
            return hasValues() && !(outcome.dependsOnTiming() && (reference.wasStarved() || candidate.wasStarved()));
        }
    }

    Judgment judgment() {
        return Stream.of(UserOutcome.values())
                .map(this::judgment)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    Judgment judgment(UserOutcome outcome) {
        long worse = votes(outcome, true);
        long notWorse = votes(outcome, false);
        if (outcome == UserOutcome.LOST_WRITES && worse > 0) {
            return highest(Attempt::candidate, outcome) > outcome.limit(highest(Attempt::reference, outcome))
                    ? Judgment.WORSE
                    : Judgment.UNCONFIRMED;
        }
        if (worse >= majority()) {
            return Judgment.WORSE;
        }
        if (notWorse < (worse == 0 ? 1 : majority())) {
            return Judgment.INCONCLUSIVE;
        }
        if (attempts.stream().anyMatch(attempt -> attempt.isWorse(outcome))) {
            return Judgment.UNCONFIRMED;
        }
        return attempts.stream().anyMatch(attempt -> attempt.exceeds(outcome)) ? Judgment.EXCUSED : Judgment.PASSED;
    }

    /** Returns whether another attempt is allowed, and could change the judgment of an outcome. */
    boolean needsAttempt() {
        return attempts.size() < maxAttempts
                && (judgment(UserOutcome.LOST_WRITES) == Judgment.WORSE
                        || !outcomes(Judgment.INCONCLUSIVE).isEmpty());
    }

    List<UserOutcome> outcomes(Judgment judgment) {
        return Stream.of(UserOutcome.values())
                .filter(outcome -> judgment(outcome) == judgment)
                .toList();
    }

    private int majority() {
        return maxAttempts / 2 + 1;
    }

    private long votes(UserOutcome outcome, boolean isWorse) {
        return attempts.stream()
                .filter(attempt -> attempt.decides(outcome) && attempt.isWorse(outcome) == isWorse)
                .count();
    }

    private double highest(Function<Attempt, TrialResult> product, UserOutcome outcome) {
        return attempts.stream()
                .map(product)
                .mapToDouble(result -> result.value(outcome))
                .max()
                .orElse(0);
    }
}

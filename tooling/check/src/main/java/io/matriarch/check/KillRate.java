package io.matriarch.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * Judges a random sample of mutants by its confidence interval. See "Mutation tests" in docs/internals/testing.md.
 *
 * <p>The part {@code mutation} runs this source file directly, so it uses no other class of this module.
 *
 * @param killed includes the mutants that timed out
 */
public record KillRate(int killed, int timedOut, int mutants) {
    /** The claimed share of all mutants that the tests kill: the lower confidence bound of the samples in docs/internals/testing.md. */
    static final double CLAIM = 0.88;

    /** The probability on each side of the 95% interval. */
    private static final double TAIL = 0.025;

    private static final int BISECTIONS = 40;

    /** Takes the path of a {@code results.tsv}. Exits with 1 if the sample refutes the claim. */
    public static void main(String[] arguments) throws IOException {
        KillRate rate = of(Files.readAllLines(Path.of(arguments[0])));
        System.out.println(rate.describe());
        System.exit(rate.refutesClaim() ? 1 : 0);
    }

    static KillRate of(List<String> rows) {
        int timedOut = count(rows, "TIMED_OUT");
        return new KillRate(count(rows, "KILLED") + timedOut, timedOut, rows.size());
    }

    private static int count(List<String> rows, String status) {
        return (int) rows.stream().filter(row -> row.startsWith(status + "\t")).count();
    }

    /** Returns whether the whole interval is below the claim. */
    boolean refutesClaim() {
        return upperBound() < CLAIM;
    }

    /** The bounds are those of Clopper and Pearson, which are exact for the binomial distribution. */
    double lowerBound() {
        return rateAtWhich(killed - 1, 1 - TAIL);
    }

    double upperBound() {
        return rateAtWhich(killed, TAIL);
    }

    String describe() {
        return String.format(
                Locale.ROOT,
                "Killed %d of %d mutants, %d by timeout: %.1f%% (95%% confidence interval %.1f%% to %.1f%%), %s the claimed %.0f%%",
                killed,
                mutants,
                timedOut,
                100.0 * killed / mutants,
                100 * lowerBound(),
                100 * upperBound(),
                refutesClaim() ? "below" : "consistent with",
                100 * CLAIM);
    }

    /** Returns the true rate at which a sample has at most {@code kills} with the given probability. */
    private double rateAtWhich(int kills, double probability) {
        double low = 0;
        double high = 1;
        for (int i = 0; i < BISECTIONS; i++) {
            double middle = (low + high) / 2;
            if (probabilityOfAtMost(kills, mutants, middle) > probability) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The binomial distribution function, with logarithms because the terms of a large sample underflow. */
    static double probabilityOfAtMost(int kills, int mutants, double rate) {
        double sum = 0;
        double logTerm = mutants * Math.log1p(-rate);
        for (int i = 0; i <= kills; i++) {
            sum += Math.exp(logTerm);
            logTerm += Math.log((mutants - i) * rate / ((i + 1) * (1 - rate)));
        }
        return sum;
    }
}

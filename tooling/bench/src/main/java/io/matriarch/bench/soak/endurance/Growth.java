package io.matriarch.bench.soak.endurance;

import java.util.List;

/**
 * The invariant for one measure of one process: the last third of a phase's measured cycles exceeds the first third by at most the
 * tolerance. Each third counts with its median, so a single busy moment neither fails the check nor hides a leak.
 *
 * @param values one for each measured cycle, of which there are at least 3
 */
record Growth(Phase phase, String subject, Measure measure, List<Long> values) {
    long first() {
        return median(values.subList(0, values.size() / 3));
    }

    long last() {
        return median(values.subList(distanceCycles(), values.size()));
    }

    long tolerance() {
        return measure.tolerance(first());
    }

    boolean isLeak() {
        return last() - first() > tolerance();
    }

    /** Returns the amount for each cycle above which a further, steady leak would have failed this check. */
    double detectableLeakPerCycle() {
        return (double) Math.max(0, tolerance() - (last() - first())) / distanceCycles();
    }

    private int distanceCycles() {
        return values.size() - values.size() / 3;
    }

    /** Of two middle values, returns the lower one, because work in progress only adds to a measure. */
    private static long median(List<Long> values) {
        return values.stream().sorted().toList().get((values.size() - 1) / 2);
    }
}

package io.matriarch.admin.journal;

import java.util.ArrayList;
import java.util.List;

/**
 * Maps time to horizontal positions on a timeline. The scale is linear within each phase. A phase's width is proportional to its duration,
 * but at least {@value #MIN_WIDTH} units.
 */
final class TimeScale {
    private static final double MIN_WIDTH = 104;

    private final List<Long> borders = new ArrayList<>();
    private final List<Double> places = new ArrayList<>();
    private final boolean isEven;

    /**
     * Creates a scale.
     *
     * @param phases the consecutive phases to show
     * @param leftWidth the position at which the first phase starts
     * @param width the total width of all phases
     */
    TimeScale(List<Phase> phases, double leftWidth, double width) {
        long total = Math.max(
                1, phases.get(phases.size() - 1).toMicros() - phases.get(0).fromMicros());
        double missing = 0;
        double spare = 0;
        for (Phase phase : phases) {
            double even = width * phase.micros() / total;
            missing += Math.max(0, MIN_WIDTH - even);
            spare += Math.max(0, even - MIN_WIDTH);
        }
        isEven = missing == 0;
        double left = leftWidth;
        borders.add(phases.get(0).fromMicros());
        places.add(left);
        for (Phase phase : phases) {
            double even = width * phase.micros() / total;
            left += even < MIN_WIDTH ? MIN_WIDTH : even - missing * (even - MIN_WIDTH) / spare;
            borders.add(phase.toMicros());
            places.add(left);
        }
    }

    /** Returns whether all phases have the same scale. */
    boolean isEven() {
        return isEven;
    }

    /** Returns the position of a time. Extrapolates before the first phase and after the last. */
    double at(long micros) {
        int last = borders.size() - 1;
        int i = 1;
        while (i < last && micros > borders.get(i)) {
            i++;
        }
        long from = borders.get(i - 1);
        long span = Math.max(1, borders.get(i) - from);
        return places.get(i - 1) + (places.get(i) - places.get(i - 1)) * (micros - from) / span;
    }

    /** Returns the time at a position. */
    long microsAt(double place) {
        int last = places.size() - 1;
        int i = 1;
        while (i < last && place > places.get(i)) {
            i++;
        }
        double width = Math.max(1e-9, places.get(i) - places.get(i - 1));
        return borders.get(i - 1)
                + Math.round((borders.get(i) - borders.get(i - 1)) * (place - places.get(i - 1)) / width);
    }
}

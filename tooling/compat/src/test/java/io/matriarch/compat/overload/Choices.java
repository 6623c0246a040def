package io.matriarch.compat.overload;

import java.util.SplittableRandom;

/** The random choices of one seed. */
final class Choices {
    private final SplittableRandom random;

    Choices(long seed) {
        random = new SplittableRandom(seed);
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int count) {
        return below(count) == 0;
    }

    <T> T of(T[] values) {
        return values[below(values.length)];
    }

    /** Returns the maximum in a quarter of the calls. Otherwise, all orders of magnitude in the range are equally likely. */
    int size(int min, int max) {
        if (max <= min || oneIn(4)) {
            return Math.max(min, max);
        }
        return (int) (min * StrictMath.pow((double) max / min, random.nextDouble()));
    }
}

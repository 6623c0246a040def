package io.matriarch.sim.time;

import java.util.List;
import java.util.SplittableRandom;

/**
 * A seeded random source. {@link #fork} gives each component its own named stream, so that a change in how many values one component draws
 * does not affect the others.
 */
public final class RandomSource {
    private final long seed;
    private final SplittableRandom random;

    /** Creates a stream that depends only on {@code seed}. */
    public RandomSource(long seed) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
    }

    /** Returns the child stream called {@code name}. It is independent of the values drawn from this stream. */
    public RandomSource fork(String name) {
        long mixed = seed ^ 0x9E3779B97F4A7C15L;
        for (int i = 0; i < name.length(); i++) {
            mixed = (mixed ^ name.charAt(i)) * 0x100000001B3L;
            mixed ^= mixed >>> 29;
        }
        return new RandomSource(mixed * 0xBF58476D1CE4E5B9L);
    }

    public long nextLong() {
        return random.nextLong();
    }

    /** Returns a uniform value from 0 to {@code bound} - 1. */
    public int below(int bound) {
        return random.nextInt(bound);
    }

    /** Returns a uniform value from {@code low} to {@code high}, inclusive. */
    public long between(long low, long high) {
        return low >= high ? low : low + random.nextLong(high - low + 1);
    }

    /** Returns true with this probability, from 0.0 to 1.0. */
    public boolean hits(double probability) {
        return random.nextDouble() < probability;
    }

    /** Returns an exponentially distributed value with this mean, capped at twenty times the mean. */
    public long exponential(long mean) {
        double drawn = -Math.log(1.0 - random.nextDouble()) * mean;
        return (long) Math.min(drawn, 20.0 * mean);
    }

    /** Returns a random element of a non-empty list. */
    public <T> T pick(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    /** Returns a random index, with a probability proportional to its weight. At least one weight must be positive. */
    public int weighted(int... weights) {
        int sum = 0;
        for (int weight : weights) {
            sum += weight;
        }
        int drawn = random.nextInt(sum);
        int index = 0;
        while (drawn >= weights[index]) {
            drawn -= weights[index];
            index++;
        }
        return index;
    }
}

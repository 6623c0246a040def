package io.matriarch.server;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * Makes bad input out of good: cut, stretched, mixed, with wrong numbers and bytes; always the same for the same seed. Tests that use
 * it take a few seconds, or as long as {@code -Dmatriarch.minutes=N} says.
 */
public final class InputMutator {
    private static final int MAX_STRETCH = 4000;
    private static final int MAX_CHANGES = 3;
    private static final int[] NUMBERS = {0, -1, 1, Integer.MAX_VALUE, Integer.MIN_VALUE, 1 << 20, 1 << 30, 0xFFFF, 1000
    };

    private final Random random;

    InputMutator(long seed) {
        this.random = new Random(seed);
    }

    /** What one input is tried with. */
    public interface Attempt {
        void with(InputMutator spoiler) throws Exception;
    }

    /** Tries one seed after the other until the time is over; says how many. */
    public static int tryAll(Attempt attempt) throws Exception {
        Duration time = Duration.ofMinutes(Integer.getInteger("matriarch.minutes", 0));
        long end = System.nanoTime() + (time.isZero() ? Duration.ofSeconds(2) : time).toNanos();
        int first = Integer.getInteger("matriarch.seed", 1);
        int seed = first;
        while (System.nanoTime() - end < 0) {
            try {
                attempt.with(new InputMutator(seed));
            } catch (Exception | AssertionError e) {
                throw new AssertionError("repeat it with -Dmatriarch.seed=" + seed, e);
            }
            seed++;
        }
        return seed - first;
    }

    public boolean hits(double probability) {
        return random.nextDouble() < probability;
    }

    public int below(int bound) {
        return random.nextInt(bound);
    }

    public <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /** One of {@code good}, spoiled. */
    public byte[] spoiled(List<byte[]> good) {
        byte[] bytes = any(good);
        for (int changes = 1 + random.nextInt(MAX_CHANGES); changes > 0; changes--) {
            bytes = changed(bytes, any(good));
        }
        return bytes;
    }

    private byte[] changed(byte[] bytes, byte[] other) {
        int at = random.nextInt(bytes.length + 1);
        byte[] head = Arrays.copyOf(bytes, at);
        byte[] tail = Arrays.copyOfRange(bytes, at, bytes.length);
        return switch (random.nextInt(6)) {
            case 0 -> head;
            case 1 -> joined(head, run(), tail);
            case 2 -> joined(head, Arrays.copyOfRange(other, random.nextInt(other.length + 1), other.length));
            case 3 -> joined(bytes, tail);
            case 4 -> withNumber(bytes, at, NUMBERS[random.nextInt(NUMBERS.length)]);
            default ->
                joined(
                        head,
                        new byte[] {(byte) random.nextInt()},
                        Arrays.copyOfRange(tail, Math.min(1, tail.length), tail.length));
        };
    }

    /** The same byte many times. */
    private byte[] run() {
        byte[] run = new byte[random.nextInt(MAX_STRETCH)];
        Arrays.fill(run, (byte) random.nextInt());
        return run;
    }

    private static byte[] withNumber(byte[] bytes, int at, int number) {
        byte[] changed = bytes.clone();
        for (int i = 0; i < 4 && at + i < changed.length; i++) {
            changed[at + i] = (byte) (number >> (24 - 8 * i));
        }
        return changed;
    }

    public static byte[] joined(byte[]... parts) {
        byte[] all = new byte[Arrays.stream(parts).mapToInt(part -> part.length).sum()];
        int at = 0;
        for (byte[] part : parts) {
            System.arraycopy(part, 0, all, at, part.length);
            at += part.length;
        }
        return all;
    }
}

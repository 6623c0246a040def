package io.matriarch.candidate.internal.znode;

/**
 * Parses and compares the suffix of sequential znodes. It is a 32-bit counter, padded to at least ten characters including the sign
 * (CLIENT-9.3). It wraps from 2,147,483,647 to -2,147,483,648, so numbers are compared by their difference.
 */
public final class SequenceNumber {
    /** Above this number the parent should be recreated before its counter is exhausted. */
    public static final int WARNING = 1 << 30;

    /** The result for a name without a sequence number. */
    public static final long NONE = Long.MIN_VALUE;

    private static final int WIDTH = 10;

    private SequenceNumber() {}

    /** Returns the sequence number of {@code name}, which fits into an int, or {@link #NONE}. */
    public static long of(String name) {
        int start = name.length();
        while (start > 0 && isDigit(name.charAt(start - 1))) {
            start--;
        }
        int digits = name.length() - start;
        if (digits < WIDTH - 1) {
            return NONE;
        }
        // The prefix may itself end with a digit, so only the last ten count.
        String text = name.substring(name.length() - Math.min(digits, WIDTH));
        long value = Long.parseLong(text);
        if (digits <= WIDTH && hasSign(name, start)) {
            long negative = -value;
            return negative >= Integer.MIN_VALUE ? negative : NONE;
        }
        return digits >= WIDTH && value <= Integer.MAX_VALUE ? value : NONE;
    }

    /**
     * Returns whether a znode with this number comes from an exhausted counter, so that the number gives no order. A Matriarch server
     * rejects such a create with NODEEXISTS. A ZooKeeper server repeats the highest number, and gives concurrent creates negative numbers
     * that it repeats too.
     */
    public static boolean isExhausted(long sequence) {
        return sequence != NONE && (sequence < 0 || sequence == Integer.MAX_VALUE);
    }

    /** Names the cause and the way out when the counter of {@code parent} is exhausted. */
    public static String exhausted(String parent) {
        return "the sequence counter of " + parent + " is exhausted; " + wayOut(parent);
    }

    /** Describes how to get a new counter. */
    public static String wayOut(String parent) {
        return "move all its clients to another path"
                + (parent.equals("/") ? "" : ", or stop them and delete " + parent);
    }

    /** Returns {@code sequence} minus {@code reference}. The sign is correct if they are less than 2^31 creations apart. */
    static int distance(long sequence, long reference) {
        return (int) (sequence - reference);
    }

    /** A dash before the digits is a minus sign only if it follows the prefix's own separator. */
    private static boolean hasSign(String name, int start) {
        if (start == 0 || name.charAt(start - 1) != '-') {
            return false;
        }
        return start == 1 || name.charAt(start - 2) == '-' || name.charAt(start - 2) == '_';
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}

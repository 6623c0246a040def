package io.matriarch.wire.text;

import java.util.Locale;

/** Formats sizes in bytes for messages and reports. */
public final class Sizes {
    private static final String PREFIXES = "KMGT";
    private static final long MIN_BYTES_IN_MB = 10L << 20;

    private Sizes() {}

    /** Formats memory in whole KB or, from 10 MB, in whole MB. The units are binary, like those of {@code -Xmx}. Rounds down. */
    public static String memory(long bytes) {
        return bytes >= MIN_BYTES_IN_MB ? (bytes >> 20) + " MB" : (bytes >> 10) + " KB";
    }

    /** Like {@link #memory}, but rounds KB up, so that a small requirement is not shown as zero. */
    public static String requiredMemory(long bytes) {
        return bytes >= MIN_BYTES_IN_MB ? memory(bytes) : ((bytes + 1023) >> 10) + " KB";
    }

    /** Formats disk space in decimal MB, such as {@code 1,234.5 MB}. */
    public static String disk(long bytes) {
        return String.format(Locale.ROOT, "%,.1f MB", bytes / 1e6);
    }

    /** Formats a setting in the largest unit, up to GiB, that is exact. */
    public static String exact(long bytes) {
        for (int shift = 30; shift > 0; shift -= 10) {
            if (bytes >= 1L << shift && bytes % (1L << shift) == 0) {
                return (bytes >> shift) + " " + PREFIXES.charAt(shift / 10 - 1) + "iB";
            }
        }
        return bytes + " bytes";
    }

    /** Formats a measurement with one decimal, such as {@code 1.5 GiB}. Below 1 KiB, it is a whole number with {@code byteUnit}. */
    public static String scaled(double bytes, String byteUnit) {
        double amount = bytes;
        int prefix = -1;
        while (amount >= 1024 && prefix < PREFIXES.length() - 1) {
            amount /= 1024;
            prefix++;
        }
        return prefix < 0
                ? String.format(Locale.ROOT, "%.0f %s", amount, byteUnit)
                : String.format(Locale.ROOT, "%.1f %ciB", amount, PREFIXES.charAt(prefix));
    }
}

package io.matriarch.candidate.internal.znode;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the znodes in which the consumers of a work queue record their position: the data of {@code items} and the version of
 * {@code taken}. Consumers overwrite nothing else there, and tools do not treat a position as data.
 */
public final class QueuePosition {
    public static final String ITEMS = "/items";
    public static final String TAKEN = "/taken";
    public static final int MAX_BYTES = 39;

    /** The two parts of the epoch, and the sequence number of an item. */
    private static final Pattern FORM = Pattern.compile("[0-9a-f]{1,16}:-?\\d{1,10}:\\d{10}");

    private QueuePosition() {}

    /** Returns whether the znode is an {@code items} that is empty or holds a position, or an empty {@code taken}. */
    public static boolean matches(String path, byte @Nullable [] data) {
        if (data == null || data.length == 0) {
            return path.endsWith(ITEMS) || path.endsWith(TAKEN);
        }
        return path.endsWith(ITEMS)
                && data.length <= MAX_BYTES
                && FORM.matcher(new String(data, StandardCharsets.US_ASCII)).matches();
    }
}

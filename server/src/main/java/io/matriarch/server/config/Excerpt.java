package io.matriarch.server.config;

import io.matriarch.server.internal.Internal;
import java.util.ArrayList;
import java.util.List;

/**
 * Shortens what is shown of a configuration, so that a huge value or a flood of problems cannot fill a log.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public final class Excerpt {
    private static final int MAX_VALUE_CHARS = 200;
    private static final int MAX_MESSAGE_CHARS = 600;
    private static final int MAX_MESSAGES = 20;

    private Excerpt() {}

    /** Returns the first messages, and a line that counts the others. */
    public static List<String> ofMessages(List<String> messages) {
        if (messages.size() <= MAX_MESSAGES) {
            return messages;
        }
        List<String> first = new ArrayList<>(messages.subList(0, MAX_MESSAGES));
        first.add("and " + (messages.size() - MAX_MESSAGES) + " more; 'matriarch server --check' lists them all");
        return first;
    }

    /** Shortens a key or a value. Mask secrets first, because the omitted part can be what identifies one. */
    static String ofValue(String text) {
        return withoutMiddle(text, MAX_VALUE_CHARS);
    }

    /** Shortens an explanation, which can quote a long value. */
    static String ofMessage(String text) {
        return withoutMiddle(text, MAX_MESSAGE_CHARS);
    }

    private static String withoutMiddle(String text, int maxChars) {
        if (text.length() <= maxChars) {
            return text;
        }
        int head = maxChars * 2 / 3;
        int tail = maxChars / 5;
        return text.substring(0, head) + "[" + (text.length() - head - tail) + " characters omitted]"
                + text.substring(text.length() - tail);
    }
}

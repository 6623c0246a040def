package io.matriarch.server.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes a comment after a value. Compat: a properties file has no such comments, so the text remains part of the value. {@link
 * NearMisses} reports it.
 */
final class TrailingComment {
    static final String ADVICE =
            "seems to end with a comment, which is read as part of the value; put the comment on a separate line";

    /** The regular expression for the start of a comment. */
    static final String MARKER = "\\h(?:#|//|;)";

    private TrailingComment() {}

    static boolean isIn(String value) {
        return startIn(value) >= 0;
    }

    /** Returns the value as it was probably meant. */
    static String removeFrom(String value) {
        int start = startIn(value);
        return start < 0 ? value : value.substring(0, start).strip();
    }

    private static int startIn(String value) {
        if (value.indexOf('#') < 0 && value.indexOf(';') < 0 && !value.contains("//")) {
            return -1;
        }
        Matcher start = Start.PATTERN.matcher(value);
        return start.find() ? start.start() : -1;
    }

    /** A separate class, so that startup compiles no pattern for ordinary values. */
    private static final class Start {
        /** A semicolon also precedes the client port of a server line, and separates certificate subjects. */
        private static final String SEPARATOR = "\\h;\\h*+(?:$|;|[\\w.]++\\h*=|(?:\\S*:)?\\d++\\h*(?:$|[;#/]))";

        private static final Pattern PATTERN = Pattern.compile("^#(?:\\h|$)|(?!" + SEPARATOR + ")" + MARKER);
    }
}

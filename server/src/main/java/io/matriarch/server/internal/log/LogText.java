package io.matriarch.server.internal.log;

import java.util.HexFormat;

/** Escapes untrusted text, such as names, paths and error reasons, so that a log entry stays on one line. */
public final class LogText {
    private LogText() {}

    /**
     * Returns {@code text} with line breaks and terminal control characters escaped as {@code \n}, {@code \t}, {@code \r} or {@code
     * \}{@code u001b}. All other characters, including backslashes, are unchanged.
     */
    public static String escape(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (isHidden(text.charAt(i))) {
                return escaped(text);
            }
        }
        return text;
    }

    private static boolean isHidden(char c) {
        if (c >= ' ' && c <= '~') {
            return false;
        }
        return switch (Character.getType(c)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }

    private static String escaped(String text) {
        StringBuilder line = new StringBuilder(text.length() + 16);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '\n' -> line.append("\\n");
                case '\r' -> line.append("\\r");
                case '\t' -> line.append("\\t");
                default -> {
                    if (isHidden(c)) {
                        line.append("\\u").append(HexFormat.of().toHexDigits(c));
                    } else {
                        line.append(c);
                    }
                }
            }
        }
        return line.toString();
    }
}

package io.matriarch.wire.text;

import java.util.HexFormat;

/** Escapes users' text for JSON and for terminals. */
public final class Escapes {
    private static final HexFormat LOWER_CASE = HexFormat.of();
    private static final HexFormat UPPER_CASE = LOWER_CASE.withUpperCase();

    private Escapes() {}

    /** Appends a quoted JSON string in the style of ZooKeeper's admin server. */
    public static void appendJson(StringBuilder out, String text) {
        appendQuoted(out, text, false);
    }

    /** Appends a quoted JSON string of printable ASCII characters, which reads the same in any charset. */
    public static void appendAsciiJson(StringBuilder out, String text) {
        appendQuoted(out, text, true);
    }

    /** Escapes control characters, so that the text stays on one line and is safe for a terminal. */
    public static String printable(String text) {
        StringBuilder out = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isISOControl(c)) {
                appendCode(out, c, LOWER_CASE);
            } else {
                out.append(c);
            }
        }
        return out.toString();
    }

    private static void appendQuoted(StringBuilder out, String text, boolean isAscii) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append('\\').append(c);
            } else if (isAscii && (c < ' ' || c > '~')) {
                appendCode(out, c, LOWER_CASE);
            } else if (c >= ' ') {
                out.append(c);
            } else {
                switch (c) {
                    case '\n' -> out.append("\\n");
                    case '\r' -> out.append("\\r");
                    case '\t' -> out.append("\\t");
                    default -> appendCode(out, c, UPPER_CASE);
                }
            }
        }
        out.append('"');
    }

    private static void appendCode(StringBuilder out, char c, HexFormat digits) {
        out.append("\\u").append(digits.toHexDigits(c));
    }
}

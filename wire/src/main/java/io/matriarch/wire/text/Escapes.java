package io.matriarch.wire.text;

import java.util.HexFormat;

/** Escapes users' text for terminals. */
public final class Escapes {
    private Escapes() {}

    /** Escapes control characters, so that the text stays on one line and is safe for a terminal. */
    public static String printable(String text) {
        StringBuilder out = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isISOControl(c)) {
                out.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                out.append(c);
            }
        }
        return out.toString();
    }
}

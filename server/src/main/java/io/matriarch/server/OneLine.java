package io.matriarch.server;

import io.matriarch.server.internal.log.LogText;

/** Escapes untrusted text, such as names, paths and error reasons, so that a log entry stays on one line. */
public final class OneLine {
    private OneLine() {}

    /**
     * Returns {@code text} with line breaks and terminal control characters escaped as {@code \n}, {@code \t}, {@code \r} or {@code
     * \}{@code u001b}. All other characters, including backslashes, are unchanged.
     */
    public static String of(String text) {
        return LogText.escape(text);
    }
}

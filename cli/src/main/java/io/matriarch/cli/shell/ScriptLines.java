package io.matriarch.cli.shell;

import java.io.IOException;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Splits a script into lines, without reading beyond the line that it returns. A lone carriage return ends a line only in a script that has
 * no line feed. Otherwise it would cut a value short.
 */
final class ScriptLines {
    private final Reader input;
    private final Queue<String> pending = new ArrayDeque<>();
    private boolean hasLineFeed;
    private boolean isAtEnd;

    ScriptLines(Reader input) {
        this.input = input;
    }

    /** Returns the next line without its ending, or null at the end of the input. */
    @Nullable
    String next() throws IOException {
        if (pending.isEmpty() && !isAtEnd) {
            read();
        }
        return pending.poll();
    }

    private void read() throws IOException {
        StringBuilder text = new StringBuilder();
        int c = input.read();
        for (; c >= 0 && c != '\n'; c = input.read()) {
            text.append((char) c);
        }
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == '\r') {
            end--;
        }
        isAtEnd = c < 0;
        hasLineFeed |= !isAtEnd;
        if (hasLineFeed) {
            pending.add(text.substring(0, end));
        } else {
            text.substring(0, end).lines().forEach(pending::add);
        }
    }
}

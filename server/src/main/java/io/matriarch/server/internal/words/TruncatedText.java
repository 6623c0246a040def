package io.matriarch.server.internal.words;

import io.matriarch.server.internal.inspection.ReportLimit;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds a response with one line per session, znode or watch, of which there may be millions. Deviation: the output is truncated, and its
 * last line gives the number of omitted lines.
 */
final class TruncatedText {
    /** One growing buffer would allocate several times the size of the text, which can cause a garbage collection. */
    private static final int CHUNK_CHARS = 16 << 10;

    private final ReportLimit limit;
    private final List<String> chunks = new ArrayList<>();
    private final StringBuilder chunk = new StringBuilder();
    private long chars;
    private int lines;
    private long leftOut;

    TruncatedText(ReportLimit limit) {
        this.limit = limit;
    }

    void line(String line) {
        line("", line);
    }

    /** Adds a line that starts with a tab. It allocates no string, because garbage causes a pause for all clients. */
    void indented(String line) {
        line("\t", line);
    }

    private void line(String indent, String line) {
        if (lines < limit.entries() && chars < limit.chars()) {
            lines++;
            chars += indent.length() + line.length() + 1;
            chunk.append(indent).append(line).append('\n');
            if (chunk.length() >= CHUNK_CHARS) {
                chunks.add(chunk.toString());
                chunk.setLength(0);
            }
        } else {
            leftOut++;
        }
    }

    /** Counts lines that are beyond the limit without formatting them. */
    void omit(long count) {
        leftOut += count;
    }

    /** Returns the text followed by {@code suffix}, which does not count toward the limit. */
    String endingWith(String suffix) {
        List<String> all = new ArrayList<>(chunks);
        all.add(chunk + (leftOut == 0 ? "" : "(" + leftOut + " more lines are left out)\n") + suffix);
        return String.join("", all);
    }

    @Override
    public String toString() {
        return endingWith("");
    }
}

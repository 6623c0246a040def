package io.matriarch.server.internal.words;

import io.matriarch.server.internal.inspection.ReportLimit;

/**
 * Builds a response with one line per session, znode or watch, of which there may be millions. Deviation: the output is truncated, and its
 * last line gives the number of omitted lines.
 */
final class TruncatedText {
    private final ReportLimit limit;
    private final StringBuilder text = new StringBuilder();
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
        if (lines < limit.entries() && text.length() < limit.chars()) {
            lines++;
            text.append(indent).append(line).append('\n');
        } else {
            leftOut++;
        }
    }

    /** Counts lines that are beyond the limit without formatting them. */
    void omit(long count) {
        leftOut += count;
    }

    @Override
    public String toString() {
        return leftOut == 0 ? text.toString() : text + "(" + leftOut + " more lines are left out)\n";
    }
}

package io.matriarch.cli.terminal;

import java.util.ArrayList;
import java.util.List;

/** A text table whose columns are as wide as their content, indented by two spaces. */
public final class Table {
    private static final String GAP = "  ";

    private final List<Column> columns = new ArrayList<>();

    /** One column. Numbers are right-aligned. */
    private record Column(String head, boolean isNumber, List<String> cells) {
        int width() {
            return Math.max(
                    head.length(), cells.stream().mapToInt(String::length).max().orElse(0));
        }

        String at(int row) {
            String text = row < 0 ? head : cells.get(row);
            String blanks = " ".repeat(width() - text.length());
            return isNumber ? blanks + text : text + blanks;
        }
    }

    /** Appends a left-aligned text column. */
    public void text(String head, List<String> cells) {
        columns.add(new Column(head, false, cells));
    }

    /** Appends a right-aligned number column. */
    public void numbers(String head, List<String> cells) {
        columns.add(new Column(head, true, cells));
    }

    /** Removes the column {@code head} if the table is wider than {@code width}. Returns whether it was removed. */
    public boolean dropIfWiderThan(int width, String head) {
        int total = columns.stream()
                .mapToInt(column -> GAP.length() + column.width())
                .sum();
        return total > width && columns.removeIf(column -> column.head.equals(head));
    }

    /** Returns the header line and one line per row. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        int rows = columns.isEmpty() ? 0 : columns.get(0).cells.size();
        for (int row = -1; row < rows; row++) {
            StringBuilder line = new StringBuilder();
            for (Column column : columns) {
                line.append(GAP).append(column.at(row));
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }
}

package io.matriarch.bench.summary;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The immutable layout of a text table. Columns declare their widths, so that a long benchmark can print each row as soon as it is
 * measured. A cell that is too wide shifts the rest of its row, and is never cut.
 */
public final class Table {
    private static final String GAP = "  ";

    private final List<Column> columns;

    private record Column(String heading, int width, boolean isRightAligned) {
        String pad(String cell) {
            String padding = " ".repeat(Math.max(0, Math.max(width, heading.length()) - cell.length()));
            return isRightAligned ? padding + cell : cell + padding;
        }
    }

    /** Creates a table without columns. */
    public Table() {
        this(List.of());
    }

    private Table(List<Column> columns) {
        this.columns = columns;
    }

    /** Returns this table with another left-aligned column, which is at least as wide as its heading. */
    public Table left(String heading, int width) {
        return with(new Column(heading, width, false));
    }

    /** Returns this table with another right-aligned column, which is at least as wide as its heading. */
    public Table right(String heading, int width) {
        return with(new Column(heading, width, true));
    }

    private Table with(Column column) {
        return new Table(Stream.concat(columns.stream(), Stream.of(column)).toList());
    }

    /** Returns the row of headings. */
    public String header() {
        return row(columns.stream().map(Column::heading).toArray());
    }

    /** Formats one cell per column, without a line separator. */
    public String row(Object... cells) {
        if (cells.length != columns.size()) {
            throw new IllegalArgumentException("expected " + columns.size() + " cells: " + Arrays.toString(cells));
        }
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < cells.length; i++) {
            line.append(columns.get(i).pad(cells[i].toString())).append(GAP);
        }
        return line.toString().stripTrailing();
    }

    /** Formats a number for a cell with this many decimal places, in any locale. */
    public static String decimal(double value, int places) {
        return String.format(Locale.ROOT, "%." + places + "f", value);
    }
}

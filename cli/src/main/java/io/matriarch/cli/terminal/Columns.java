package io.matriarch.cli.terminal;

/** The line width of human-readable output. */
public final class Columns {
    /** The maximum width, also used when the output is not a terminal. Longer lines are hard to read. */
    public static final int MAX = 100;

    /** The minimum width that the tables need. */
    public static final int MIN = 60;

    private Columns() {}

    /** Returns the terminal width that the launcher detected, clamped to the minimum and maximum. */
    public static int ofTerminal() {
        int columns = Integer.getInteger("matriarch.columns", MAX);
        return columns <= 0 ? MAX : Math.max(MIN, Math.min(MAX, columns));
    }
}

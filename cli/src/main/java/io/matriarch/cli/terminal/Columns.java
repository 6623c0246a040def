package io.matriarch.cli.terminal;

/** The line width of human-readable output. */
public final class Columns {
    /** The maximum width, also used when the output is not a terminal. Longer lines are hard to read. */
    public static final int MOST = 100;

    /** The minimum width that the tables need. */
    public static final int FEWEST = 60;

    private Columns() {}

    /** Returns the terminal width detected by bin/matriarch, clamped to the minimum and maximum. */
    public static int ofTerminal() {
        int columns = Integer.getInteger("matriarch.columns", MOST);
        return columns <= 0 ? MOST : Math.max(FEWEST, Math.min(MOST, columns));
    }
}

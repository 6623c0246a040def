package io.matriarch.admin.report;

import java.util.List;
import java.util.stream.Collectors;

/** Formats the commands that the tools print for an operator to run. */
public final class ShellWords {
    private ShellWords() {}

    /** Quotes {@code word} for a POSIX shell if necessary. */
    public static String quoted(Object word) {
        String text = word.toString();
        return text.matches("[\\w/.,:@%=+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /** Returns one command line. */
    public static String line(List<?> words) {
        return words.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));
    }
}

package io.matriarch.cli.terminal;

import io.matriarch.admin.report.WordWrap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Word wrapping for terminal output. */
public final class Wrapping {
    private static final int INDENT = 4;

    private Wrapping() {}

    /**
     * Wraps {@code text} to the terminal width and indents continuation lines. Returns it unchanged if the output is not a terminal,
     * because a script may parse it line by line.
     */
    public static String atTerminal(String text) {
        if (Integer.getInteger("matriarch.columns") == null) {
            return text;
        }
        return text.lines()
                .flatMap(line -> {
                    String blanks =
                            " ".repeat(line.length() - line.stripLeading().length());
                    String first = blanks + line.strip();
                    if (first.length() <= Columns.ofTerminal()) {
                        return Stream.of(line);
                    }
                    List<String> parts = WordWrap.of(line.strip(), Columns.ofTerminal() - blanks.length() - INDENT);
                    return IntStream.range(0, parts.size())
                            .mapToObj(i -> blanks + (i == 0 ? "" : " ".repeat(INDENT)) + parts.get(i));
                })
                .collect(Collectors.joining("\n"));
    }
}

package io.matriarch.cli.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Word wrapping for terminal output. */
public final class Wrapping {
    private static final int INDENT = 4;

    private Wrapping() {}

    /** Wraps {@code text} into lines of at most {@code width} characters. A longer word is not split. */
    public static List<String> of(String text, int width) {
        List<String> wrapped = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : text.split(" ")) {
            if (line.length() > 0 && line.length() + 1 + word.length() > width) {
                wrapped.add(line.toString().stripTrailing());
                line.setLength(0);
            }
            line.append(line.length() == 0 ? "" : " ").append(word);
        }
        wrapped.add(line.toString());
        return wrapped;
    }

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
                    List<String> parts = of(line.strip(), Columns.ofTerminal() - blanks.length() - INDENT);
                    return IntStream.range(0, parts.size())
                            .mapToObj(i -> blanks + (i == 0 ? "" : " ".repeat(INDENT)) + parts.get(i));
                })
                .collect(Collectors.joining("\n"));
    }

    /** Wraps {@code text} with {@code head} as the prefix of the first line and a hanging indent. {@code width} includes the prefix. */
    public static List<String> withPrefix(String head, String text, int width) {
        List<String> lines = new ArrayList<>();
        String before = head;
        for (String line : of(text, width - head.length())) {
            lines.add(before + line);
            before = " ".repeat(head.length());
        }
        return lines;
    }
}

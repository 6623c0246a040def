package io.matriarch.cli.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Wraps a shell command into several lines that can still be pasted into a shell. */
public final class ShellLines {
    /** Matches one shell word. Quoted and escaped parts may contain spaces. */
    private static final Pattern WORD =
            Pattern.compile("(?:[^\\s'\"\\\\]++|'[^']*'|\"(?:[^\"\\\\]++|\\\\.)*+\"|\\\\.|\\S)++");

    private static final String GOES_ON = " \\";
    private static final String INDENT = "    ";

    private ShellLines() {}

    /** Returns lines of at most {@code width} characters, unless a word is longer. All but the last end in a backslash. */
    public static List<String> of(String command, int width) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        Matcher word = WORD.matcher(command);
        while (word.find()) {
            boolean isTooLong = line.length() + 1 + word.group().length() > width - GOES_ON.length();
            boolean startsCommand = command.length() > width && word.group().equals("&&");
            if (!line.toString().isBlank() && (isTooLong || startsCommand)) {
                lines.add(line + GOES_ON);
                line.setLength(0);
                line.append(INDENT);
            }
            line.append(line.toString().isBlank() ? "" : " ").append(word.group());
        }
        lines.add(line.toString());
        return lines;
    }
}

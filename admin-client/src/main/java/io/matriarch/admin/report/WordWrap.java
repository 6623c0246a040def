package io.matriarch.admin.report;

import java.util.ArrayList;
import java.util.List;

/** Breaks text into lines of a given width. */
public final class WordWrap {
    private WordWrap() {}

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

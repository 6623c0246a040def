package io.matriarch.storage;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * Splits the text of a properties file, such as zoo.cfg or a context, into entries that know their line. {@link Properties} reads each
 * entry, so escapes and separators mean the same as in ZooKeeper.
 */
public final class PropertiesFile {
    /** The problem and the fix for an entry that is {@link Type#MALFORMED}. */
    public static final String INVALID_ESCAPE =
            "a \\u must be followed by four hexadecimal digits; write a backslash as \\\\";

    private PropertiesFile() {}

    /** The content of an entry. */
    public enum Type {
        SETTING,
        /** A comment or a blank line. */
        COMMENT,
        /** A setting with an invalid Unicode escape. */
        MALFORMED
    }

    /**
     * One line, with its continuation lines. Only a setting has a key and a value. Other entries have empty ones.
     *
     * @param line the number of the first line, from 1
     * @param value the value without surrounding whitespace
     * @param text the lines as written, joined by line feeds
     */
    public record Entry(Type type, int line, String key, String value, String text) {
        /** Omits the content, which can be a secret. */
        @Override
        public String toString() {
            return type + " on line " + line;
        }
    }

    /** Returns all entries in order. A key can occur more than once. In ZooKeeper, its last value applies. */
    public static List<Entry> parse(String text) {
        List<String> lines = text.lines().toList();
        List<Entry> entries = new ArrayList<>();
        int start = 0;
        while (start < lines.size()) {
            int end = start + 1;
            boolean isComment = isComment(lines.get(start));
            while (!isComment && end < lines.size() && isContinued(lines.get(end - 1))) {
                end++;
            }
            entries.add(entry(start + 1, String.join("\n", lines.subList(start, end))));
            start = end;
        }
        return entries;
    }

    static boolean isContinued(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
            end--;
        }
        return (line.length() - end) % 2 == 1;
    }

    private static boolean isComment(String line) {
        int first = 0;
        while (first < line.length() && " \t\f".indexOf(line.charAt(first)) >= 0) {
            first++;
        }
        return line.startsWith("#", first) || line.startsWith("!", first);
    }

    private static Entry entry(int line, String text) {
        Properties parsed = new Properties();
        try {
            parsed.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException invalidEscape) {
            return new Entry(Type.MALFORMED, line, "", "", text);
        }
        if (parsed.isEmpty()) {
            return new Entry(Type.COMMENT, line, "", "", text);
        }
        String key = parsed.stringPropertyNames().iterator().next();
        return new Entry(Type.SETTING, line, key, parsed.getProperty(key, "").strip(), text);
    }
}

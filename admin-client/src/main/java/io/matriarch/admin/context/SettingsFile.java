package io.matriarch.admin.context;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * The settings in a properties file, in any encoding that editors use. As in ZooKeeper, the last value of a key counts.
 *
 * @param lines the line on which each key starts, from 1
 */
record SettingsFile(Map<String, String> values, Map<String, Integer> lines) {
    /** Keeps a huge value out of the messages that quote it. */
    private static final int MAX_SETTING_CHARS = 10_000;

    /** Reads a file. An error is an IllegalArgumentException that starts with {@code origin} and the line. */
    static SettingsFile read(String origin, Path file) {
        SettingsFile settings = new SettingsFile(new TreeMap<>(), new TreeMap<>());
        try {
            List<String> lines = TextFiles.decode(FileLimit.SETTINGS.read(file), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            int start = 0;
            while (start < lines.size()) {
                int end = start + 1;
                boolean isComment = lines.get(start).stripLeading().matches("(?s)[#!].*");
                while (!isComment && end < lines.size() && isContinued(lines.get(end - 1))) {
                    end++;
                }
                settings.add(origin, start + 1, String.join("\n", lines.subList(start, end)));
                start = end;
            }
        } catch (IOException e) {
            throw new IllegalArgumentException(origin + ": " + TextFiles.describeReadError(e), e);
        }
        return settings;
    }

    private static boolean isContinued(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
            end--;
        }
        return (line.length() - end) % 2 == 1;
    }

    private void add(String origin, int line, String text) throws IOException {
        if (text.length() > MAX_SETTING_CHARS) {
            throw new IllegalArgumentException(origin + ", line " + line + ": the setting has " + text.length()
                    + " characters, but the limit is " + MAX_SETTING_CHARS);
        }
        Properties setting = new Properties();
        try {
            setting.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    origin + ", line " + line + ": invalid \\u escape; write a backslash as \\\\", e);
        }
        for (String key : setting.stringPropertyNames()) {
            values.put(key, setting.getProperty(key).strip());
            lines.put(key, line);
        }
    }
}

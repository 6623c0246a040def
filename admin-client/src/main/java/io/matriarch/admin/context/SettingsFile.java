package io.matriarch.admin.context;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.storage.PropertiesFile;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings in a properties file. As in ZooKeeper, the last value of a key counts.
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
            for (PropertiesFile.Entry entry :
                    PropertiesFile.parse(TextFiles.decodeLeniently(FileLimit.SETTINGS.read(file)))) {
                if (entry.type() != PropertiesFile.Type.COMMENT) {
                    settings.add(origin + ", line " + entry.line() + ": ", entry);
                }
            }
        } catch (IOException e) {
            throw new IllegalArgumentException(origin + ": " + TextFiles.describeReadError(e), e);
        }
        return settings;
    }

    private void add(String place, PropertiesFile.Entry entry) {
        if (entry.text().length() > MAX_SETTING_CHARS) {
            throw new IllegalArgumentException(place + "the setting has "
                    + entry.text().length() + " characters, but the limit is " + MAX_SETTING_CHARS);
        } else if (entry.type() == PropertiesFile.Type.MALFORMED) {
            throw new IllegalArgumentException(place + PropertiesFile.INVALID_ESCAPE);
        } else if (entry.text().contains("\uFFFD")) {
            throw new IllegalArgumentException(place + "the setting is not valid UTF-8; save the file as UTF-8");
        }
        values.put(entry.key(), entry.value());
        lines.put(entry.key(), entry.line());
    }
}

package io.matriarch.server.config;

import io.matriarch.storage.PropertiesFile.Entry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Refuses a file that cannot be a configuration, before its settings are examined. Some checks compare each setting with all others, and
 * the spelling check compares each unknown key with all real ones. The limits are listed in docs/reference/logs.md.
 */
final class ConfigLimits {
    private static final int MAX_LINES = 20_000;
    /** Several times the list of all cipher suites. */
    private static final int MAX_SETTING_CHARS = 10_000;
    /** Enough for 255 servers, each with a weight and a group. */
    private static final int MAX_KEYS = 1_000;

    private static final int MAX_UNKNOWN_KEYS = 200;
    private static final int MAX_REPEATED_LINES = 100;

    private ConfigLimits() {}

    /** Thrown for a file that exceeds a limit. */
    static final class ExceededException extends Exception {
        private static final long serialVersionUID = 1L;

        /** The line that exceeds the limit; 0 for the whole file. */
        final int line;

        ExceededException(int line, String what, int limit) {
            super(what + ", but the limit is " + limit
                    + "; check that this is the right file, and that it is not damaged");
            this.line = line;
        }
    }

    static void checkLines(String text) throws ExceededException {
        long lines = text.lines().count();
        if (lines > MAX_LINES) {
            throw new ExceededException(0, "the file has " + lines + " lines", MAX_LINES);
        }
    }

    /**
     * Returns the settings to examine. Compat: a script that appends to the file at each start does not stop ZooKeeper. If keys repeat
     * often, only the last line of each key is examined, which is the one that applies.
     */
    static List<Entry> examined(List<Entry> settings) throws ExceededException {
        Map<String, Entry> last = new LinkedHashMap<>();
        for (Entry setting : settings) {
            int length = setting.key().length() + setting.value().length();
            if (length > MAX_SETTING_CHARS) {
                throw new ExceededException(
                        setting.line(), "the setting has " + length + " characters", MAX_SETTING_CHARS);
            }
            last.remove(setting.key());
            last.put(setting.key(), setting);
        }
        long unknown = last.keySet().stream().filter(ConfigLimits::isUnknown).count();
        if (unknown > MAX_UNKNOWN_KEYS) {
            throw new ExceededException(0, "the file has " + unknown + " unknown keys", MAX_UNKNOWN_KEYS);
        } else if (last.size() > MAX_KEYS) {
            throw new ExceededException(0, "the file has " + last.size() + " keys", MAX_KEYS);
        }
        return settings.size() - last.size() > MAX_REPEATED_LINES ? List.copyOf(last.values()) : settings;
    }

    private static boolean isUnknown(String key) {
        return !ConfigKeys.isKnown(key) && !ConfigKeys.isMembership(key);
    }
}

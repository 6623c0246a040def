package io.matriarch.server.config;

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

    /** Thrown for a file that exceeds a limit. The message starts with the file's name. */
    static final class ExceededException extends Exception {
        private static final long serialVersionUID = 1L;

        ExceededException(String place, String what, int limit) {
            super(place + ": " + what + ", but the limit is " + limit
                    + "; check that this is the right file, and that it is not damaged");
        }
    }

    static void checkLines(String file, String text) throws ExceededException {
        long lines = text.lines().count();
        if (lines > MAX_LINES) {
            throw new ExceededException(file, "the file has " + lines + " lines", MAX_LINES);
        }
    }

    /**
     * Returns the settings to examine. Compat: a script that appends to the file at each start does not stop ZooKeeper. If keys repeat
     * often, only the last line of each key is examined, which is the one that applies.
     */
    static List<Setting> examined(String file, List<Setting> settings) throws ExceededException {
        Map<String, Setting> last = new LinkedHashMap<>();
        for (Setting setting : settings) {
            int length = setting.key().length() + setting.value().length();
            if (length > MAX_SETTING_CHARS) {
                throw new ExceededException(
                        file + ":" + setting.line(), "the setting has " + length + " characters", MAX_SETTING_CHARS);
            }
            last.remove(setting.key());
            last.put(setting.key(), setting);
        }
        long unknown = last.keySet().stream().filter(ConfigLimits::isUnknown).count();
        if (unknown > MAX_UNKNOWN_KEYS) {
            throw new ExceededException(file, "the file has " + unknown + " unknown keys", MAX_UNKNOWN_KEYS);
        } else if (last.size() > MAX_KEYS) {
            throw new ExceededException(file, "the file has " + last.size() + " keys", MAX_KEYS);
        }
        return settings.size() - last.size() > MAX_REPEATED_LINES ? List.copyOf(last.values()) : settings;
    }

    private static boolean isUnknown(String key) {
        return !ConfigKeys.isSupported(key)
                && !ConfigKeys.isMembership(key)
                && !IgnoredZooKeeperKeys.names().contains(key);
    }
}

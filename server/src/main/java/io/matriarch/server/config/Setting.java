package io.matriarch.server.config;

/**
 * One {@code key=value} entry of a configuration file.
 *
 * @param file the file, as the user named it
 * @param line the line on which the setting begins, starting at 1; 0 if it is unknown
 * @param value the value, trimmed
 */
record Setting(String file, int line, String key, String value) {

    /** Normalizes the number in the key. Compat: server.01 means server 1. */
    Setting withPlainNumber() {
        int dot = key.indexOf('.') + 1;
        try {
            return new Setting(file, line, key.substring(0, dot) + Long.parseLong(key.substring(dot)), value);
        } catch (NumberFormatException isNone) {
            return this;
        }
    }

    /** Formats a message about this setting: file, line, key, value and {@code text}. */
    String problem(String text) {
        return subject() + Secrets.shownMessage(value, text);
    }

    /** Returns the text with which every message about this setting starts. */
    String subject() {
        return file + (line == 0 ? "" : ":" + line) + ": " + Excerpt.ofValue(key) + "="
                + Excerpt.ofValue(Secrets.shown(key, value)) + ": ";
    }
}

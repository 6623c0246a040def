package io.matriarch.server.config;

/**
 * One {@code key=value} of a configuration file.
 *
 * @param file the file as it was named by the user
 * @param line number of the line on which the setting begins, from 1
 * @param value trimmed
 */
record Setting(String file, int line, String key, String value) {

    /** Compat: server.01 is server 1. */
    Setting withPlainNumber() {
        int dot = key.indexOf('.') + 1;
        try {
            return new Setting(file, line, key.substring(0, dot) + Long.parseLong(key.substring(dot)), value);
        } catch (NumberFormatException isNone) {
            return this;
        }
    }

    /** The end of a complaint about {@code value}, if it holds what people add to values; the file's format knows neither. */
    static String remedyFor(String value) {
        if (value.startsWith("\"") || value.startsWith("'")) {
            return "; remove the quotes";
        }
        return value.contains("#") ? "; put the comment on a separate line" : "";
    }

    /** A complaint about this setting: where it stands, what it says, what is wrong and allowed. */
    String problem(String text) {
        return file + ":" + line + ": " + key + "=" + Secrets.shown(key, value) + ": " + text;
    }
}

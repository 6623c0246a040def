package io.matriarch.server.config;

import io.matriarch.server.config.Problem.Kind;
import io.matriarch.storage.PropertiesFile;
import java.io.File;
import java.util.ArrayList;
import java.util.List;

/**
 * One {@code key=value} entry of a configuration file, or a JVM option.
 *
 * @param file the file or variable, as the user named it; empty for an option of this JVM
 * @param line the line on which the setting begins, starting at 1; 0 if it is unknown
 * @param key the key, or the full name of the option
 */
record Setting(String file, int line, String key, String value, Form form) {
    /** The way in which a setting was written. */
    enum Form {
        LINE,
        /** A line that can be the rest of a wrapped password, so that even its key is secret. */
        STRAY_TEXT,
        OPTION
    }

    static Setting option(String source, String name, String value) {
        return new Setting(source, 0, name, value, Form.OPTION);
    }

    /** Returns the settings among the entries of a file. A malformed entry has an empty key. */
    static List<Setting> listOf(String file, List<PropertiesFile.Entry> entries) {
        List<Setting> settings = new ArrayList<>();
        boolean followsSecret = false;
        for (PropertiesFile.Entry entry : entries) {
            if (entry.type() != PropertiesFile.Type.COMMENT) {
                String key = entry.key();
                boolean isStray = !ConfigKeys.isKnown(key)
                        && (entry.value().isEmpty()
                                || (followsSecret && KeySpelling.nearest(key).isEmpty()));
                settings.add(
                        new Setting(file, entry.line(), key, entry.value(), isStray ? Form.STRAY_TEXT : Form.LINE));
                followsSecret = isStray || Secrets.isMentionedIn(entry.text());
            }
        }
        return settings;
    }

    /** Normalizes the number in the key. Compat: server.01 means server 1. */
    Setting withPlainNumber() {
        int dot = key.indexOf('.') + 1;
        try {
            return new Setting(file, line, key.substring(0, dot) + Long.parseLong(key.substring(dot)), value, form);
        } catch (NumberFormatException isNone) {
            return this;
        }
    }

    Setting withValue(String other) {
        return new Setting(file, line, key, other, form);
    }

    boolean isOption() {
        return form == Form.OPTION;
    }

    /** Returns the key without the prefix of ZooKeeper's system properties. */
    String name() {
        return Settings.withoutPrefix(key);
    }

    /** A value that names an existing file is meant literally. */
    boolean hasComment() {
        return TrailingComment.isIn(value) && !new File(value).exists();
    }

    String shownKey() {
        return form == Form.STRAY_TEXT ? Secrets.HIDDEN : Excerpt.ofValue(Secrets.shownKey(key));
    }

    String shownValue() {
        return Excerpt.ofValue(Secrets.shown(key, value));
    }

    /** Returns {@link #shownKey} as the user writes it. */
    String label() {
        return (isOption() ? "-D" : "") + shownKey();
    }

    Problem problem(Kind kind, String detail) {
        return new Problem(kind, file, line, label(), shownValue(), detail);
    }

    /** Omits secrets. */
    @Override
    public String toString() {
        return label() + "=" + shownValue();
    }
}

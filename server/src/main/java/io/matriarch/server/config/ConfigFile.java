package io.matriarch.server.config;

import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Parses a Java properties file and records the line number of each setting. Each setting is parsed by {@link Properties}, so escapes and
 * separators have the same meaning as in ZooKeeper.
 */
final class ConfigFile {
    /** The placeholder key for a line that cannot be parsed, such as one with an invalid Unicode escape. */
    static final String MALFORMED = "\\u";

    private ConfigFile() {}

    /** Returns the settings in {@code content}, in order. A key can occur more than once. */
    static List<Setting> read(Path file, byte[] content) throws ConfigLimits.ExceededException, IOException {
        // Compat: ZooKeeper reads the file as Latin-1 with Unicode escapes. Only files with a byte order mark, which it
        // cannot read, are decoded differently.
        String text = TextFiles.decode(content, StandardCharsets.ISO_8859_1);
        ConfigLimits.checkLines(file.toString(), text);
        return parse(file.toString(), text);
    }

    static List<Setting> parse(String fileName, String text) {
        List<Setting> settings = new ArrayList<>();
        String[] lines = text.split("\r\n|\r|\n", -1);
        int at = 0;
        while (at < lines.length) {
            int first = at;
            StringBuilder logical = new StringBuilder(lines[at++]);
            boolean isComment = isBlankOrComment(logical);
            while (!isComment && continues(logical) && at < lines.length) {
                logical.append('\n').append(lines[at++]);
            }
            Setting setting = isComment ? null : settingOf(fileName, first + 1, logical.toString());
            if (setting != null) {
                settings.add(setting);
            }
        }
        return settings;
    }

    private static boolean isBlankOrComment(CharSequence line) {
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c != ' ' && c != '\t' && c != '\f') {
                return c == '#' || c == '!';
            }
        }
        return true;
    }

    private static boolean continues(CharSequence line) {
        int backslashes = 0;
        for (int i = line.length() - 1; i >= 0 && line.charAt(i) == '\\'; i--) {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    private static @Nullable Setting settingOf(String fileName, int line, String logical) {
        Properties one = new Properties();
        try {
            one.load(new StringReader(logical));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        } catch (IllegalArgumentException e) {
            return new Setting(fileName, line, MALFORMED, logical.strip());
        }
        for (String key : one.stringPropertyNames()) {
            return new Setting(fileName, line, key, one.getProperty(key).strip());
        }
        return null;
    }
}

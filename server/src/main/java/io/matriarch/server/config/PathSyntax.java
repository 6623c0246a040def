package io.matriarch.server.config;

import java.io.File;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The syntaxes of paths. ZooKeeper uses the value literally. Quotes, {@code ~} or a comment then become part of a path under the working
 * directory, and the server creates a new database there. Matriarch accepts such a path only if its content already exists.
 */
enum PathSyntax implements Syntax<Optional<Path>> {
    /** A data directory. */
    DIRECTORY,
    /** A file that another program writes. */
    FILE;

    /** Returns no path for empty text, and after reporting an invalid path. */
    @Override
    public Optional<Path> parse(Key<Optional<Path>> key, String text, Settings settings) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(this == DIRECTORY ? directory(key, text, settings) : file(key, text, settings));
        } catch (InvalidPathException e) {
            settings.add(key, "is not a valid path: " + e.getReason());
            return Optional.empty();
        }
    }

    private static @Nullable Path directory(Key<?> key, String value, Settings settings) {
        Path literal = Path.of(value);
        String text = asUtf8(value);
        String remedy = remedyFor(text);
        if (Files.isDirectory(literal.resolve(DirectoryRules.VERSIONED))) {
            if (remedy != null) {
                settings.warn(
                        key,
                        "is used literally, because a database already exists in " + literal.toAbsolutePath()
                                + "; stop the server and move the database to a path without special characters");
            }
            return literal;
        }
        if (remedy != null) {
            settings.refuse(Restriction.DATA_PATH, key, remedy);
            return null;
        }
        return Path.of(text);
    }

    private static @Nullable Path file(Key<?> key, String value, Settings settings) {
        Path literal = Path.of(value);
        if (Files.exists(literal)) {
            return literal;
        }
        String remedy = remedyFor(asUtf8(value));
        if (remedy != null) {
            settings.refuse(Restriction.DATA_PATH, key, remedy);
        }
        return remedy == null ? literal : null;
    }

    private static @Nullable String remedyFor(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!Character.isLetterOrDigit(text.charAt(i)) && "/._-".indexOf(text.charAt(i)) < 0) {
                return Mistakes.remedyFor(text);
            }
        }
        return null;
    }

    /** Returns the value if a file has this name, and otherwise the value as an editor shows it. */
    static String asFileName(String value) {
        String shown = asUtf8(value);
        return shown.equals(value) || new File(value).exists() ? value : shown;
    }

    /** Compat: the file is read as Latin-1, but editors write UTF-8. A value that is valid UTF-8 is therefore decoded again as UTF-8. */
    static String asUtf8(String value) {
        if (value.chars().allMatch(c -> c < 0x80) || value.chars().anyMatch(c -> c > 0xFF)) {
            return value;
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(value.getBytes(StandardCharsets.ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException isLatin1) {
            return value;
        }
    }

    /** A separate class, so that startup compiles no patterns for a path without special characters. */
    private static final class Mistakes {
        private static final boolean IS_WINDOWS = File.separatorChar == '\\';

        /** Patterns that indicate a mistake in a path, each with its error message. */
        private static final Map<Pattern, String> REMEDIES = new LinkedHashMap<>();

        static {
            mistake("^[\"'].*|.*[\"']$|.*[\\u2018-\\u201F].*", "the quotes would become part of the path; remove them");
            mistake("^~.*", "~ is not expanded; use an absolute path");
            mistake(
                    ".*\\$[A-Za-z_{(].*|.*%[A-Za-z_]+%.*|.*`.*|.*\\{\\{.*|^<.*>$|^@.*@$",
                    "variables are not expanded in this file; use an absolute path");
            mistake(".*" + TrailingComment.MARKER + ".*", TrailingComment.ADVICE);
            mistake(".*[;,]$", "the last character would become part of the path; remove it");
            mistake("^file:.*", "file: would become part of the path; remove that prefix");
            mistake(
                    IS_WINDOWS ? "^[A-Za-z]:[^\\\\/].*" : "^[A-Za-z]:.*",
                    IS_WINDOWS
                            ? "a single backslash is an escape character in this file; use / or \\\\ instead"
                            : "drive letters are not valid on this system; use a path that starts with /");
            // The value is already unescaped, so a backslash that remains was escaped correctly.
            mistake(
                    ".*[\\x00-\\x1F].*",
                    "a backslash is an escape character in this file; use / as the path separator");
            mistake(".*[\\u00A0\\u200B-\\u200F\\uFEFF].*", "the path contains an invisible character; retype it");
        }

        private static void mistake(String pattern, String remedy) {
            REMEDIES.put(Pattern.compile(pattern, Pattern.DOTALL), remedy);
        }

        private static @Nullable String remedyFor(String text) {
            for (Map.Entry<Pattern, String> mistake : REMEDIES.entrySet()) {
                if (mistake.getKey().matcher(text).matches()) {
                    return mistake.getValue();
                }
            }
            return null;
        }
    }
}

package io.matriarch.server.config;

import io.matriarch.server.config.Problem.Kind;
import java.io.File;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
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

    private static final String NOT_PLAIN =
            "would be used literally; write a plain absolute path, without quotes, ~, variables, file:,"
                    + " a single backslash, a drive letter of another system, final punctuation or invisible characters";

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

        if (Files.isDirectory(literal.resolve(DirectoryRules.VERSIONED))) {
            if (isDoubtful(text)) {
                settings.warn(
                        key,
                        "is used literally, because a database already exists in " + literal.toAbsolutePath()
                                + "; stop the server and move the database to a path without special characters");
            }
            return literal;
        }
        if (isDoubtful(text)) {
            settings.refuse(Kind.DATA_PATH, key, NOT_PLAIN);
            return null;
        }
        return Path.of(text);
    }

    private static @Nullable Path file(Key<?> key, String value, Settings settings) {
        Path literal = Path.of(value);
        if (Files.exists(literal) || !isDoubtful(asUtf8(value))) {
            return literal;
        }
        settings.refuse(Kind.DATA_PATH, key, NOT_PLAIN);
        return null;
    }

    private static boolean isDoubtful(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!Character.isLetterOrDigit(text.charAt(i)) && "/._-".indexOf(text.charAt(i)) < 0) {
                return Doubtful.PATTERN.matcher(text).find();
            }
        }
        return false;
    }

    /** Returns the value if a file has this name, and otherwise the value as an editor shows it. */
    static String asFileName(String value) {
        String shown = asUtf8(value);
        return shown.equals(value) || new File(value).exists() ? value : shown;
    }

    /**
     * Deviation: the file is read as Latin-1, but editors write UTF-8. A path that is valid UTF-8 is therefore decoded again as UTF-8.
     * Existing data directories have these names.
     */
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
    private static final class Doubtful {
        static final Pattern PATTERN = Pattern.compile(String.join(
                "|",
                "^[\"']|[\"']$|[\\u2018-\\u201F]", // quotes
                "^~|\\$[A-Za-z_{(]|%[A-Za-z_]+%|`|\\{\\{|^<.*>$|^@.*@$", // variables
                TrailingComment.MARKER,
                "[;,]$|^file:",
                File.separatorChar == '\\' ? "^[A-Za-z]:[^\\\\/]" : "^[A-Za-z]:",
                "[\\x00-\\x1F\\u00A0\\u200B-\\u200F\\uFEFF]")); // a single backslash, or an invisible character
    }
}

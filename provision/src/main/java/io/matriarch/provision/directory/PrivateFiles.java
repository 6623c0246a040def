package io.matriarch.provision.directory;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.commons.io.file.PathUtils;
import org.jspecify.annotations.Nullable;

/** Writes files that only their owner can read. Each is replaced atomically and durably. */
public final class PrivateFiles {
    private PrivateFiles() {}

    static void createDirectories(Path directory) throws IOException {
        Files.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    public static void write(Path file, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (Files.exists(file) && Arrays.equals(FileLimit.SETTINGS.read(file), bytes)) {
            return;
        }
        Path directory = Objects.requireNonNull(file.getParent());
        createDirectories(directory);
        Path temporary = Files.createTempFile(directory, ".", ".tmp");
        try {
            Files.write(temporary, bytes, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            new RealFileSystem().forceDirectory(directory.toString());
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Creates a file that the user may edit. If it exists, replaces only the lines whose key matches {@code keys}. */
    static void update(Path file, String text, String keys) throws IOException {
        if (!Files.exists(file)) {
            write(file, text);
            return;
        }
        Predicate<String> isManaged =
                Pattern.compile("\\s*(" + keys + ")\\s*[=:].*").asMatchPredicate();
        List<String> lines = new ArrayList<>(read(file).lines().toList());
        int first = (int) lines.stream().takeWhile(isManaged.negate()).count();
        lines.removeIf(isManaged);
        lines.addAll(first, text.lines().filter(isManaged).toList());
        write(file, String.join("\n", lines) + "\n");
    }

    public static String read(Path file) throws IOException {
        byte[] content = FileLimit.SETTINGS.read(file);
        try {
            return TextFiles.decode(content, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /** Returns null if there is no such file. */
    public static @Nullable String readIfPresent(Path file) throws IOException {
        return Files.exists(file) ? read(file) : null;
    }

    /** Returns a new secret. */
    static String randomHex(int sizeBytes) {
        byte[] secret = new byte[sizeBytes];
        new SecureRandom().nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }

    /** Returns one line of a properties file, in ASCII. */
    public static String property(String key, Object value) {
        StringBuilder line = new StringBuilder(key).append('=');
        value.toString()
                .chars()
                .forEach(c -> line.append(
                        c == '\\' ? "\\\\" : c < ' ' || c > '~' ? "\\u%04x".formatted(c) : Character.toString(c)));
        return line.append('\n').toString();
    }

    public static void deleteTree(Path directory) throws IOException {
        if (Files.exists(directory)) {
            PathUtils.deleteDirectory(directory);
        }
    }
}

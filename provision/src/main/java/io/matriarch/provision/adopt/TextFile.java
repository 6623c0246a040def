package io.matriarch.provision.adopt;

import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads system files leniently: a missing or unreadable file is treated as empty. */
public final class TextFile {
    /** The files of interest are all smaller than this. */
    private static final int MAX_BYTES = 1 << 20;

    private TextFile() {}

    /** Returns the lines of {@code file}. Its comments can be in any encoding, and a long file can be cut inside a character. */
    static List<String> read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return TextFiles.decodeLeniently(in.readNBytes(MAX_BYTES)).lines().toList();
        }
    }

    /** Like {@link #read}, for a search in directories that also hold programs and other users' files. Those have no lines. */
    public static List<String> lines(Path file) {
        try {
            return Files.isRegularFile(file) ? read(file) : List.of();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    /** Returns the lines of {@code file} without comments and blank lines. */
    static List<String> settings(Path file) {
        return settings(lines(file));
    }

    static List<String> settings(List<String> lines) {
        return lines.stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    /** Returns the entries of {@code directory} sorted by name; empty if it cannot be listed. */
    static List<Path> entries(Path directory) {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    /** Returns false if either file is missing. */
    static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException missing) {
            return false;
        }
    }

    /** Returns the name of a file's owner; empty if it is unknown. */
    static String owner(Path file) {
        try {
            return Files.getOwner(file).getName();
        } catch (IOException | UnsupportedOperationException unknown) {
            return "";
        }
    }

    /** Returns the target of a symbolic link; empty if it cannot be read. */
    static String linkTarget(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException unreadable) {
            return "";
        }
    }
}

package io.matriarch.admin.context;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A user's named contexts and default context. In the directory, {@code contexts/NAME.properties} is a context, {@code contexts/NAME.path}
 * contains the path of one, and {@code default-context} contains a name or a path. Invalid input causes an IllegalArgumentException.
 */
public final class Contexts {
    /** The environment variable that selects a context. */
    public static final String VARIABLE = "MATRIARCH_CONTEXT";

    /** The name that selects no context. */
    public static final String NONE = "none";

    private static final String NAME = "\\w[\\w.@-]{0,99}";
    private static final String OWN = ".properties";
    private static final String REFERENCE = ".path";
    private static final String LINKS = ".links";

    private final Map<String, String> environment;
    private final Path directory;
    private final Path defaultFile;

    public Contexts(Map<String, String> environment) {
        this.environment = environment;
        String base = environment.getOrDefault("XDG_CONFIG_HOME", "");
        String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        // The XDG specification says to ignore a relative path.
        Path root = (base.startsWith("/") ? Path.of(base) : Path.of(home, ".config")).resolve("matriarch");
        directory = root.resolve("contexts");
        defaultFile = root.resolve("default-context");
    }

    /** Returns the context that {@code flag}, else the environment variable, else the default selects; null if there is none. */
    public static @Nullable Context select(@Nullable String flag) {
        return new Contexts(System.getenv()).selected(flag);
    }

    /** Returns the names of the contexts of the user who has this environment. */
    public static List<String> namesIn(Map<String, String> environment) {
        return new Contexts(environment).names();
    }

    public @Nullable Context selected(@Nullable String flag) {
        String requested = requested(flag);
        return requested == null ? readDefault() : requested.equals(NONE) ? null : read(requested);
    }

    /** Returns {@code flag}, else the value of the environment variable; null if neither is set. */
    public @Nullable String requested(@Nullable String flag) {
        String variable = environment.getOrDefault(VARIABLE, "");
        return flag != null ? flag : variable.isEmpty() ? null : variable;
    }

    /** Returns the name or path of the default context; null if there is none. */
    public @Nullable String defaultName() {
        String name = Files.exists(defaultFile) ? line(defaultFile) : "";
        return name.isEmpty() ? null : name;
    }

    public @Nullable Context readDefault() {
        try {
            String name = defaultName();
            return name == null ? null : read(name);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    e.getMessage() + " (this is the default context; 'matriarch context use none' unsets it)", e);
        }
    }

    /** Reads a context. A name takes precedence over a file in the working directory. */
    public Context read(String nameOrPath) {
        if (has(nameOrPath)) {
            Path reference = directory.resolve(nameOrPath + REFERENCE);
            return Context.read(Files.exists(reference) ? Path.of(line(reference)) : fileOf(nameOrPath));
        } else if (nameOrPath.isEmpty() || (!nameOrPath.contains("/") && !Files.exists(Path.of(nameOrPath)))) {
            throw unknown(nameOrPath);
        }
        return Context.read(Path.of(nameOrPath));
    }

    private IllegalArgumentException unknown(String name) {
        List<String> names = names();
        return new IllegalArgumentException("there is no context named '" + name + "'; "
                + (names.isEmpty()
                        ? "create one with 'matriarch context add'"
                        : "the contexts are " + String.join(", ", names)));
    }

    /** Returns a form of {@code nameOrPath} that selects the same context in any working directory. */
    public String portable(String nameOrPath) {
        return nameOrPath.equals(NONE) || has(nameOrPath)
                ? nameOrPath
                : Path.of(nameOrPath).toAbsolutePath().toString();
    }

    boolean has(String name) {
        return name.matches(NAME) && (Files.exists(fileOf(name)) || Files.exists(directory.resolve(name + REFERENCE)));
    }

    public List<String> names() {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString().replaceFirst("\\.\\w+$", ""))
                    .filter(this::has)
                    .distinct()
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new IllegalArgumentException(directory + ": " + TextFiles.describeReadError(e), e);
        }
    }

    /** Returns the file that holds a context that is not a reference. */
    public Path fileOf(String name) {
        return directory.resolve(name + OWN);
    }

    public void addReference(String name, Path file, boolean replaces) throws IOException {
        if (has(name) && Files.exists(fileOf(name)) && Files.isSameFile(file, fileOf(name))) {
            return;
        }
        add(name, REFERENCE, file + "\n", replaces);
        Files.deleteIfExists(fileOf(name));
    }

    public void addSettings(String name, String text, boolean replaces) throws IOException {
        add(name, OWN, text, replaces);
        Files.deleteIfExists(directory.resolve(name + REFERENCE));
    }

    /** Returns the location of a key store of two files. It needs the names X.key and X.crt, so other files get symbolic links. */
    public Path keyStore(String name, Path key, Path certificate) throws IOException {
        if (certificate.toString().equals(key.toString().replaceFirst("\\.key$", ".crt"))) {
            return key;
        }
        checkName(name);
        Path links = createPrivate(directory.resolve(name + LINKS));
        // An existing context of this name keeps its links until it is replaced.
        UUID stem = UUID.nameUUIDFromBytes((key + "\n" + certificate).getBytes(StandardCharsets.UTF_8));
        link(links.resolve(stem + ".crt"), certificate);
        return link(links.resolve(stem + ".key"), key);
    }

    private static Path link(Path link, Path target) throws IOException {
        return Files.isSymbolicLink(link) ? link : Files.createSymbolicLink(link, target);
    }

    private static void checkName(String name) {
        if (!name.matches(NAME) || name.equals(NONE)) {
            throw new IllegalArgumentException(
                    "invalid name '" + name + "': expected letters, digits and . _ @ -, and not '" + NONE + "'");
        }
    }

    private void add(String name, String suffix, String text, boolean replaces) throws IOException {
        checkName(name);
        Path file = directory.resolve(name + suffix);
        boolean isRepeated = Files.exists(file) && line(file).equals(text.strip());
        if (has(name) && !isRepeated && !replaces) {
            throw new IllegalArgumentException("context " + name + " already exists; add --force to replace it");
        }
        write(file, text);
    }

    public void setDefault(String nameOrPath) throws IOException {
        if (nameOrPath.equals(NONE)) {
            Files.deleteIfExists(defaultFile);
        } else {
            write(defaultFile, portable(nameOrPath) + "\n");
        }
    }

    /** Forgets a name. The file that it refers to stays. */
    public void remove(String name) throws IOException {
        if (!has(name)) {
            throw unknown(name);
        } else if (name.equals(defaultName())) {
            setDefault(NONE);
        }
        Files.deleteIfExists(directory.resolve(name + REFERENCE));
        Files.deleteIfExists(fileOf(name));
        Path links = directory.resolve(name + LINKS);
        if (Files.isDirectory(links)) {
            try (Stream<Path> files = Files.list(links)) {
                for (Path link : files.toList()) {
                    Files.delete(link);
                }
            }
            Files.delete(links);
        }
    }

    private static Path createPrivate(Path path) throws IOException {
        return Files.createDirectories(
                path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private void write(Path file, String text) throws IOException {
        createPrivate(directory);
        // Only its owner can read a temporary file.
        Path temporary = Files.createTempFile(directory, ".", ".tmp");
        try {
            Files.move(Files.writeString(temporary, text), file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private static String line(Path file) {
        try {
            return TextFiles.decode(FileLimit.SETTINGS.read(file), StandardCharsets.UTF_8)
                    .strip();
        } catch (IOException e) {
            throw new IllegalArgumentException(file + ": " + TextFiles.describeReadError(e), e);
        }
    }
}

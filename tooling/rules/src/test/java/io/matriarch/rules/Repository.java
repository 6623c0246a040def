package io.matriarch.rules;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of the repository. */
final class Repository {
    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

    private Repository() {}

    /** Surefire starts tests in their module's directory. */
    static Path root() {
        return Path.of("..", "..").toAbsolutePath().normalize();
    }

    /** The directories of the modules in the root POM, such as {@code tooling/bench}. */
    static List<String> modules() {
        return lines(root().resolve("pom.xml")).stream()
                .flatMap(line -> MODULE.matcher(line).results())
                .map(match -> match.group(1))
                .distinct()
                .toList();
    }

    /** The Java files of all modules under {@code src/<part>/java}, where the part is {@code main} or {@code test}. */
    static List<Path> sources(String part) {
        return modules().stream()
                .map(module -> sourceDirectory(module).resolve(part).resolve("java"))
                .filter(Files::isDirectory)
                .flatMap(Repository::javaFiles)
                .toList();
    }

    static Path sourceDirectory(String module) {
        return root().resolve(module).resolve("src");
    }

    /** The lines of a list in this module's test resources, without comments and blank lines. */
    static List<String> entries(String resource) {
        return lines(Path.of("src", "test", "resources", resource)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Path> javaFiles(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".java")).sorted().toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

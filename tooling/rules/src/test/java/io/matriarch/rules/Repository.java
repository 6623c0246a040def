package io.matriarch.rules;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The files of the repository. */
final class Repository {
    private Repository() {}

    /** Surefire starts tests in their module's directory. */
    static Path root() {
        return Path.of("..", "..").toAbsolutePath().normalize();
    }

    /** The Java files of all modules under {@code src/<part>/java}, where the part is {@code main} or {@code test}. */
    static List<Path> sources(String part) {
        try (Stream<Path> product = Files.list(root());
                Stream<Path> tooling = Files.list(root().resolve("tooling"))) {
            return Stream.concat(product, tooling)
                    .map(entry -> entry.resolve("src").resolve(part).resolve("java"))
                    .filter(Files::isDirectory)
                    .sorted()
                    .flatMap(Repository::javaFiles)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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

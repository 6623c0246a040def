package io.matriarch.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.process.ProcessCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A Git repository with the real runner and the parts of {@code fake-suites.sh}. */
final class FakeRepository {
    static final Path PROJECT = Path.of("..", "..").toAbsolutePath().normalize();

    final Path root;
    private final Git git;

    record Run(int exitCode, String out, String err) {
        String row(String part) {
            return out.lines()
                    .filter(line -> line.startsWith("| " + part + " "))
                    .findFirst()
                    .orElseThrow()
                    .replaceAll(" +", " ");
        }
    }

    FakeRepository(Path directory, String... parts) throws IOException {
        requirePrograms("git", "bash", "setsid");
        root = Files.createDirectory(directory.resolve("a clone"));
        git = new Git(root);
        git.run("init", "--quiet", "--template=");
        copy(Path.of("src/test/resources/fake-suites.sh"), Part.SCRIPT);
        Files.write(root.resolve(Part.LIST), List.of(parts));
        copy(PROJECT.resolve(".gitignore"), ".gitignore");
        Files.writeString(root.resolve("source"), "committed");
        commit();
    }

    static void requirePrograms(String... names) {
        for (String name : names) {
            assumeTrue(ProcessCommand.find(name).isPresent(), name + " is not in PATH");
        }
    }

    /** Returns the line of a part that counts "ok" lines. */
    static String part(String name, String command) {
        return name + " | gate | 1m | 2m | ^ok | " + command;
    }

    String commit() throws IOException {
        git.run("add", "--all");
        git.run(
                "-c",
                "user.name=test",
                "-c",
                "user.email=",
                "commit",
                "--quiet",
                "--no-gpg-sign",
                "--no-verify",
                "--allow-empty",
                "-m",
                "test");
        return git.commit("HEAD");
    }

    Run run(String... arguments) throws InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = new ReleaseCheck(root, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8))
                .execute(List.of(arguments));
        return new Run(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    /** Commits {@code bin/release-check} and its sources, and returns the command. */
    ProcessCommand launcher() throws IOException {
        copy(PROJECT.resolve("bin/release-check"), "bin/release-check");
        try (Stream<Path> sources = Files.list(Path.of("src/main/java/io/matriarch/check"))) {
            for (Path source : sources.toList()) {
                copy(source, "tooling/check/" + source);
            }
        }
        commit();
        return ProcessCommand.of("sh", root.resolve("bin/release-check").toString())
                .withJavaHome()
                .outputTo(root.resolveSibling("output"));
    }

    /** Makes the parts that fail, hang or lack something pass from now on. */
    void fix() throws IOException {
        Files.createFile(root.resolveSibling("fixed"));
    }

    List<String> calls() throws IOException {
        return shared("calls");
    }

    List<String> shared(String name) throws IOException {
        return Files.exists(root.resolveSibling(name)) ? Files.readAllLines(root.resolveSibling(name)) : List.of();
    }

    private void copy(Path from, String to) throws IOException {
        Files.createDirectories(root.resolve(to).getParent());
        Files.copy(from, root.resolve(to));
    }
}

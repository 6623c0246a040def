package io.matriarch.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.bench.run.Build;
import io.matriarch.bench.run.ExternalCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class BuildTest {
    @TempDir
    Path directory;

    private Path repository;
    private Path launcher;

    @BeforeEach
    void createCheckout() throws IOException {
        repository = directory.resolve("a checkout");
        launcher = Files.createDirectories(repository.resolve("bin")).resolve("matriarch");
        Files.writeString(launcher, "#!/bin/sh\necho cannot $1\nexit 1\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
    }

    private String git(String... arguments) throws IOException, InterruptedException {
        Stream<String> git =
                Stream.of("git", "-C", repository.toString(), "-c", "user.name=test", "-c", "user.email=test");
        return ExternalCommand.run(Stream.concat(git, Stream.of(arguments)).toArray(String[]::new));
    }

    @Test
    void commit_isExportedOnce_andLeavesTheWorkingTreeAlone() throws Exception {
        try {
            git("init");
        } catch (IOException e) {
            Assumptions.abort("needs git");
        }
        git("add", "bin");
        String commit = git("commit-tree", "-m", "first", git("write-tree"));
        Files.writeString(launcher, "edited");

        Build build = Build.find(commit, repository);
        assertThat(build.launcher()).content().contains("cannot");
        assertThat(launcher).hasContent("edited");

        Path built = Files.createFile(build.launcher().resolveSibling("built"));
        assertThat(Build.find(commit.substring(0, 10), repository)).isEqualTo(build);
        assertThat(built).exists();
    }

    @Test
    void directory_isBuiltInPlace_andAFailureHasItsOutput() throws Exception {
        Build build = Build.find(repository.toString(), directory);
        assertThat(build.launcher()).isEqualTo(launcher);
        assertThatThrownBy(() -> build.prepare(line -> {})).hasMessageContaining("cannot build");
    }

    @Test
    void invalidArguments_areNamedBeforeAnyBuild() {
        String missing = directory.resolve("missing/file").toString();
        for (List<String> words : List.of(
                List.of("no-such-commit"),
                List.of("--rounds", "0"),
                List.of("--window", "257"),
                List.of("--json", missing),
                List.of("--data-dir", missing))) {
            StringWriter err = new StringWriter();
            String[] arguments = Stream.concat(Stream.of(repository.toString()), words.stream())
                    .toArray(String[]::new);
            assertThat(new CommandLine(new CompareCommand())
                            .setErr(new PrintWriter(err))
                            .execute(arguments))
                    .isEqualTo(2);
            assertThat(err.toString().lines().findFirst().orElseThrow()).contains(words);
        }
    }
}

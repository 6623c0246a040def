package io.matriarch.check;

import static io.matriarch.check.FakeRepository.PROJECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Lints the scripts that check, publish and deploy a release. */
@VerifyTier
class ShellCheckTest {
    @Test
    void releaseScriptsHaveNoFindings() throws Exception {
        FakeRepository.requirePrograms("shellcheck");
        List<String> scripts = new ArrayList<>(List.of(
                "dist/debian/hosts.sh",
                "dist/debian/packages.sh",
                "provision/src/main/resources/io/matriarch/provision/directory/backup.sh",
                "cli/src/main/resources/io/matriarch/cli/completion/matriarch.bash",
                "provision/src/main/resources/io/matriarch/provision/directory/setup.sh"));
        for (String directory :
                List.of("bin", ".ci", "tooling/check/parts", "tooling/check/src/test/resources", "tooling/publish")) {
            // The depth leaves out the contents of target directories, which other modules are writing.
            try (Stream<Path> files = Files.walk(PROJECT.resolve(directory), 2)) {
                files.filter(Files::isRegularFile)
                        .map(file -> PROJECT.relativize(file).toString())
                        .filter(name -> name.matches("bin/release[a-z-]*|\\.ci/run|.*\\.(sh|bash)"))
                        .forEach(scripts::add);
            }
        }
        assertThat(scripts).contains("bin/release-check", Part.SCRIPT);
        ProcessCommand.of("shellcheck", "--external-sources", "--norc", "--format=gcc")
                .arguments(scripts)
                .in(PROJECT)
                .run(Duration.ofMinutes(5))
                .checked();
    }
}

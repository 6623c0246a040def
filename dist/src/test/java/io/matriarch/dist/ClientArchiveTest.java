package io.matriarch.dist;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks when the installed launcher creates and uses the archive of the clients, with a script in place of the JVM. */
@VerifyTier
@EnabledOnOs(OS.LINUX)
class ClientArchiveTest {
    private static final String JAVA = """
            #!/bin/sh
            for word in "$@"; do
                case $word in -XX:*=*.new) : > "${word#*=}" ;; esac
            done
            echo "$@"
            """;

    @TempDir
    Path home;

    @BeforeEach
    void install() throws IOException {
        ProcessCommand.of("cp", "-r", "src/bin", "src/libexec", home.toString())
                .run()
                .checked();
        Files.writeString(home.resolve("bin/java"), JAVA);
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
        shell("mkdir lib && touch lib/matriarch.jar && chmod +x bin/*");
    }

    @Test
    void firstClient_createsItsArchive() {
        assertThat(shell("bin/matriarch elect -- ls --help")).doesNotContain("AOTCache");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> shell("ls lib").matches("classes-\\d+-client.aot\\s+matriarch.jar\\s*"));
        assertThat(shell("bin/matriarch shell ls /")).contains("-client.aot");
    }

    @ParameterizedTest
    @ValueSource(strings = {"version", "elect --help", "shell help", "status", "shell ls / 7> lock"})
    void otherInvocations_writeNothing(String arguments) {
        shell("bin/matriarch " + arguments);
        assertThat(home.resolve("lib").toFile().list()).containsExactly("matriarch.jar");
    }

    @Test
    void prepare_createsBothArchives_andClientsFallBackToTheServers() {
        shell("bin/matriarch prepare");
        assertThat(shell("bin/matriarch version")).contains("-client.aot");
        assertThat(shell("bin/matriarch server zoo.cfg")).containsPattern("classes-\\d+.aot");
        assertThat(shell("rm lib/*-client.aot; bin/matriarch version")).containsPattern("classes-\\d+.aot");
    }

    @Test
    void prepare_deletesOnlyOldArchives() {
        shell("cd lib; touch -d 2020-01-01 classes-1.aot classes-1.jsa classes-of-a-provider.jar");
        shell("bin/matriarch prepare");
        assertThat(home.resolve("lib").toFile().list())
                .contains("classes-of-a-provider.jar")
                .doesNotContain("classes-1.aot", "classes-1.jsa");
    }

    private String shell(String script) {
        return Installation.isolated(ProcessCommand.shell(script))
                .in(home)
                .env("JAVA_HOME", home.toString())
                .run()
                .checked()
                .output();
    }
}

package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the launchers assume nothing about the {@code java} on the PATH, which is a shim here, as with asdf, mise or jenv. */
@VerifyTier
class LauncherJavaTest {
    /** Answers the launcher's query, and creates archives that no JVM can read. */
    private static final String JVM = """
            home=$(cd "${0%/*}/.." && pwd -P)
            for word in "$@"; do
                case $word in
                    -XshowSettings:properties)
                        . "$home/release"
                        printf '    java.home = %s\\n    java.version = %s\\n' "$home" "$JAVA_VERSION" >&2
                        exit ;;
                    -XX:*=*.new) echo 'This is the archive of another JVM.' > "${word#*=}"; exit ;;
                esac
            done
            """;

    private static final String PRINT_ARGUMENTS = "echo \"$@\"\n";
    private static final String RUN_REAL_JVM = "exec '" + ProcessCommand.JAVA + "' \"$@\"\n";

    /** Uses HotSpot's messages for an option that is obsolete, and for one that has expired. */
    private static final String REJECT_OPTIONS = """
            for word in "$@"; do
                case $word in
                    -XX:TieredStopAtLevel=* | -XX:FreqInlineSize=* | -XX:AOTCache=*)
                        name=${word#-XX:}
                        echo "OpenJDK 64-Bit Server VM warning: Ignoring option ${name%%=*}; support was removed in 98.0" >&2 ;;
                    -XX:MaxNewSize=* | -XX:CompileThresholdScaling=*) echo "Unrecognized VM option '${word#-XX:}'" >&2; exit 1 ;;
                esac
            done
            """;

    @TempDir
    Path directory;

    @BeforeEach
    void install() throws IOException {
        Launchers.install(directory);
        script("shims/java", "exec \"$(cat .java-version)/bin/java\" \"$@\"\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"checkout", "installation"})
    void shim_getsTheOptionsAndArchivesOfTheJdkThatItSelectsNow(String launcher) throws IOException {
        for (String version : List.of("25.0.1", "25", "25.0.2")) {
            Path jdk = select(version, JVM + PRINT_ARGUMENTS);
            assertThat(run(launcher, "version").output()).doesNotContain("classes-");
            prepare(launcher);
            for (String command : List.of("server", "shell")) {
                ProcessResult direct = launch(launcher, command)
                        .env("JAVA_HOME", jdk.toString())
                        .run();
                assertThat(run(launcher, command).output()).contains("classes-").isEqualTo(direct.output());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"checkout, 1.8.0_402, 8", "installation, 17.0.15, 17", "installation, 24, 24"})
    void oldJavaBehindAShim_isReported(String launcher, String version, String major) throws IOException {
        select(version, JVM + PRINT_ARGUMENTS);
        ProcessResult result = launch(launcher, "version").run();
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).contains("is Java " + major + ";", "25 or later");
    }

    @ParameterizedTest
    @CsvSource({"checkout, server", "installation, server", "installation, elect", "installation, shell"})
    void newerJava_startsWithoutTheOptionsThatItRejects(String launcher, String command) throws IOException {
        select("99-ea", JVM + REJECT_OPTIONS + RUN_REAL_JVM);
        prepare(launcher);
        assertPrintsOnlyTheVersion(run(launcher, command + " --version"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"checkout", "installation"})
    void newerJava_keepsTheOtherOptions(String launcher) throws IOException {
        select("99", JVM + REJECT_OPTIONS + "case $* in *-version) exit ;; esac\n" + PRINT_ARGUMENTS);
        assertThat(run(launcher, "server --check").output())
                .contains("-XX:+ExitOnOutOfMemoryError", "-XX:+UseG1GC")
                .doesNotContain("MaxNewSize", "FreqInlineSize");
    }

    @ParameterizedTest
    @CsvSource({"checkout, elect", "installation, shell"})
    void javaOfAnUnknownVersion_starts(String launcher, String command) throws IOException {
        select("", JVM + REJECT_OPTIONS + RUN_REAL_JVM);
        assertPrintsOnlyTheVersion(run(launcher, command + " --version"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"server", "shell", "status"})
    void unusableArchive_isIgnoredSilently(String command) throws IOException {
        select(String.valueOf(Runtime.version().feature()), JVM + RUN_REAL_JVM);
        prepare("installation");
        assertThat(launch("installation", command)
                        .env("MATRIARCH_DRY_RUN", "yes")
                        .run()
                        .output())
                .contains("classes-");
        assertPrintsOnlyTheVersion(run("installation", command + " --version"));
    }

    /** The trial of {@code adopt} may run as root, and has not yet checked who can modify the program. */
    @ParameterizedTest
    @ValueSource(strings = {"checkout", "installation"})
    void trial_doesNotRunJava(String launcher) throws IOException {
        select("99", "touch ran\n");
        assertThat(launch(launcher, "server zoo.cfg")
                        .env("MATRIARCH_TRIAL", "yes")
                        .run()
                        .output())
                .contains("matriarch-trial");
        assertThat(directory.resolve("ran")).doesNotExist();
    }

    private static void assertPrintsOnlyTheVersion(ProcessResult result) {
        assertThat(result.lines()).singleElement().asString().startsWith("Matriarch ");
    }

    /** Installs a JDK, and makes the shim select it. */
    private Path select(String version, String java) throws IOException {
        Path jdk = directory.resolve("jdk-" + version);
        script(jdk + "/bin/java", java);
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        Files.writeString(directory.resolve(".java-version"), jdk.toString());
        return jdk;
    }

    private void script(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, "#!/bin/sh\n" + text).toFile().setExecutable(true))
                .isTrue();
    }

    private void prepare(String launcher) {
        run(launcher, launcher.equals("checkout") ? "build" : "prepare");
    }

    private ProcessResult run(String launcher, String arguments) {
        return launch(launcher, arguments).run().checked();
    }

    private ProcessCommand launch(String launcher, String arguments) {
        return ProcessCommand.of("sh", "bin/" + launcher)
                .arguments(arguments.split(" "))
                .in(directory)
                .withoutEnv(name -> !name.equals("PATH"))
                .firstOnPath(directory.resolve("shims"));
    }
}

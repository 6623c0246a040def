package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs both launchers with a real JVM. Non-ASCII text stays inside shell scripts, because this JVM may have an ASCII locale itself. */
@VerifyTier
class LauncherLocaleTest {
    private static final String TEXT = "Zürich-東京-😀-" + (char) 0xfffd;
    private static final String UNSHARE = "unshare --user --map-root-user --pid --fork --kill-child --mount-proc ";

    @TempDir
    Path directory;

    @BeforeEach
    void install() throws IOException {
        assumeTrue(OS.LINUX.isCurrentOs(), "needs the locales and /proc of Linux");
        Launchers.install(directory);
    }

    @ParameterizedTest
    @CsvSource({
        "checkout, ''",
        "installation, LC_ALL=POSIX",
        "checkout, LC_ALL= LANG=xx_XX.UTF-8",
        "installation, LANG=C.UTF-8 LC_TIME=xx_XX"
    })
    void argumentsAndFileNamesSurvive_andCommandsGetTheCallersEnvironment(String launcher, String locale)
            throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1)) {
            run(0, """
                    export text=%s options=mine java="it's mine" %s
                    trap 'rm "$text"' EXIT
                    echo ann:secret > "$text"
                    env > caller
                    sh bin/%s elect --path /a --servers %s --auth "digest:$text" --health '[ -e health ] || env > health' -- \\
                        sh -c 'env > command; printf %%s "$1" > argument' sh "@$text"
                    """.formatted(TEXT, locale, launcher, ensemble.connectString()));
        }
        assertThat(Files.readString(directory.resolve("argument"))).isEqualTo("@" + TEXT);
        assertThat(environment("command")).isEqualTo(environment("caller"));
        assertThat(environment("health")).isEqualTo(environment("caller"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"checkout", "installation"})
    void electPassesEveryByteOfItsCommand_andVariablesThatAShellDrops(String launcher) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1)) {
            run(0, """
                    all=$(i=1; while [ $i -lt 256 ]; do printf "\\$(printf %%o $i)"; i=$((i + 1)); done)
                    set -- "$all" '' -n '%%s\\101' -- --help "$(printf '\351\n ')" '
                    '
                    elect="sh bin/%s elect --path /a --servers %s --"
                    printf '[%%s]' "$@" > expected
                    $elect sh -c 'printf "[%%s]" "$@" > actual' sh "$@"
                    env a.b=1 $elect env "latin=$(printf '\\351')" | grep -aq '^a.b=1' || [ ! -x /bin/bash ] || exit 1
                    env -u PWD discovery.type=single "latin=$(printf '\351')" env | sort > caller
                    env -u PWD discovery.type=single "latin=$(printf '\351')" $elect env > command
                    LC_ALL=C grep -av '^MATRIARCH_' command | sort | cmp - caller
                    """.formatted(launcher, ensemble.connectString()));
        }
        assertThat(directory.resolve("actual")).hasSameBinaryContentAs(directory.resolve("expected"));
    }

    /** The command ends with status 7 when it has been signaled and its orphan has been reaped. */
    @Test
    void electAsPidOne_reapsOrphans_forwardsSignalsAndInput_andHasALastWill() throws Exception {
        assumeTrue(ProcessCommand.shell(UNSHARE + "true").succeeds(), "needs PID namespaces");
        try (TestEnsemble ensemble = TestEnsemble.start(1)) {
            String output = run(7, """
                    echo input | %s sh bin/installation elect --path /a --servers %s -- sh -c '
                        cat; orphan=$(true & echo $!)
                        while [ -e /proc/$orphan ]; do sleep 0.1; done
                        trap "kill -TERM 1" USR1; trap "exit 7" TERM; kill -USR1 1
                        while :; do sleep 0.1; done'
                    """.formatted(UNSHARE, ensemble.connectString()));
            assertThat(output).contains("input").doesNotContain("no last will");
        }
    }

    /** The launcher calls readlink long before it starts the JVM. */
    @Test
    void electAsPidOne_stopsOnASignalBeforeItsJvmStarts() throws Exception {
        assumeTrue(ProcessCommand.shell(UNSHARE + "true").succeeds(), "needs PID namespaces");
        run(143, """
                mkdir tools
                echo "kill -TERM 1; exec $(command -v readlink) \\"\\$@\\"" > tools/readlink
                chmod +x tools/readlink
                PATH=$PWD/tools:$PATH %s sh bin/installation elect -- true
                """.formatted(UNSHARE));
    }

    /** The command checks that it does not inherit the ignored signals. */
    @Test
    void electIgnoresSignalsForItsCommandWhileTheJvmStarts_andKeepsJvmWarningsOffStandardOutput() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1)) {
            run(7, """
                    mkdir -p jdk/bin
                    echo 'for s in USR1 USR2 ALRM; do kill -s $s $$; done; exec '"$JAVA_HOME"'/bin/java "$@"' > jdk/bin/java
                    chmod +x jdk/bin/java
                    JAVA_HOME=$PWD/jdk JVMFLAGS=-Xlog:gc+safepoint+heap+os sh bin/installation elect --path /a --servers %s -- sh -c '
                        n=4; trap "n=\\$((n + 1))" USR1 USR2 ALRM
                        for s in USR1 USR2 ALRM; do kill -s $s $$; done; exit $n' > stdout
                    """.formatted(ensemble.connectString()));
        }
        assertThat(directory.resolve("stdout")).isEmptyFile();
    }

    @Test
    void undecodableArgument_isRejected() throws Exception {
        assertThat(run(2, "sh bin/installation log \"$(printf 'caf\\351')\"")).contains("argument 2", "UTF-8");
    }

    /** Omits the variables that elect and shells add. */
    private List<String> environment(String file) throws IOException {
        return Files.readAllLines(directory.resolve(file)).stream()
                .filter(line -> !line.matches("(MATRIARCH_(?!CALLER)\\w+|_|SHLVL)=.*"))
                .sorted()
                .toList();
    }

    private String run(int exitCode, String script) throws IOException {
        Files.writeString(directory.resolve("script"), script);
        ProcessResult result = ProcessCommand.of("sh", "script")
                .in(directory)
                .withoutEnv(name -> !name.equals("PATH"))
                .withJavaHome()
                .outputTo(directory.resolve("output"))
                .run();
        assertThat(result.exitCode()).as("%s", result.output()).isEqualTo(exitCode);
        return result.output();
    }
}

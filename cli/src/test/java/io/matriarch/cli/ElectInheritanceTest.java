package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares everything that a process inherits with and without {@code elect}, which runs on the Java of this test. */
@VerifyTier
@EnabledOnOs(OS.LINUX)
class ElectInheritanceTest {
    /** The probe is not a shell, because a shell would change its signals and its environment. */
    private static final String PROBE = """
            awk 'BEGIN {
                for (name in ENVIRON) if (name !~ /^MATRIARCH_(RUN|TERM|FENCING_TOKEN)$/) print "variable", name, ENVIRON[name]
                while ((getline < "/proc/self/status") > 0)
                    if (/^(Name|Umask|Uid|Gid|Groups|SigBlk|SigIgn|Cap|NoNewPrivs|Seccomp|Cpus_|Mems_|THP_)/) print
                close("/proc/self/status")
                count = split("limits cgroup coredump_filter oom_score_adj personality timerslack_ns", files)
                for (i = 1; i <= count; i++) {
                    file = "/proc/self/" files[i]
                    while ((getline < file) > 0) if (!/^Max file locks/) print files[i], $0
                    close(file)
                }
                getline < "/proc/self/stat"; close("/proc/self/stat")
                print "group", $5, "session", $6, "terminal", $7, "nice", $19, "policy", $41
                system("cd /proc/" $1 "; for link in cwd root ns/* fd/*; do echo $link $(stat -c %A $link; readlink $link); done")
            }'""";

    private static final String UNUSUAL_CALLER = """
            umask 027; ulimit -S -n 500; ulimit -S -c 0; echo 1 > /proc/self/coredump_filter
            mkdir 'a b'; cd 'a b'
            exec 3< ../script 4>> log 7>&2 < ../script
            export JAVA_TOOL_OPTIONS='-agentlib:missing -Dzookeeper.a="b c"' JDK_JAVA_OPTIONS=@missing _JAVA_OPTIONS=-Xmx1k
            caller='nice -n 1 env --default-signal --ignore-signal=HUP,PIPE,QUIT,USR1 --block-signal=USR2,RTMAX a.b=c'
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"checkout, false", "checkout, true", "installation, true"})
    void theCommandInheritsTheSameAsWithoutElect(String launcher, boolean isUnusual) throws IOException {
        assumeTrue(ProcessCommand.of("env", "--default-signal", "true").succeeds(), "needs GNU coreutils 8.31");
        run(launcher, (isUnusual ? UNUSUAL_CALLER : "") + """
                probe() { $caller "$@" %s > seen; }
                probe && mv seen "$top/alone"
                probe "$@" && mv seen "$top/elected"
                """.formatted(PROBE));
        List<String> alone = inherited("alone");
        assertThat(String.join("\n", alone)).contains("SigBlk", "Max open files", "fd/2", "variable PATH");
        assertThat(inherited("elected")).containsExactlyInAnyOrderElementsOf(alone);
    }

    /** Omits the disposition of signal 33, which glibc reserves and sets in any process that starts a thread. */
    private List<String> inherited(String file) throws IOException {
        return Files.readAllLines(directory.resolve(file)).stream()
                .map(line -> line.replaceFirst("^(SigIgn:\t.{7})[01]", "$1-"))
                .toList();
    }

    @Test
    void aPipeIsPassedOn_andADescriptorThatCannotBeIsReported() throws IOException {
        String output = run(
                "installation",
                "mkfifo fifo; echo piped | \"$@\" sh -c 'cat <&5 >&6' 5<&0 < /dev/null 6> copy 8<> fifo");
        assertThat(directory.resolve("copy")).hasContent("piped");
        assertThat(output).contains("descriptor 8", "fifo");
    }

    /** The environment is too large for the launcher's copy, so only the saved variable can restore the options. */
    @Test
    void electKeepsOnlyTheConnectionPropertiesOfItsCommand() throws IOException {
        String output = run("installation", """
                export large="$(printf %0100000d 0)" JAVA_TOOL_OPTIONS="-Xmx1k -Dzookeeper.a='b c' -Dx='y -Dzookeeper.z' -Djute.d=e"
                "$@" printenv JAVA_TOOL_OPTIONS > seen && [ "$(cat seen)" = "$JAVA_TOOL_OPTIONS" ]
                """);
        assertThat(output).contains("-Dzookeeper.a='b c'", "-Djute.d=e").doesNotContain("zookeeper.z");
    }

    /** Runs a script whose arguments are the command line of elect, without a command. */
    private String run(String launcher, String script) throws IOException {
        Launchers.install(directory);
        Files.writeString(directory.resolve("script"), "top=$PWD\n" + script);
        try (TestEnsemble ensemble = TestEnsemble.start(1)) {
            return ProcessCommand.of("sh", "script", "sh", directory + "/bin/" + launcher)
                    .arguments("elect", "--servers", ensemble.connectString(), "--path", "/inherited", "--")
                    .in(directory)
                    .withoutEnv(name -> !name.equals("PATH"))
                    .withJavaHome()
                    .outputTo(directory.resolve("output"))
                    .run()
                    .checked()
                    .output();
        }
    }
}

package io.matriarch.dist;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the commands of the guide from the tarball, and compares their output with the page. Each page has its own network and process
 * namespaces, so it can use the default ports, and nothing that it starts outlives it.
 */
class GuideMatrix {
    private static final Duration BOUND = Duration.ofMinutes(3);

    /** Server 3 starts after the election, so that server 2 always leads. */
    private static final String ENSEMBLE = """
            serve() {
                mkdir ../server$1 && echo $1 > ../server$1/myid
                printf '%s\\n' initLimit=10 syncLimit=5 "dataDir=${PWD%/*}/server$1" clientPort=218$1 admin.serverPort=$((8079 + $1)) \\
                    '4lw.commands.whitelist=*' > ../server$1.cfg
                for id in 1 2 3; do echo "server.$id=127.0.0.1:288$id:388$id;127.0.0.1:218$id"; done >> ../server$1.cfg
                (matriarch server ../server$1.cfg > ../server$1.log 2>&1 &)
            }
            ready() { until grep -Eqs 'serves clients|leads epoch' ../server$1.log; do sleep 0.1; done; }
            serve 1; serve 2; ready 1; ready 2; serve 3; ready 3""";

    /** The hosts are those of a local ensemble from init, which has neither ssh nor systemd. The other functions cause disasters. */
    private static final String HOSTS = """
            ssh() {
                local host=$PWD/ensemble/local/$1
                shift
                case $* in
                    'sudo systemctl '*) ZOO_LOG_DIR=$host/logs "$host/matriarch/bin/zkServer.sh" --config "$host/conf" "$3" ;;
                    'sudo -u matriarch matriarch '*) shift 4; MATRIARCH_CONTEXT=none matriarch "${@/#$CFG/$host/conf/zoo.cfg}" ;;
                    *) return 127 ;;
                esac
            }
            lose_disk() { for lost; do ssh $lost sudo systemctl stop matriarch && rm -r ensemble/local/$lost || return; done; }
            damage_log() {
                matriarch shell --servers $1:2281 create /marker MARKER && matriarch shell --servers $1:2281 set /marker later &&
                    ssh $1 sudo systemctl stop matriarch && LC_ALL=C sed -i s/MARKER/BROKEN/ ensemble/local/$1/data/version-2/log.*
            }""";

    @TempDir
    private static Path unpacked;

    private static Installation installation;

    @TempDir
    private Path directory;

    @BeforeAll
    static void install() throws IOException {
        installation = Installation.below(unpacked);
        installation.with("MATRIARCH_CLASSES", installation.file("lib").toString());
        installation.prepared("matriarch", "prepare").run(BOUND).checked();
    }

    static List<Path> pagesWithCommands() throws IOException {
        List<Path> pages = new ArrayList<>();
        String glob = "{" + System.getProperty("guide.pages", "*") + "}.md";
        try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of("../docs/guide"), glob)) {
            for (Path file : files) {
                if (!GuidePage.parse(Files.readString(file)).steps().isEmpty()) {
                    pages.add(file);
                }
            }
        }
        return pages.stream().sorted().toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("pagesWithCommands")
    void commandsPrintWhatThePageShows(Path file) throws IOException {
        GuidePage page = GuidePage.parse(Files.readString(file).replaceAll("zk(\\d)\\.example\\.com", "127.0.0.$1"));
        Path home = Files.createDirectory(directory.resolve("home"));
        ChildProcess shell = installation
                .prepared(ProcessCommand.of("unshare", "-rnp", "--kill-child", "--mount-proc", "bash"))
                .in(home)
                .withoutEnv(name -> name.startsWith("XDG_"))
                .env("HOME", home.toString())
                .env("JVMFLAGS", "-Dmatriarch.rehearsal=false -Djava.io.tmpdir=" + directory)
                .firstOnPath(installation.file("bin"))
                .start();
        try (shell) {
            SoftAssertions softly = new SoftAssertions();
            String fixture = "ip link set lo up\n"
                    + Map.of("ensemble", ENSEMBLE, "hosts", HOSTS).getOrDefault(page.fixture(), "");
            run(shell, new GuidePage.Step(fixture, 0, List.of()), softly);
            for (GuidePage.Step step : page.steps()) {
                run(shell, step, softly);
            }
            shell.input().close();
            shell.awaitExit();
            softly.assertAll();
        }
    }

    private void run(ChildProcess shell, GuidePage.Step step, SoftAssertions softly) throws IOException {
        Path output = Files.createTempFile(directory, "output", "");
        Path exit = Files.createTempFile(directory, "exit", "");
        shell.input()
                .write("{ " + step.command() + "\n} < /dev/null > '" + output + "' 2>&1; echo $? > '" + exit + "'\n");
        shell.input().flush();
        await(step.command()).atMost(BOUND).until(() -> Files.size(exit) > 0 || !shell.isAlive());
        assertThat(shell.isAlive()).as(shell::output).isTrue();
        if (step.isInBackground()) {
            await(step.command()).until(() -> Files.readString(output), step::matches);
        }
        String printed = Files.readString(output);
        int exitCode = Integer.parseInt(Files.readString(exit).strip());
        if (exitCode != step.exitCode() || !step.matches(printed)) {
            softly.fail(
                    "'%s' differs from the page. It exited with %d, and printed:%n%s",
                    step.command(), exitCode, printed);
        }
    }
}

package io.matriarch.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.shell.ShellSyntax;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the responses to the completion scripts. */
@Timeout(90)
@VerifyTier
class CompletionTest {
    @TempDir
    Path home;

    private String timeout = "0s";

    /** Returns the lines that bash gets. */
    private List<String> complete(String line) {
        return complete(line, line.replaceFirst(".*[ =]", ""));
    }

    private List<String> complete(String line, String tail) {
        StringWriter out = new StringWriter();
        Main.completion(Map.of("HOME", home.toString(), "MATRIARCH_COMPLETION_TIMEOUT", timeout))
                .respond(List.of("bash", "matriarch " + line, tail), new PrintWriter(out));
        return out.toString().lines().toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stat                              | words status
            help ensemble t                   | words top transfer-leader
            leader r                          | words resume run
            elect --l                         | words --layout --lost-exit-code
            'elect --la '                     | words curator_latch curator_selector kazoo matriarch mesos
            elect --layout=K                  | words KAZOO
            elect -- run --l                  | files
            ensemble top --so b               | words bytes
            status --timeout 5m               | words 5m 5ms
            'status --context '               | words none prod
            status --context ./               | files
            'context remove '                 | words prod
            'server '                         | files
            'history /a --from '              | directories
            ensemble transfer-leader --se     | words --servers
            shell --wa                        | words --wait
            shell --json dele                 | words delete deleteall
            shell ls -                        | words -R -s -w
            'shell export -o /a '             | files
            shell printwatches o              | words off on
            status --json=                    | words
            status --nonsense --timeout x --j | words --json
            'nonsense '                       | words
            """)
    void offers(String line, String expected) throws IOException {
        Files.createFile(Files.createDirectories(home.resolve(".config/matriarch/contexts"))
                .resolve("prod.properties"));
        assertThat(String.join(" ", complete(line))).isEqualTo(expected);
    }

    @Test
    void everyCommand_completes() {
        MainTest.commands().forEach(command -> {
            assertThat(complete(command)).contains(command.replaceFirst(".* ", ""));
            assertThat(complete(command + " ")).isNotEmpty();
        });
        ShellSyntax.verbs()
                .keySet()
                .forEach(verb -> assertThat(complete("shell " + verb + " ")).isNotEmpty());
    }

    @Test
    void znodes_areReadWithTheCommandsServersAndCredentials() throws Exception {
        timeout = "30s";
        try (TestEnsemble ensemble = TestEnsemble.start(1)) {
            ZooKeeper client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
            try {
                client.addAuthInfo("digest", "ops:secret".getBytes(UTF_8));
                for (String path : List.of("/app", "/app/a $b", "/app/a'!")) {
                    client.create(path, null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
                }
                client.multi(IntStream.rangeClosed(1000, 2000)
                        .mapToObj(i -> Op.create("/n" + i, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                        .toList());
            } finally {
                client.close();
            }
            Files.writeString(home.resolve("password"), "ops:secret");
            Files.writeString(
                    home.resolve("ops"),
                    "matriarch.auth=digest:password\nmatriarch.servers=" + ensemble.connectString());
            String anonymous = "leader --context none --servers " + ensemble.connectString();

            assertThat(complete(anonymous + " /a")).contains("/app");
            assertThat(complete(anonymous + " /app/")).containsExactly("words");
            assertThat(complete(anonymous + " /n")).hasSize(1001).endsWith("/n2000");
            assertThat(complete(anonymous + "/zookeeper /c")).containsExactly("words", "/config");
            assertThat(complete(anonymous + " --sevrers=x /a")).containsExactly("words");
            assertThat(complete("elect --context $HOME/ops --path=/a")).containsExactly("words", "/app", "/app/");
            String get = "shell --context ~/ops get -s ";
            assertThat(complete(get + "/app/a\\")).containsExactly("words", "/app/a\\ \\$b", "/app/a\\'\\!");
            assertThat(complete(get + "'/app/", "/app/")).containsExactly("words", "/app/a $b");
            assertThat(complete(get + "\"/app/", "/app/")).containsExactly("words", "/app/a \\$b");
        }
    }

    @Test
    void installation_listsOnlyItsCommands_andCheckoutNeverBuilds() throws IOException {
        Launchers.install(home);
        assertThat(launch("installation --help").checked().output())
                .contains("\n  prepare ")
                .doesNotContainPattern("\n  (bench|soak|build) ");
        assertThat(launch("installation __complete bash 'matriarch b' b").output())
                .isEqualTo("words\nbackup\n");
        Files.delete(home.resolve("cli/target/launcher/stamp"));
        assertThat(launch("checkout __complete words b").output()).contains("needs a build");
    }

    private ProcessResult launch(String line) {
        return ProcessCommand.shell("sh bin/" + line).in(home).withJavaHome().run();
    }

    @Test
    void silentServer_yieldsNothing() throws IOException {
        timeout = "300ms";
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            assertThat(complete("leader --servers 127.0.0.1:" + silent.getLocalPort() + " /"))
                    .containsExactly("words");
        }
    }
}

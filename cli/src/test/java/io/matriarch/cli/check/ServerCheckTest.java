package io.matriarch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.VerifyTier;
import io.matriarch.provision.check.ServerCheck;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ConfigException;
import io.matriarch.server.config.ConfigLine.Effect;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code --check} says, against a server that is started from the same file. */
@VerifyTier
class ServerCheckTest {
    private static final String PROMETHEUS = "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";

    @TempDir
    private Path dir;

    private Path save(String text, Charset charset) throws IOException {
        return Files.write(dir.resolve("zoo.cfg"), text.getBytes(charset));
    }

    /** All that is said, with one blank where a line or more blanks were. */
    private static String text(ServerCheck check) {
        StringWriter text = new StringWriter();
        new CheckText(new PrintWriter(text)).print(check);
        assertThat(text.toString().lines()).allMatch(line -> line.length() <= 80 || hasLongWord(line));
        return text.toString().replaceAll("\\s+", " ");
    }

    /** A setting or a path, which is not broken. */
    private static boolean hasLongWord(String line) {
        return Stream.of(line.split(" ")).anyMatch(word -> word.length() > 50);
    }

    /** Every file below, with its length and time of change. */
    private Map<String, String> state() throws IOException {
        Map<String, String> state = new TreeMap<>();
        try (Stream<Path> files = Files.walk(dir)) {
            for (Path file : files.toList()) {
                state.put(file.toString(), Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
        }
        return state;
    }

    @ParameterizedTest
    @ValueSource(strings = {"US-ASCII \n", "UTF-8 \uFEFF", "UTF-16 \r\n", "ISO-8859-1 \r\n"})
    void aServerListensAndWritesWhereItIsSaid(String saved) throws Exception {
        int port = FreePorts.next();
        int adminPort = FreePorts.next();
        int metricsPort = FreePorts.next();
        String end = saved.endsWith("\r\n") ? "\r\n" : "\n";
        String mark = saved.endsWith("\uFEFF") ? "\uFEFF" : "";
        Path file = save(
                mark + "# a server" + end + " dataDir = " + dir.resolve("data") + "  " + end + "dataLogDir:"
                        + dir.resolve("logs") + end + "clientPort " + port + end + "clientPortAddress=127.0.0.1" + end
                        + "admin.serverAddress=127.0.0.1" + end + "admin.serverPort=" + adminPort + end
                        + "metricsProvider.className=" + PROMETHEUS + end + "metricsProvider.httpHost=127.0.0.1" + end
                        + "metricsProvider.httpPort=" + metricsPort + end,
                Charset.forName(saved.substring(0, saved.indexOf(' '))));
        Map<String, String> before = state();
        ServerCheck check = ServerCheck.of(file);
        assertThat(check.exitCode()).as("%s", check.obstacles()).isZero();
        assertThat(state()).isEqualTo(before);
        assertThat(check.ports())
                .extracting(ServerCheck.Port::address)
                .containsExactly("127.0.0.1:" + port, "127.0.0.1:" + adminPort, "127.0.0.1:" + metricsPort);
        assertThat(text(check))
                .contains(
                        "a standalone server",
                        dir.resolve("data/version-2").toString(),
                        dir.resolve("logs/version-2").toString());

        try (MatriarchServer server = MatriarchServer.start(ServerConfig.load(file))) {
            assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
            assertThat(server.clientPort()).isEqualTo(port);
            requireListening(adminPort);
            requireListening(metricsPort);
            assertThat(dir.resolve("data/version-2")).isDirectory();
            assertThat(dir.resolve("logs/version-2")).isDirectory();
            // Beside the server that runs it says the same.
            assertThat(ServerCheck.of(file).exitCode()).isZero();
        }
    }

    @Test
    void aMemberListensOnThePortsThatAreSaid() throws Exception {
        int[] ports = {FreePorts.next(), FreePorts.next(), FreePorts.next(), FreePorts.next(), FreePorts.next()};
        Files.createDirectories(dir.resolve("data"));
        Files.writeString(dir.resolve("data/myid"), "2\n");
        Path file = save(
                String.join(
                        "\n",
                        "dataDir=" + dir.resolve("data"),
                        "initLimit=10",
                        "syncLimit=5",
                        "quorumListenOnAllIPs=false",
                        "admin.enableServer=false",
                        "server.1=127.0.0.1:" + ports[0] + ":" + ports[1],
                        "server.2=127.0.0.1:" + ports[2] + ":" + ports[3] + ";127.0.0.1:" + ports[4],
                        "server.3=127.0.0.1:1:2:observer"),
                StandardCharsets.UTF_8);
        ServerCheck check = ServerCheck.of(file);
        assertThat(check.exitCode()).as("%s", check.obstacles()).isZero();
        assertThat(check.ports())
                .containsExactly(
                        new ServerCheck.Port("127.0.0.1:" + ports[4], "clients"),
                        new ServerCheck.Port("127.0.0.1:" + ports[3], "leader election"),
                        new ServerCheck.Port("127.0.0.1:" + ports[2], "quorum port, while this server is the leader"));
        assertThat(text(check))
                .contains("server 2 of an ensemble of 3", "this server, according to myid", "30 s for a server");
        try (MatriarchServer server = MatriarchServer.start(ServerConfig.load(file))) {
            assertThat(server.clientPort()).isEqualTo(ports[4]);
            requireListening(ports[3]);
        }
    }

    private static void requireListening(int port) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 10_000);
        }
    }

    /** One setting that stops a start, beside a file that is right without it. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "authProvider.1=com.example.Missing",
                "maxClientCnxns=100 000",
                "electionAlg=4",
                "localSessionsEnabled=yes",
                "dataLogDir=\"/var/log/zk\"",
                "initLimit = 10 # ticks",
                "tickTime=0",
                "ssl.keyStore.password=hunter22\nsecureClientPort=2281"
            })
    void aKeyThatIsRefused_isTheOneThatStopsTheServer(String setting) throws IOException {
        int port = FreePorts.next();
        Path file = save(
                String.join("\n", "dataDir=" + dir.resolve("data"), "clientPort=" + port, setting),
                StandardCharsets.UTF_8);
        ServerCheck check = ServerCheck.of(file);
        ConfigException refusal = catchThrowableOfType(ConfigException.class, () -> ServerConfig.load(file));
        if (refusal == null) {
            // A member's key in the file of a server that stands alone.
            assertThat(setting).startsWith("initLimit");
            assertThat(check.exitCode()).isZero();
            return;
        }
        assertThat(check.exitCode()).isEqualTo(refusal.exitCode());
        assertThat(check.obstacles()).hasSameSizeAs(refusal.problems());
        String key = setting.replaceAll("[ =].*", "").strip();
        if (!setting.contains("secureClientPort")) {
            assertThat(check.settings(Effect.REFUSED))
                    .singleElement()
                    .satisfies(line -> assertThat(line.key()).isEqualTo(key));
        }
        assertThat(text(check))
                .contains("The server would not start with", "Errors:")
                .doesNotContain("hunter22");
        assertThat(CheckJson.of(check)).contains("\"starts\":false").doesNotContain("hunter22");
    }

    @Test
    void aDatabaseThatCannotBeRead_stopsTheStartToo() throws IOException {
        Path version2 = Files.createDirectories(dir.resolve("data/version-2"));
        Files.writeString(version2.resolve("snapshot.5"), "no snapshot");
        Path file = save("clientPort=0\ndataDir=" + dir.resolve("data"), StandardCharsets.UTF_8);
        ServerCheck check = ServerCheck.of(file);
        assertThat(check.exitCode()).isEqualTo(10);
        assertThat(text(check)).contains("code 10", "no snapshot can be read");
        try (Stream<Path> files = Files.list(version2)) {
            assertThat(files.map(name -> name.getFileName().toString()).toList())
                    .isEqualTo(List.of("snapshot.5"));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Test
    void theSecureClientPortIsListed() throws IOException {
        int port = FreePorts.next();
        Path file = save(
                String.join(
                        "\n",
                        "dataDir=" + dir.resolve("data"),
                        "admin.enableServer=false",
                        "secureClientPort=" + port,
                        "secureClientPortAddress=127.0.0.1",
                        "ssl.clientAuth=none",
                        "ssl.keyStore.location=" + Files.createFile(dir.resolve("key.pem"))),
                StandardCharsets.UTF_8);
        assertThat(ServerCheck.of(file).ports())
                .containsExactly(new ServerCheck.Port("127.0.0.1:" + port, "clients, with TLS"));
    }
}

package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.candidate.LastWill;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.TlsSetup;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.tls.KeyStores;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our commands reach servers that speak TLS and want passwords, ours as Apache's, and say what is wrong when they do not. */
@Timeout(600)
class SecuredCommandsMatrix {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final Path FILES =
            Path.of("target", "compat", "SecuredCommandsMatrix-files").toAbsolutePath();

    private static final String MODULE = "org.apache.zookeeper.server.auth.DigestLoginModule required ";

    private EnsembleProcess server;

    @AfterEach
    void stop() {
        server.close();
    }

    private static Path file(String name, String... lines) throws IOException {
        return Files.write(Files.createDirectories(FILES).resolve(name), List.of(lines));
    }

    private static Path secured(String name, TlsSetup trusted, Path key) throws IOException {
        return file(
                name,
                "zookeeper.client.secure=true",
                "zookeeper.ssl.trustStore.location=" + trusted.trust(),
                "zookeeper.ssl.trustStore.password=" + KeyStores.PASSWORD,
                "zookeeper.ssl.keyStore.location=" + key,
                "zookeeper.ssl.keyStore.password=" + KeyStores.PASSWORD);
    }

    private static Path login(String name, String password) throws IOException {
        Path section =
                file(name + ".jaas", "Client { " + MODULE + "username=\"ann\" password=\"" + password + "\"; };");
        return file(name, "java.security.auth.login.config=" + section, "zookeeper.fips-mode=false");
    }

    /** One command, whose options for servers and settings come first. */
    private static CommandRun run(String servers, Path settings, String command) throws Exception {
        List<String> words = new ArrayList<>(Arrays.asList(command.split(" ")));
        int names = words.get(0).equals("ensemble") ? 2 : 1;
        words.addAll(names, List.of("--servers", servers, "--client-configuration", settings.toString()));
        return CommandRun.of(words.toArray(new String[0]));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void commandsReachSecuredServers(boolean isApache) throws Exception {
        TlsSetup certificates = new TlsSetup(FILES.resolve("keys"));
        TlsSetup strangers = new TlsSetup(FILES.resolve("strangers"));
        Path key = certificates.issue("server", TlsSetup.LOOPBACK);
        Path alice = certificates.issue("alice");
        Path users = file("server.jaas", "Server { " + MODULE + "user_ann=\"secret\"; };");
        int port = FreePorts.next();
        server = SERVERS.start(
                "secured-" + isApache,
                List.of(isApache ? Flavor.APACHE : Servers.underTest()),
                options -> certificates
                        .serving(options, port, key)
                        .withSetting("authProvider.sasl", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                        .withJvmFlag("-Djava.security.auth.login.config=" + users)
                        .withJvmFlag("-Dzookeeper.fips-mode=false"));
        overTls("127.0.0.1:" + port, secured("tls", certificates, alice));
        withoutTrust("127.0.0.1:" + port, certificates, strangers, alice);
        byPassword(server.connectString());
    }

    private static void overTls(String secure, Path settings) throws Exception {
        assertThat(run(secure, settings, "shell whoami").text()).contains("x509: CN=alice");
        CommandRun elected = run(secure, settings, "elect --path /race -- echo served");
        assertThat(elected.text()).contains("served");
        assertThat(elected.exit()).isZero();
        CommandRun leader = run(secure, settings, "leader --timeout 60s --path /race");
        assertThat(leader.text()).contains("/race: no candidates");
        assertThat(leader.exit()).isEqualTo(1);
        CommandRun status = run(secure, settings, "ensemble status --json");
        assertThat(status.text()).contains("\"serving\":true");
        witnessClosesSessions(secure, settings);
    }

    /** For a process that dies, {@code matriarch witness} closes a session over TLS, too. */
    private static void witnessClosesSessions(String secure, Path settings) throws Exception {
        Path socket = Files.createTempDirectory("witness").resolve("s");
        ChildProcess witness = ProcessCommand.of(Installation.launcher().toString(), "witness", "--servers", secure)
                .arguments("--socket", socket.toString(), "--client-configuration", settings.toString())
                .start();
        ZKClientConfig config = new ZKClientConfig(settings);
        config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
        ZooKeeper owner = new ZooKeeper(secure, 30_000, event -> {}, config);
        try (witness) {
            owner.create("/mine", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            witness.awaitLine("listening at");
            int colon = secure.indexOf(':');
            InetSocketAddress address = InetSocketAddress.createUnresolved(
                    secure.substring(0, colon), Integer.parseInt(secure.substring(colon + 1)));
            LastWill will =
                    new LastWill(owner.getSessionId(), owner.getSessionPasswd(), 30_000, List.of(address), true);
            try (SocketChannel connection = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
                connection.write(StandardCharsets.US_ASCII.encode(will.line()));
                ByteBuffer answer = ByteBuffer.allocate(200);
                connection.read(answer);
                assertThat(new String(answer.array(), 0, answer.position(), StandardCharsets.US_ASCII))
                        .isEqualTo("will\n");
            }
            assertThat(witness.awaitLine("")).endsWith(": closed");
            assertThatThrownBy(() -> owner.exists("/mine", false)).isInstanceOf(KeeperException.class);
        } finally {
            owner.close();
        }
    }

    private static void withoutTrust(String secure, TlsSetup known, TlsSetup strangers, Path alice) throws Exception {
        CommandRun doubting = run(secure, secured("doubting", strangers, alice), "shell whoami");
        assertThat(doubting.exit()).isEqualTo(1);
        assertThat(doubting.text()).contains("the server's certificate is not accepted");
        Path unknown = secured("unknown", known, strangers.issue("alice"));
        CommandRun refused = run(secure, unknown, "leader --timeout 60s --path /race");
        assertThat(refused.exit()).isEqualTo(2);
        assertThat(refused.text()).contains("the server refuses TLS with this client");
        assertThat(run(secure, unknown, "ensemble status").text()).contains("the server refuses TLS with this client");
    }

    private static void byPassword(String clear) throws Exception {
        assertThat(run(clear, login("right", "secret"), "shell whoami").text()).contains("sasl: ann");
        Path wrong = login("wrong", "guessed");
        CommandRun shell = run(clear, wrong, "shell whoami");
        assertThat(shell.exit()).isEqualTo(1);
        assertThat(shell.text()).contains("Authentication failed");
        for (String command : List.of("leader --timeout 60s --path /race", "elect --path /race -- echo served")) {
            CommandRun refused = run(clear, wrong, command);
            assertThat(refused.exit()).as(command).isEqualTo(2);
            assertThat(refused.text())
                    .contains("rejected the client's credentials")
                    .doesNotContain("served");
        }
    }
}

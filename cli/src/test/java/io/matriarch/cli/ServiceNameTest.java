package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Commands with one name for three servers, of which the first is down. */
@VerifyTier
class ServiceNameTest {
    private static final List<MatriarchServer> SERVERS = new ArrayList<>();
    private static final int CLIENT_PORT = FreePorts.next();
    private static final int ADMIN_PORT = FreePorts.next();
    private static final String NAME = " --servers zk.test:" + CLIENT_PORT;
    private static final String TRANSFER = "ensemble transfer-leader --to 1 --servers ";

    @TempDir
    static Path directory;

    @BeforeAll
    static void start() throws Exception {
        Files.writeString(directory.resolve("hosts"), """
                127.0.0.11 zk.test
                127.0.0.12 zk.test
                127.0.0.13 zk.test
                127.0.0.14 multihomed.test
                127.0.0.12 multihomed.test
                127.0.0.12 localhost
                127.0.0.14 localhost
                """);
        String ports = ":" + FreePorts.next() + ":" + FreePorts.next() + "\n";
        for (int id = 2; id <= 3; id++) {
            Path data = Files.createDirectory(directory.resolve("server" + id));
            Files.writeString(data.resolve("myid"), id + "\n");
            String config = String.join(
                    "\n",
                    "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=" + data,
                    "clientPort=" + CLIENT_PORT + "\nclientPortAddress=127.0.0.1" + id,
                    "admin.serverPort=" + ADMIN_PORT + "\nadmin.serverAddress=127.0.0.1" + id,
                    "server.1=127.0.0.11" + ports + "server.2=127.0.0.12" + ports + "server.3=127.0.0.13" + ports);
            SERVERS.add(MatriarchServer.start(ServerConfig.load(Files.writeString(data.resolve("zoo.cfg"), config))));
        }
        run("shell --wait 60s --servers 127.0.0.12:" + CLIENT_PORT + " create /app kept")
                .output(0);
    }

    @AfterAll
    static void stop() {
        SERVERS.forEach(MatriarchServer::close);
    }

    @Test
    void status_showsEachServerOnce() throws Exception {
        for (String name : List.of(NAME, " --servers multihomed.test:" + CLIENT_PORT)) {
            JsonNode servers = new JsonMapper()
                    .readTree(run("status --json" + name).output())
                    .path("servers");
            assertThat(servers.findValuesAsString("address"))
                    .containsExactly(
                            "127.0.0.11:" + CLIENT_PORT, "127.0.0.12:" + CLIENT_PORT, "127.0.0.13:" + CLIENT_PORT);
        }
    }

    @Test
    void backupAndRestore_reachTheLeader() throws Exception {
        run("backup --to copy" + NAME).output(0);
        run("restore --from copy --at latest --path /app" + NAME).output(0);
        run("restore --from copy --at latest --admin http://zk.test:" + ADMIN_PORT + NAME)
                .output(0);
    }

    @Test
    void otherCommands_skipTheServerThatIsDown() throws Exception {
        assertThat(run("shell" + NAME + " get /app").output(0)).contains("kept");
        assertThat(run("ensemble verify" + NAME).output(2)).contains("only 2 of 3 servers were compared");
        assertThat(run("explain" + NAME).output(0)).doesNotContain("duplicate");
    }

    /** The silent addresses may be the members that its configuration has lost. */
    @Test
    void transferToAServerThatRunsAlone_isUnknown() throws Exception {
        try (MatriarchServer alone = startOnlyVoter("127.0.0.12", "")) {
            int port = alone.clientPort();

            run(TRANSFER + "127.0.0.12:" + port).output(0);
            assertThat(run(TRANSFER + "zk.test:" + port).output(2))
                    .contains("is the only voter", "127.0.0.11:" + port, "127.0.0.13:" + port);
        }
    }

    @Test
    void transfer_takesTheVotersOwnNameForOneServer() throws Exception {
        try (MatriarchServer voter = startOnlyVoter("localhost", "")) {
            assertThat(run(TRANSFER + "localhost:" + voter.clientPort()).output(0))
                    .contains("already the leader");
        }
    }

    @Test
    void transfer_countsASilentObserverOnce() throws Exception {
        String observer = "server.2=127.0.0.15:" + FreePorts.next() + ":" + FreePorts.next() + ":observer";
        try (MatriarchServer voter = startOnlyVoter("127.0.0.12", observer)) {
            int port = voter.clientPort();

            assertThat(run(TRANSFER + "multihomed.test:" + port + ",127.0.0.14:" + port)
                            .output(0))
                    .contains("already the leader");
        }
    }

    /** Starts server 1 with {@code host} in its own line. Clients reach it at 127.0.0.12. */
    private static MatriarchServer startOnlyVoter(String host, String otherLine) throws Exception {
        Path data = Files.createTempDirectory(directory, "voter");
        Files.writeString(data.resolve("myid"), "1\n");
        String config = String.join(
                "\n",
                "initLimit=10\nsyncLimit=5\nstandaloneEnabled=false\nadmin.enableServer=false\ndataDir=" + data,
                "clientPort=" + FreePorts.next() + "\nclientPortAddress=127.0.0.12",
                "server.1=" + host + ":" + FreePorts.next() + ":" + FreePorts.next(),
                otherLine);
        MatriarchServer voter =
                MatriarchServer.start(ServerConfig.load(Files.writeString(data.resolve("zoo.cfg"), config)));
        assertThat(voter.awaitServing(Duration.ofSeconds(90))).isTrue();
        return voter;
    }

    private static CommandJvm run(String line) throws Exception {
        return CommandJvm.run(directory, List.of("-Djdk.net.hosts.file=hosts"), line, "");
    }
}

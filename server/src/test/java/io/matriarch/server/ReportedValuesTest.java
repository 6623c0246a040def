package io.matriarch.server;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.host.CoreSetup;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Settings and statistics that must reflect the running server instead of a constant. */
@Timeout(60)
@VerifyTier
class ReportedValuesTest {
    @TempDir
    Path dir;

    @Test
    void leaderReportsItsProposalSizesAndElectionAlgorithm() throws Exception {
        MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
        Files.writeString(dir.resolve("myid"), "7");
        try (ReservedPorts ports = new ReservedPorts();
                MatriarchServer server = MatriarchServer.start(config("standaloneEnabled=false\nelectionAlg=1\n"
                        + "initLimit=10\nsyncLimit=5\nserver.7=127.0.0.1:" + ports.next() + ":" + ports.next()))) {
            assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
            RawSession.open(server.clientPort(), 30_000).close();
            assertThat(word(server, "srvr")).containsPattern("Proposal sizes last/min/max: \\d+/\\d+/\\d+\n");
            ObjectName own = new ObjectName("org.apache.ZooKeeperService:name0=ReplicatedServer_id7,name1=replica.7");
            // The beans are registered on another thread, possibly after the server starts serving.
            await().atMost(Duration.ofSeconds(30)).until(() -> beans.isRegistered(own));
            assertThat(beans.getAttribute(own, "ElectionType")).isEqualTo(1);
        }
    }

    @Test
    void connectionWithoutASessionIsClosedAfterTheConfiguredTimeout() throws Exception {
        ServerConfig config = config("nio.sessionlessCnxnTimeout=50");
        assertThat(config.warnings()).noneMatch(warning -> warning.contains("sessionless"));
        assertThat(CoreSetup.peerConfig(config, CoreSetup.configuration(config), null)
                        .clients()
                        .handshakeMillis())
                .isEqualTo(50);
        try (MatriarchServer server = MatriarchServer.start(config)) {
            server.awaitServing(Duration.ofSeconds(30));
            try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), server.clientPort())) {
                silent.setSoTimeout(9_000); // less than the default
                assertThat(silent.getInputStream().read()).isEqualTo(-1);
            }
            assertThat(word(server, "mntr")).contains("zk_sessionless_connections_expired\t1\n");
        }
    }

    private ServerConfig config(String lines) throws Exception {
        return ServerConfig.load(Files.writeString(
                dir.resolve("zoo.cfg"),
                "dataDir=" + dir + "\nclientPortAddress=127.0.0.1\nclientPort=0\nadmin.enableServer=false\n"
                        + "4lw.commands.whitelist=*\n" + lines + "\n"));
    }

    private static String word(MatriarchServer server, String word) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.clientPort())) {
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

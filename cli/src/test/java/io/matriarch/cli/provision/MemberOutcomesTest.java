package io.matriarch.cli.provision;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.harness.proxy.StreamInterceptor;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The exit code and the last line of {@code member}, compared with the membership that the server has afterward. */
@Timeout(180)
@VerifyTier
class MemberOutcomesTest {
    private static final byte[] SUPER = "super:secret".getBytes(UTF_8);

    private final StringWriter output = new StringWriter();
    private final AtomicBoolean isCut = new AtomicBoolean();
    private MatriarchServer server;
    private ZooKeeper client;
    private int port;

    /** Starts one voter, whose observer is down. The server lines have no client address, so the command cannot bypass a proxy. */
    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        port = FreePorts.next();
        Files.writeString(directory.resolve("myid"), "1");
        String hash = Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("SHA-1").digest(SUPER));
        Path zooCfg = Files.write(
                directory.resolve("zoo.cfg"),
                List.of(
                        "dataDir=" + directory,
                        "initLimit=10",
                        "syncLimit=5",
                        "forceSync=no",
                        "preAllocSize=16",
                        "admin.enableServer=false",
                        "reconfigEnabled=true",
                        "standaloneEnabled=false",
                        "DigestAuthenticationProvider.superDigest=super:" + hash,
                        "clientPortAddress=127.0.0.1",
                        "clientPort=" + port,
                        "server.1=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next(),
                        "server.2=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next() + ":observer"));
        server = MatriarchServer.start(ServerConfig.load(zooCfg));
        assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
        client = new ZooKeeper("127.0.0.1:" + port, 40_000, event -> {});
        client.addAuthInfo("digest", SUPER);
        protectMembers(Ids.OPEN_ACL_UNSAFE);
    }

    @AfterEach
    void stop() throws InterruptedException {
        client.close();
        server.kill();
    }

    private void protectMembers(List<ACL> acl) throws KeeperException, InterruptedException {
        client.setACL(ZooDefs.CONFIG_NODE, acl, -1);
    }

    private String members() throws KeeperException, InterruptedException {
        return new String(client.getConfig(false, null), UTF_8);
    }

    private int remove(int sid, int throughPort) {
        PrintWriter writer = new PrintWriter(output, true);
        return new CommandLine(new MemberCommand())
                .setOut(writer)
                .setErr(writer)
                .execute("remove", "--servers", "127.0.0.1:" + throughPort, Integer.toString(sid));
    }

    @Test
    void committedChange_isDone() throws Exception {
        assertThat(remove(2, port)).as("%s", output).isZero();
        assertThat(output.toString()).contains("Stop server 2");
        assertThat(members()).doesNotContain("server.2=");
    }

    @Test
    void refusalByTheCommandOrTheServer_isNotDone() throws Exception {
        String before = members();
        assertThat(remove(1, port)).as("%s", output).isEqualTo(1);
        protectMembers(Ids.READ_ACL_UNSAFE);
        assertThat(remove(2, port)).as("%s", output).isEqualTo(1);
        assertThat(output.toString())
                .contains("last voter", "denied")
                .doesNotContain("unknown", "partly", "Stop server");
        assertThat(members()).isEqualTo(before);
    }

    @Test
    void lostReply_isDoneIfTheServerShowsTheNewMembers() throws Exception {
        try (ClientProxy proxy = ClientProxy.raw(port, () -> new LostReconfig(true))) {
            assertThat(remove(2, proxy.port())).as("%s", output).isZero();
        }
        assertThat(isCut).isTrue();
        assertThat(members()).doesNotContain("server.2=");
    }

    /** The first request could still be on its way, so the refusal of the second does not decide the outcome. */
    @Test
    void missingReply_isUnknownEvenIfTheRetryIsRefused() {
        try (ClientProxy proxy = ClientProxy.raw(port, () -> new LostReconfig(false))) {
            assertThat(remove(2, proxy.port())).as("%s", output).isEqualTo(2);
        }
        assertThat(output.toString())
                .contains("outcome unknown", "may have changed", "denied")
                .doesNotContain("Stop server");
    }

    /** Withholds the reply to the first reconfiguration. Unless that is delivered, it also makes the server refuse the next. */
    private final class LostReconfig implements StreamInterceptor {
        private final boolean isDelivered;
        private volatile boolean isAwaitingReply;

        LostReconfig(boolean isDelivered) {
            this.isDelivered = isDelivered;
        }

        @Override
        public void copyToServer(InputStream from, OutputStream to) throws IOException {
            StringBuilder sent = new StringBuilder();
            byte[] chunk = new byte[4096];
            for (int length = from.read(chunk); length > 0; length = from.read(chunk)) {
                sent.append(new String(chunk, 0, length, ISO_8859_1));
                if (sent.indexOf("server.1=") >= 0 && !isCut.getAndSet(true)) {
                    if (!isDelivered) {
                        refuseFurtherChanges();
                        return;
                    }
                    isAwaitingReply = true;
                }
                to.write(chunk, 0, length);
            }
        }

        private void refuseFurtherChanges() throws IOException {
            try {
                protectMembers(Ids.READ_ACL_UNSAFE);
            } catch (KeeperException | InterruptedException e) {
                throw new IOException(e);
            }
        }

        @Override
        public void copyToClient(InputStream from, OutputStream to) throws IOException {
            byte[] chunk = new byte[4096];
            for (int length = from.read(chunk); length > 0 && !isAwaitingReply; length = from.read(chunk)) {
                to.write(chunk, 0, length);
            }
        }
    }
}

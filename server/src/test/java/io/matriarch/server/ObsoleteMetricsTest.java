package io.matriarch.server;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server removes the metrics of servers and top-level znodes that no longer exist, and no others. */
@Timeout(120)
@VerifyTier
class ObsoleteMetricsTest {
    private final ReservedPorts ports = new ReservedPorts();
    private MatriarchServer leader;
    private int quorumPort;

    @BeforeEach
    void start(@TempDir Path dir) throws Exception {
        quorumPort = ports.next();
        MemberConfig voter = MemberConfig.participant(1, "127.0.0.1", quorumPort, ports.next());
        leader = MatriarchServer.start(ServerConfig.builder()
                .dataDir(dir)
                .ensemble(new ServerId(1), List.of(voter, ports.observer(2)))
                .clientAddress("127.0.0.1", 0)
                .limits(100, 100)
                .fourLetterWords(List.of("mntr"))
                .build());
        assertThat(leader.awaitServing(Duration.ofSeconds(60))).isTrue();
    }

    @AfterEach
    void stop() throws IOException {
        leader.kill();
        ports.close();
    }

    @Test
    void ackLatencyListsOnlyMembersAndConnectedServers() throws IOException {
        try (Socket connected = observe(70)) {
            observe(2).close();
            observe(71).close();
            try (Socket rejected = observe(72)) {
                // The leader closes this link itself, so the core gets no event about it.
                send(rejected, QuorumPacket.of(PacketType.DIFF, 0));
                rejected.getInputStream().readAllBytes();
            }
            await().untilAsserted(() -> assertThat(mntr()).doesNotContain("_71_ack_latency", "_72_ack_latency"));
            assertThat(mntr()).contains("zk_cnt_2_ack_latency", "zk_cnt_70_ack_latency");
            connected.shutdownOutput();
            await().untilAsserted(() -> assertThat(mntr()).doesNotContain("_70_ack_latency"));
        }
    }

    @Test
    void aDeletedNamespaceLosesItsSeriesUntilItIsCreatedAgain() throws IOException {
        try (RawSession client = RawSession.open(leader.clientPort(), 40_000)) {
            createAndRead(client, "/kept");
            createAndRead(client, "/gone");
            client.call(new Request.Delete("/gone", -1));
            await().untilAsserted(() -> assertThat(mntr()).doesNotContain("_gone_"));
            createAndRead(client, "/gone");
            assertThat(mntr().lines())
                    .contains(
                            "zk_cnt_kept_write_per_namespace\t1",
                            "zk_cnt_kept_read_per_namespace\t1",
                            "zk_cnt_gone_write_per_namespace\t1",
                            "zk_cnt_gone_read_per_namespace\t1");
        }
    }

    private static void createAndRead(RawSession client, String path) throws IOException {
        client.call(new Request.Create(OpCode.CREATE, path, Bytes.EMPTY, Acl.OPEN, 0, Request.Create.NO_TTL));
        client.call(new Request.GetData(path, false));
    }

    /** Introduces an observer to the leader, and waits for the first byte of the response. */
    private Socket observe(long sid) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), quorumPort);
        Bytes info = new LearnerInfo(new ServerId(sid), LearnerInfo.PROTOCOL_VERSION, 0, 0).encode();
        send(socket, QuorumPacket.of(PacketType.OBSERVERINFO, 0, info));
        assertThat(socket.getInputStream().read()).isNotNegative();
        return socket;
    }

    private static void send(Socket socket, QuorumPacket packet) throws IOException {
        socket.getOutputStream().write(packet.encode().toByteArray());
    }

    private String mntr() throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), leader.clientPort());
        return FourLetterWord.send(address, "mntr", Duration.ofSeconds(30));
    }
}

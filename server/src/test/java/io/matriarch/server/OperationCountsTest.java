package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The metrics {@code op_count_*} and {@code ttl_node_*}. */
@Timeout(60)
@VerifyTier
class OperationCountsTest {
    /** The values of ZooKeeper 3.10.0 after the same requests. */
    private static final String EXPECTED = """
            op_count_add_watch=1 op_count_check=0 op_count_check_watches=1 op_count_close_session=1 op_count_create=6
            op_count_create_session=1 op_count_delete=1 op_count_exists=2 op_count_get_acl=1 op_count_get_all_children_number=1
            op_count_get_children=2 op_count_get_data=2 op_count_get_ephemerals=1 op_count_multi=2 op_count_multi_read=1
            op_count_ping=1 op_count_reconfig=0 op_count_remove_watches=1 op_count_set_acl=1 op_count_set_data=1
            op_count_set_watches=2 op_count_sync=1 op_count_total=31 op_count_who_am_i=1
            ttl_node_created_count=3 ttl_node_deleted_count=1
            """;

    @Test
    void countsWhatZooKeeperCounts(@TempDir Path dir) throws Exception {
        Path zooCfg = Files.writeString(dir.resolve("zoo.cfg"), """
                dataDir=%s
                clientPort=0
                clientPortAddress=127.0.0.1
                admin.enableServer=false
                extendedTypesEnabled=true
                4lw.commands.whitelist=mntr,srst
                """.formatted(dir.resolve("data")));
        try (MatriarchServer server = MatriarchServer.start(ServerConfig.load(zooCfg))) {
            assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();

            sendRequests(server.clientPort());

            assertThat(counts(server.clientPort())).containsExactlyInAnyOrder(EXPECTED.split("\\s+"));
            word(server.clientPort(), "srst");
            assertThat(counts(server.clientPort())).contains("op_count_total=0", "op_count_create=0");
        }
    }

    static void sendRequests(int port) throws IOException {
        try (RawSession first = RawSession.open(port, 30_000)) {
            for (Request request : succeeding()) {
                first.call(request);
            }
            for (Request request : failing()) {
                assertThatIOException().isThrownBy(() -> first.call(request)).withMessageContaining("failed");
            }
            first.ping();
            try (RawSession resumed = first.resume()) {
                resumed.call(new Request.CloseSession());
            }
        }
    }

    private static List<Request> succeeding() {
        return List.of(
                new Request.Auth(0, "digest", Bytes.utf8("a:b")),
                create(OpCode.CREATE, "/a", 0),
                create(OpCode.CREATE2, "/b", 0),
                create(OpCode.CREATE_CONTAINER, "/container", 4),
                create(OpCode.CREATE_TTL, "/ttl1", 5),
                create(OpCode.CREATE_TTL, "/ttl2", 5),
                create(OpCode.CREATE_TTL, "/ttl3", 5),
                new Request.Delete("/ttl1", -1),
                new Request.SetData("/a", Bytes.EMPTY, -1),
                new Request.SetAcl("/a", Acl.OPEN, -1),
                new Request.Multi(List.of(new Request.Check("/a", -1), create(OpCode.CREATE, "/c", 0))),
                new Request.Multi(List.of(new Request.Delete("/ttl2", -1), new Request.Check("/missing", -1))),
                new Request.MultiRead(List.of(new Request.GetData("/a", false), new Request.GetData("/b", false))),
                new Request.Exists("/a", true),
                new Request.GetData("/a", false),
                new Request.GetAcl("/a"),
                new Request.GetChildren("/", false, false),
                new Request.GetChildren("/", false, true),
                new Request.GetAllChildrenNumber("/"),
                new Request.GetEphemerals("/"),
                new Request.Sync("/"),
                new Request.WhoAmI(),
                new Request.AddWatch("/b", 0),
                new Request.CheckWatches("/a", 3),
                new Request.RemoveWatches("/a", 3),
                new Request.SetWatches(0, List.of(), List.of(), List.of(), List.of(), List.of(), false),
                new Request.SetWatches(0, List.of(), List.of(), List.of(), List.of(), List.of(), true));
    }

    private static List<Request> failing() {
        return List.of(
                create(OpCode.CREATE_TTL, "/ttl2", 5),
                new Request.Delete("/missing", -1),
                new Request.SetData("/a", Bytes.EMPTY, 99),
                new Request.SetAcl("/missing", Acl.OPEN, -1),
                new Request.Reconfig(null, "1", null, -1),
                new Request.Exists("/missing", false),
                new Request.GetData("/missing", false));
    }

    private static Request create(int opcode, String path, int flags) {
        long ttlMillis = opcode == OpCode.CREATE_TTL ? 3_600_000 : Request.Create.NO_TTL;
        return new Request.Create(opcode, path, Bytes.EMPTY, Acl.OPEN, flags, ttlMillis);
    }

    static List<String> counts(int port) throws IOException {
        return word(port, "mntr")
                .lines()
                .filter(line -> line.startsWith("zk_op_count_") || line.startsWith("zk_ttl_node_"))
                .map(line -> line.substring("zk_".length()).replace('\t', '='))
                .toList();
    }

    private static String word(int port, String word) throws IOException {
        return FourLetterWord.send(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port), word, Duration.ofSeconds(30));
    }
}

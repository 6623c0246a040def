package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.zip.Adler32;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Quotas, sequence counters, lists of children and multi-reads near their limits. */
@Timeout(30)
@VerifyTier
class TreeLimitsTest {
    private static final String QUOTA = "/zookeeper/quota";

    @TempDir
    Path dir;

    private final BlockingQueue<String> warnings = new LinkedBlockingQueue<>();
    private MatriarchServer server;
    private ZooKeeper client;

    @AfterEach
    void stop() throws InterruptedException {
        client.close();
        server.close();
    }

    /** The expected lines are those of a ZooKeeper 3.9.5 server after the same requests. */
    @Test
    void quotasAreSummedByTopLevelZnode() throws Exception {
        start();
        for (String path : List.of("/a", "/a/x", "/a/y", "/b")) {
            create(path, "12345");
        }
        create(QUOTA + "/a", "");
        setQuota("/a/x", "count=10,bytes=100");
        setQuota("/a/y", "count=50,bytes=-1=;byteHardLimit=-1;countHardLimit=2");
        setQuota("/b", "count=-1,bytes=-1=;byteHardLimit=8;countHardLimit=-1");
        create("/a/y/1", "123");
        for (String path : List.of("/a/y/2", "/a/y/3", "/b/1")) {
            assertThatThrownBy(() -> create(path, "1234")).isInstanceOf(KeeperException.QuotaExceededException.class);
        }
        assertThat(mntr("quota"))
                .containsExactlyInAnyOrder(
                        "zk_a_quota_count_limit_per_namespace\t12",
                        "zk_a_quota_bytes_limit_per_namespace\t99",
                        "zk_a_quota_count_usage_per_namespace\t3",
                        "zk_a_quota_bytes_usage_per_namespace\t13",
                        "zk_a_quota_exceeded_error_per_namespace\t2",
                        "zk_b_quota_count_limit_per_namespace\t-1",
                        "zk_b_quota_bytes_limit_per_namespace\t8",
                        "zk_b_quota_count_usage_per_namespace\t1",
                        "zk_b_quota_bytes_usage_per_namespace\t5",
                        "zk_b_quota_exceeded_error_per_namespace\t1");
        client.setData(QUOTA + "/a/x/zookeeper_limits", bytes("count=20,bytes=100"), -1);
        client.delete(QUOTA + "/b/zookeeper_limits", -1);
        client.delete(QUOTA + "/b/zookeeper_stats", -1);
        assertThat(mntr("quota_count_limit")).containsExactly("zk_a_quota_count_limit_per_namespace\t22");
    }

    @Test
    void sequenceCounterIsReportedBeforeAndWhenItIsExhausted() throws Exception {
        writeSnapshot(Integer.MAX_VALUE - 1);
        start();
        assertThat(warnings.take()).contains("sequence counter of /q", "99%");
        assertThat(createSequential()).isEqualTo("/q/n2147483646");
        assertThatThrownBy(this::createSequential).isInstanceOf(KeeperException.NodeExistsException.class);
        assertThat(warnings.take()).contains("sequence counter of /q", "exhausted", "NodeExists");
        assertThat(word("peer")).contains("sequence counter of /q");
        assertThat(mntr("sequence"))
                .containsExactlyInAnyOrder(
                        "zk_matriarch_sequence_counter_max\t2147483647", "zk_matriarch_sequence_counters_exhausted\t1");

        client.delete("/q/n2147483646", -1);
        client.delete("/q", -1);
        create("/q", "");
        assertThat(createSequential()).isEqualTo("/q/n0000000000");
        assertThat(word("peer")).doesNotContain("sequence counter");
        assertThat(mntr("sequence")).hasSize(2).allMatch(line -> line.endsWith("\t0"));
    }

    @Test
    void sequenceCounterIsTrackedWhenACreateRaisesIt() throws Exception {
        writeSnapshot((1 << 20) - 1);
        start();
        createSequential();
        assertThat(mntr("sequence_counter_max")).containsExactly("zk_matriarch_sequence_counter_max\t1048576");
        assertThat(word("peer")).doesNotContain("sequence counter");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 60, 600})
    void aListOfChildrenIsReportedFromHalfOfTheLimit(int children) throws Exception {
        start();
        int half = (ServerConfig.DEFAULT_JUTE_MAX_BUFFER + 1) / 2;
        String name = "/q/" + "n".repeat(half / children - Integer.BYTES - 11);
        create("/q", "");
        for (int i = 0; i < children; i++) {
            client.create(name, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        }
        assertThat(word("peer")).doesNotContain("jute.maxbuffer");

        String last = "/q/" + "x".repeat(2 * children);
        create(last, "");
        int listBytes = client.getChildren("/q", false).stream()
                .mapToInt(child -> Integer.BYTES + child.length())
                .sum();
        assertThat(warnings.take()).contains("children of /q ", "50%", "jute.maxbuffer", "1048575");
        assertThat(word("peer")).contains("children of /q ");
        assertThat(mntr("child_list"))
                .containsExactlyInAnyOrder(
                        "zk_matriarch_child_list_max_bytes\t" + listBytes,
                        "zk_matriarch_child_list_limit_bytes\t1048575");

        client.delete(last, -1);
        assertThat(word("peer")).doesNotContain("jute.maxbuffer");
    }

    /** The sizes are counted as in ZooKeeper 3.9.7: the data, and each name with its length. */
    @Test
    void aMultiReadIsLimitedExactly() throws Exception {
        start("multiRead.maxOps=3\nmultiRead.maxResponseBytes=20\n");
        create("/ten", "0123456789");
        create("/ten/sixsix", "1");
        Op data = Op.getData("/ten");
        Op list = Op.getChildren("/ten");
        Op missing = Op.getData("/missing");

        assertThat(client.multi(List.of(data, list, missing))).hasSize(3);
        assertThatThrownBy(() -> client.multi(List.of(data, list, Op.getData("/ten/sixsix"))))
                .isInstanceOf(KeeperException.BadArgumentsException.class);
        assertThat(warnings.take()).contains("multiRead.maxResponseBytes=20");
        assertThatThrownBy(() -> client.multi(Collections.nCopies(4, missing)))
                .isInstanceOf(KeeperException.BadArgumentsException.class);
    }

    @Test
    void theLogNamesTheLimitOfOperations() throws Exception {
        start("multiRead.maxOps=1\nmultiRead.maxResponseBytes=0\n");
        create("/a", "data");

        assertThat(client.multi(List.of(Op.getData("/a")))).hasSize(1);
        assertThatThrownBy(() -> client.multi(Collections.nCopies(2, Op.getData("/a"))))
                .isInstanceOf(KeeperException.BadArgumentsException.class);
        assertThat(warnings.take()).contains("multiRead.maxOps=1");
    }

    private void start() throws Exception {
        start("");
    }

    private void start(String lines) throws Exception {
        Path file = Files.writeString(dir.resolve("zoo.cfg"), lines + "dataDir=" + dir + """

                clientPortAddress=127.0.0.1
                clientPort=0
                admin.enableServer=false
                4lw.commands.whitelist=*
                enforceQuota=true
                forceSync=no
                """);
        server = MatriarchServer.start(ServerConfig.load(file), event -> {
            if (event instanceof TraceEvent.Warning warning
                    && warning.text().matches(".*(sequence|children|multiRead\\.max.*=).*")) {
                warnings.add(warning.text());
            }
        });
        server.awaitServing(Duration.ofSeconds(20));
        client = new ZooKeeper("127.0.0.1:" + server.clientPort(), 20_000, event -> {});
    }

    private void setQuota(String path, String limits) throws Exception {
        create(QUOTA + path, "");
        create(QUOTA + path + "/zookeeper_limits", limits);
        create(QUOTA + path + "/zookeeper_stats", "count=0,bytes=0");
    }

    private void create(String path, String data) throws Exception {
        client.create(path, bytes(data), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private String createSequential() throws Exception {
        return client.create("/q/n", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
    }

    private List<String> mntr(String part) throws IOException {
        return word("mntr").lines().filter(line -> line.contains(part)).toList();
    }

    private String word(String word) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.clientPort())) {
            socket.getOutputStream().write(bytes(word));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Writes a snapshot in which {@code /q} has had the given number of children (DISK-5). */
    private void writeSnapshot(int createdChildren) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeBytes("ZKSN");
        out.writeInt(2);
        out.writeLong(-1);
        out.writeLong(0); // no sessions and no ACLs
        for (String path : List.of("", "/zookeeper", QUOTA, "/q")) {
            writeString(out, path);
            writeString(out, "");
            out.writeLong(-1); // the open ACL
            out.write(new byte[4 * Long.BYTES + Integer.BYTES]); // zxids, times and version
            out.writeInt(path.equals("/q") ? createdChildren : 0);
            out.write(new byte[Integer.BYTES + 2 * Long.BYTES]); // aversion, owner and pzxid
        }
        writeString(out, "/");
        Adler32 checksum = new Adler32();
        checksum.update(bytes.toByteArray());
        out.writeLong(checksum.getValue());
        writeString(out, "/");
        Files.write(Files.createDirectory(dir.resolve("version-2")).resolve("snapshot.5"), bytes.toByteArray());
    }

    private static void writeString(DataOutputStream out, String text) throws IOException {
        out.writeInt(text.length());
        out.writeBytes(text);
    }
}

package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code matriarch restore} from the files of a ZooKeeper server, into that server. */
@Timeout(180)
@VerifyTier
class RestoreOnApacheTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    @Test
    void subtreeAndDataDirectoryAreRestored_andAnOnlineRestoreIsExplained(@TempDir Path directory) throws Exception {
        EnsembleProcess ensemble = SERVERS.start("apache", List.of(Flavor.APACHE));
        ServerProcess server = ensemble.servers().get(0);
        Path data = server.directory().resolve("data");
        String servers = ensemble.connectString();
        ZooKeeper client = connect(servers);
        byte[] value = {1, 2};
        Stat stat = new Stat();
        client.create("/app", value, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        client.create("/app/box", value, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.CONTAINER);
        client.create("/app/box/x", value, ZooDefs.Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT, stat);
        List<ACL> acl = client.getACL("/app/box", null);
        ZKUtil.deleteRecursive(client, "/app");
        String at = "0x" + Long.toHexString(stat.getCzxid());
        String auth = "digest:" + Files.writeString(directory.resolve("auth"), "any:one");

        CommandRun run = CommandRun.of(
                "restore",
                "--from",
                data.toString(),
                "--at",
                at,
                "--path",
                "/app",
                "--servers",
                servers,
                "--auth",
                auth,
                "--yes");
        assertThat(run.exit()).as(run.text()).isZero();
        assertThat(client.getData("/app/box/x", false, null)).isEqualTo(value);
        assertThat(client.getACL("/app/box", null)).isEqualTo(acl);
        client.close();

        run = CommandRun.of("restore", "--from", data.toString(), "--at", at, "--servers", servers, "--yes");
        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.text()).contains("ZooKeeper", "--data-dir");

        server.kill();
        Path old = Files.move(data.resolve("version-2"), directory.resolve("version-2"));
        run = CommandRun.of("restore", "--from", old.toString(), "--at", at, "--data-dir", data.toString(), "--yes");
        assertThat(run.exit()).as(run.text()).isZero();
        server.start();
        server.awaitServing(Duration.ofSeconds(60));
        client = connect(servers);
        assertThat(client.exists("/app/box/x", false)).isEqualTo(stat);
        assertThat(client.setData("/app", value, -1).getMzxid() >> 32).isGreaterThan(stat.getCzxid() >> 32);
        client.close();
    }

    @Test
    void aQuorumGetsASubtreeBack_andElectsALeaderInTheRestoredEpoch(@TempDir Path directory) throws Exception {
        EnsembleProcess ensemble = SERVERS.start("apache-quorum", List.of(Flavor.APACHE, Flavor.APACHE));
        String servers = ensemble.connectString();
        String from = ensemble.server(1).directory().resolve("data").toString();
        ZooKeeper client = connect(servers);
        Stat stat = new Stat();
        client.create("/app", new byte[] {1}, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, stat);
        client.delete("/app", -1);
        String at = "0x" + Long.toHexString(stat.getCzxid());

        CommandRun run =
                CommandRun.of("restore", "--from", from, "--at", at, "--path", "/app", "--servers", servers, "--yes");
        assertThat(run.exit()).as(run.text()).isZero();
        client.sync("/");
        assertThat(client.getData("/app", false, null)).containsExactly(1);
        client.close();

        ensemble.servers().forEach(ServerProcess::kill);
        Path restored = directory.resolve("restored");
        run = CommandRun.of("restore", "--from", from, "--at", at, "--data-dir", restored.toString(), "--yes");
        assertThat(run.exit()).as(run.text()).isZero();
        for (ServerProcess server : ensemble.servers()) {
            Files.move(server.directory().resolve("data/version-2"), directory.resolve("old" + server.sid()));
        }
        // Server 2 stays empty, and receives a snapshot.
        Files.move(restored.resolve("version-2"), Path.of(from, "version-2"));
        ensemble.startAll(Clients.SERVING_BOUND);
        client = connect(ensemble.server(2).connectString());
        assertThat(client.exists("/app", false)).isEqualTo(stat);
        assertThat(client.setData("/app", null, -1).getMzxid()).isGreaterThan(1L << 53);
        client.close();
    }

    private static ZooKeeper connect(String servers) throws IOException, InterruptedException {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(servers, 30_000, event -> connected.countDown());
        client.addAuthInfo("digest", "app:secret".getBytes(StandardCharsets.UTF_8));
        assertThat(connected.await(60, TimeUnit.SECONDS)).isTrue();
        return client;
    }
}

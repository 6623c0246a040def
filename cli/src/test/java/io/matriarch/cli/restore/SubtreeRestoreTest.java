package io.matriarch.cli.restore;

import static io.matriarch.cli.restore.Restores.address;
import static io.matriarch.cli.restore.Restores.auth;
import static io.matriarch.cli.restore.Restores.dump;
import static io.matriarch.cli.restore.Restores.get;
import static io.matriarch.cli.restore.Restores.put;
import static io.matriarch.cli.restore.Restores.restore;
import static io.matriarch.cli.restore.Restores.set;
import static io.matriarch.cli.restore.Restores.superuser;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.WrittenHistory;
import io.matriarch.cli.restore.Restores.Outcome;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.NodeOwner;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.wire.Zxid;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@VerifyTier
class SubtreeRestoreTest {
    private static final List<ACL> OWNER_ONLY =
            List.of(new ACL(ZooDefs.Perms.ALL, new Id("digest", "app:unknownHash=")));

    @TempDir
    private Path directory;

    private Path data;
    private MatriarchServer server;
    private ZooKeeper client;

    @BeforeEach
    void start() throws Exception {
        data = directory.resolve("data");
        server = Restores.server(data);
        client = superuser(address(server));
        put(client, "/anchor", "");
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.kill();
    }

    private Outcome restoreVia(String servers, Zxid at, Object... more) {
        return restore(
                "--from",
                data,
                "--at",
                at,
                "--servers",
                servers,
                "--save-dir",
                directory.resolve("saved"),
                List.of(more));
    }

    private Outcome restoreApp(Zxid at, Object... more) {
        return restoreVia(address(server), at, "--path", "/app", List.of(more));
    }

    private Zxid now() throws Exception {
        return new Zxid(client.setData("/anchor", null, -1).getMzxid());
    }

    private void deleteAll(String path) throws Exception {
        assertThat(ZKUtil.deleteRecursive(client, path, 1000)).isTrue();
    }

    @Test
    void keepsNewerChanges_unlessToldOtherwise_andTheCopyUndoesIt() throws Exception {
        for (String path : List.of("/app", "/app/changed", "/app/deleted", "/app/acl")) {
            put(client, path, "old");
        }
        Zxid point = now();
        Map<String, String> old = dump(client, "/app");
        set(client, "/app/changed", "new");
        client.delete("/app/deleted", -1);
        client.setACL(
                "/app/acl",
                new ArrayList<>(
                        List.of(new ACL(ZooDefs.Perms.READ | ZooDefs.Perms.ADMIN, ZooDefs.Ids.ANYONE_ID_UNSAFE))),
                -1);
        put(client, "/app/extra", "new");
        put(client, "/app/used", "new");
        client.create("/app/used/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        Map<String, String> before = dump(client, "/app");

        assertThat(restoreApp(point, "--overwrite", "--delete-extra")
                        .succeeded()
                        .text())
                .contains(
                        "/app/changed",
                        "/app/deleted",
                        "/app/acl",
                        "/app/extra",
                        "--yes",
                        "time zone",
                        point.toString());
        assertThat(dump(client, "/app")).isEqualTo(before);
        assertThat(directory.resolve("saved")).doesNotExist();

        assertThat(restoreApp(point, "--yes").succeeded().text()).contains("--overwrite", "--delete-extra");
        before.put("/deleted", old.get("/deleted"));
        assertThat(dump(client, "/app")).isEqualTo(before);

        String text = restoreApp(point, "--overwrite", "--delete-extra", "--yes")
                .succeeded()
                .text();
        old.put("/used", before.get("/used"));
        assertThat(dump(client, "/app")).isEqualTo(old);

        Restores.shell(Restores.printed("shell", text).get(0)).succeeded();
        assertThat(dump(client, "/app")).isEqualTo(before);
    }

    @Test
    void restoresTypes_skipsEphemerals_advancesCounters_andWarnsOfQuotas() throws Exception {
        put(client, "/app", "");
        client.create("/app/box", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
        client.create("/app/box/n-", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        client.create("/app/box/n-", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        client.create("/app/ttl", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, null, 3_600_000);
        put(client, "/zookeeper/quota/app", "");
        put(client, "/zookeeper/quota/app/zookeeper_limits", "count=77,bytes=-1");
        Zxid point = now();
        deleteAll("/app");
        deleteAll("/zookeeper/quota/app");

        assertThat(restoreVia(address(server), point, "--path", "/", "--yes")
                        .succeeded()
                        .text())
                .contains("/app/box: from 1 to 2", "/app: count=77");

        DataTree tree = Archive.open(data).load(now());
        assertThat(tree.find("/app/box").isContainer()).isTrue();
        assertThat(tree.find("/app/box").childNames()).containsExactly("n-0000000001");
        assertThat(tree.find("/app/ttl").owner()).isEqualTo(NodeOwner.ofTtl(3_600_000));
        assertThat(tree.find("/zookeeper/quota/app")).isNull();
    }

    @Test
    void counterThatIsFarBehind_changesNothingUntilTheOperatorDecides(@TempDir Path other) throws Exception {
        WrittenHistory history = new WrittenHistory(other);
        history.snapshot();
        history.create("/app", "");
        history.create("/app/id-0001999999", "", 2_000_000);
        Zxid point = history.delete("/app/id-0001999999");
        history.roll();
        List<Object> args = List.of(
                "--from", other, "--at", point, "--servers", address(server), "--path", "/app", "--allow-foreign");

        restore(args).failedWith("/app: from 0 to 2000000", "--counters all", "--counters none");
        restore(args, "--yes").failedWith("/app: from 0 to 2000000", "--counters all", "--counters none");
        assertThat(client.exists("/app", false)).isNull();
        restore(args, "--yes", "--counters", "none").succeeded();
        assertThat(client.exists("/app", false)).isNotNull();
    }

    @Test
    void chrootAndMissingAncestorsAreRestored_andAnotherTargetNeedsItsParent() throws Exception {
        put(client, "/root", "r");
        put(client, "/root/sibling", "");
        put(client, "/root/app", "a");
        Zxid point = put(client, "/root/app/x", "x");
        Map<String, String> old = dump(client, "/root/app");
        deleteAll("/root");
        String chroot = address(server) + "/root";

        restoreVia(chroot, point, "--path", "/app", "--to", "/copy", "--yes").failedWith("/root");
        restoreVia(chroot, point, "--path", "/app", "--yes").succeeded();
        restoreVia(chroot, point, "--path", "/app", "--to", "/copy", "--yes").succeeded();

        assertThat(get(client, "/root")).isEqualTo("r");
        assertThat(client.getChildren("/root", false)).containsExactlyInAnyOrder("app", "copy");
        assertThat(dump(client, "/root/copy")).isEqualTo(old).isEqualTo(dump(client, "/root/app"));
    }

    /** Creates a subtree that needs several batches and interim ACLs, and deletes it. */
    private Zxid lockedSubtree(Map<String, String> saved) throws Exception {
        put(client, "/app", "", OWNER_ONLY);
        for (int i = 0; i < 4; i++) {
            put(client, "/app/d" + i, "", i % 2 == 0 ? ZooDefs.Ids.READ_ACL_UNSAFE : OWNER_ONLY);
            put(client, "/app/d" + i + "/big", "x".repeat(70_000), OWNER_ONLY);
        }
        Zxid point = now();
        saved.putAll(dump(client, "/app"));
        deleteAll("/app");
        return point;
    }

    @Test
    void aclsThatLockTheCallerOut_needAnyIdentity() throws Exception {
        Map<String, String> saved = new TreeMap<>();
        Zxid point = lockedSubtree(saved);

        restoreApp(point, "--yes").failedWith("/app", "--auth");
        assertThat(client.exists("/app", false)).isNull();
        restoreApp(point, "--yes", auth(directory, "any:one")).succeeded();
        assertThat(dump(client, "/app")).isEqualTo(saved);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void lostReply_isNotAFailure(int lostWrite) throws Exception {
        Map<String, String> saved = new TreeMap<>();
        Zxid point = lockedSubtree(saved);
        AtomicInteger writes = new AtomicInteger();
        try (ClientProxy proxy =
                RestoreFaults.onWrite(server.clientPort(), index -> writes.getAndIncrement() == lostWrite)) {
            restoreVia(proxy.connectString(), point, "--path", "/app", "--yes", auth(directory, "any:one"))
                    .succeeded();
            assertThat(writes.get()).isGreaterThan(lostWrite);
        }
        assertThat(dump(client, "/app")).isEqualTo(saved);
    }

    /** {@code -Dmatriarch.restore.kills=9} covers every write. */
    @Test
    void killedAtARandomWrite_isFinishedByAnotherRun() throws Exception {
        Map<String, String> saved = new TreeMap<>();
        Zxid point = lockedSubtree(saved);
        List<String> auth = auth(directory, "any:one");
        List<Integer> writes = new ArrayList<>(IntStream.range(0, 9).boxed().toList());
        Collections.shuffle(writes, Restores.random());
        for (int fatal : writes.subList(0, Integer.getInteger("matriarch.restore.kills", 1))) {
            CompletableFuture<Process> process = new CompletableFuture<>();
            try (ClientProxy proxy = RestoreFaults.onWrite(
                    server.clientPort(),
                    index -> index == fatal && process.join().destroyForcibly().waitFor() != 0)) {
                process.complete(Restores.start(
                        directory.resolve("output"),
                        List.of(),
                        "--from",
                        data,
                        "--at",
                        point,
                        "--path",
                        "/app",
                        "--servers",
                        proxy.connectString(),
                        "--yes",
                        auth));
                assertThat(process.join().waitFor())
                        .as("killed at write %d", fatal)
                        .isNotIn(0, 1, 2);
            }
            Restores.Outcome again = restoreApp(point, "--yes", auth);
            // The znodes that already have their final ACL are unreadable for this caller.
            if (again.text().contains("Unknown whether")) {
                again.unknownWith("may not read /app");
            } else {
                again.succeeded();
            }
            assertThat(dump(client, "/app")).as("killed at write %d", fatal).isEqualTo(saved);
            deleteAll("/app");
        }
    }

    @Test
    void changesDuringTheRestore_areKeptAndReported() throws Exception {
        for (String name : List.of("", "/created", "/written", "/replaced", "/quiet")) {
            put(client, "/app" + name, "old");
        }
        Zxid point = now();
        deleteAll("/app");
        for (String name : List.of("", "/written", "/replaced", "/quiet", "/extra")) {
            put(client, "/app" + name, "new");
        }
        try (ClientProxy proxy = RestoreFaults.onWrite(server.clientPort(), index -> {
            if (index == 0) {
                client.delete("/app/replaced", -1);
                put(client, "/app/replaced", "concurrent");
                put(client, "/app/created", "concurrent");
                set(client, "/app/written", "concurrent");
                set(client, "/app/extra", "concurrent");
            }
            return false;
        })) {
            restoreVia(proxy.connectString(), point, "--path", "/app", "--overwrite", "--delete-extra", "--yes")
                    .failedWith("/app/created: ", "/app/written: ", "/app/replaced: ", "/app/extra: ");
        }
        for (String name : List.of("/created", "/written", "/replaced", "/extra")) {
            assertThat(get(client, "/app" + name)).as(name).isEqualTo("concurrent");
        }
        assertThat(get(client, "/app/quiet")).isEqualTo("old");
    }

    @Test
    void obstaclesAreReported_andTheRestIsRestored() throws Exception {
        for (String name :
                List.of("", "/denied", "/denied/x", "/denied/x/y", "/taken", "/taken/x", "/full", "/full/x", "/fine")) {
            put(client, "/app" + name, "");
        }
        Zxid point = now();
        for (String name : List.of("/denied/x", "/taken", "/full/x", "/fine")) {
            deleteAll("/app" + name);
        }
        client.setACL("/app/denied", new ArrayList<>(OWNER_ONLY), -1);
        client.create("/app/taken", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        Restores.shell("--servers", address(server), "setquota", "-N", "1", "/app/full")
                .succeeded();

        restoreApp(point, "--yes")
                .failedWith(
                        "/app/denied/x and its descendants: no permission",
                        "/app/taken: an ephemeral",
                        "/app/full/x: a hard quota");
        assertThat(client.exists("/app/fine", false)).isNotNull();
    }

    @Test
    void znodesUpToTheRequestLimit_areRestored() throws Exception {
        put(client, "/app", "");
        for (int i = 0; i < 3; i++) {
            put(client, "/app/n" + i, "x".repeat(0xfffff - 60));
        }
        Zxid point = now();
        deleteAll("/app");

        restoreApp(point, "--yes").succeeded();
        assertThat(client.getChildren("/app", false)).hasSize(3);
    }

    @Test
    void unusableSources_changeNothing(@TempDir Path other) throws Exception {
        WrittenHistory history = new WrittenHistory(other);
        Path snapshot = history.snapshot();
        Zxid point = history.create("/app", "foreign");
        Zxid last = history.create("/other", "");
        history.roll();
        List<Object> args = List.of("--from", other, "--servers", address(server), "--path", "/app", "--yes");

        restore(args, "--at", point).failedWith(other.toString(), "--allow-foreign");
        restore(args, "--at", last.next(), "--allow-foreign")
                .failedWith(last.next().toString());
        restore(args, "--before", point, "--allow-foreign").failedWith("/app", "matriarch history");
        byte[] whole = Files.readAllBytes(snapshot);
        Files.write(snapshot, Arrays.copyOf(whole, whole.length / 2));
        restore(args, "--at", point, "--allow-foreign").failedWith(snapshot.toString());
        Files.delete(snapshot);
        restore(args, "--at", point, "--allow-foreign").failedWith("no snapshot");
        assertThat(client.exists("/app", false)).isNull();

        Files.write(snapshot, whole);
        restore(args, "--at", point, "--allow-foreign").succeeded();
        assertThat(get(client, "/app")).isEqualTo("foreign");
    }

    /** Random writes, then restores at random zxids. {@code -Dmatriarch.restore.histories=N} runs more seeds. */
    @Test
    void randomHistories_areRestoredAsTheyWere() throws Exception {
        List<String> auth = auth(directory, Restores.SUPERUSER);
        for (int seed = 0; seed < Integer.getInteger("matriarch.restore.histories", 1); seed++) {
            Random random = new Random(seed);
            Path home = directory.resolve("seed" + seed);
            TreeMap<Zxid, Map<String, String>> states = new TreeMap<>();
            for (int life = 0; life < 3; life++) {
                stop();
                data = home;
                server = Restores.server(home, "snapCount=20");
                client = superuser(address(server));
                if (life == 0) {
                    put(client, "/anchor", "");
                    put(client, "/app", "");
                }
                for (int step = 0; step < 40; step++) {
                    changeRandomly(random);
                    states.put(now(), dump(client, "/app"));
                }
            }
            List<Zxid> zxids = List.copyOf(states.keySet());
            for (int round = 0; round < 3; round++) {
                Zxid point = zxids.get(random.nextInt(zxids.size()));
                restoreApp(point, "--to", "/copy" + round, "--yes", auth).succeeded();
                assertThat(dump(client, "/copy" + round))
                        .as("seed %d at %s", seed, point)
                        .isEqualTo(states.get(point));
            }
            Zxid point = zxids.get(random.nextInt(zxids.size()));
            Path fresh = directory.resolve("fresh" + seed);
            restore("--from", home, "--before", point.next(), "--data-dir", fresh, "--yes", "--no-wait")
                    .succeeded();
            stop();
            server = Restores.server(fresh);
            client = superuser(address(server));
            assertThat(dump(client, "/app")).as("seed %d at %s", seed, point).isEqualTo(states.get(point));
            for (int round = 0; round < 3; round++) {
                point = zxids.get(random.nextInt(zxids.size()));
                restoreApp(point, "--overwrite", "--delete-extra", "--yes", auth)
                        .succeeded();
                assertThat(dump(client, "/app"))
                        .as("seed %d at %s", seed, point)
                        .isEqualTo(states.get(point));
            }
        }
    }

    private void changeRandomly(Random random) throws Exception {
        List<String> paths = List.copyOf(dump(client, "/app").keySet());
        String path = "/app" + paths.get(random.nextInt(paths.size()));
        byte[] bytes = random.nextInt(5) == 0 ? null : new byte[random.nextInt(4)];
        if (bytes != null) {
            random.nextBytes(bytes);
        }
        List<ACL> acl = new ArrayList<>(List.of(ZooDefs.Ids.OPEN_ACL_UNSAFE, ZooDefs.Ids.READ_ACL_UNSAFE, OWNER_ONLY)
                .get(random.nextInt(3)));
        String child = path + "/" + "abü".charAt(random.nextInt(3));
        try {
            switch (random.nextInt(9)) {
                case 0 -> client.setData(path, bytes, -1);
                case 1 -> client.setACL(path, acl, -1);
                case 2 -> ZKUtil.deleteRecursive(client, child);
                case 3 -> client.create(child + "e", bytes, acl, CreateMode.EPHEMERAL_SEQUENTIAL);
                case 4 -> client.create(child, bytes, acl, CreateMode.PERSISTENT_SEQUENTIAL);
                case 5 ->
                    client.multi(
                            List.of(Op.create(child, bytes, acl, CreateMode.PERSISTENT), Op.setData(path, bytes, -1)));
                default -> client.create(child, bytes, acl, CreateMode.PERSISTENT);
            }
        } catch (KeeperException.NodeExistsException | KeeperException.NoNodeException e) {
            // A failed write is part of a history too.
        }
    }
}

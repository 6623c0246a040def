package io.matriarch.compat.fault;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.matriarch.compat.Clients;
import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Causes each disaster on three server processes, executes its {@link Runbook}, and checks the data.
 *
 * <p>The commands run as written, interrupted and repeated ({@code -Dmatriarch.seed}), and on a healthy ensemble.
 */
@Timeout(600)
class RunbookFaults {
    private static final int LARGE_BYTES = 100_000;
    private static final String BACK_UP = "matriarch backup --servers $SERVERS --to \"$BACKUP\"";

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final AtomicInteger RUNS = new AtomicInteger();

    private EnsembleProcess ensemble;
    private OperatorShell shell;

    private void prepare(Runbook runbook, UnaryOperator<EnsembleOptions> options) {
        ensemble = SERVERS.create(
                runbook.name() + RUNS.incrementAndGet(),
                Collections.nCopies(3, Flavor.MATRIARCH),
                defaults -> options.apply(defaults.withSetting("preAllocSize", "64")));
        shell = new OperatorShell(ensemble);
    }

    private void start(Runbook runbook, UnaryOperator<EnsembleOptions> options) throws Exception {
        prepare(runbook, options);
        serve();
    }

    private void serve() throws Exception {
        ensemble.startAll(Addresses.START_BOUND);
        create(1, 0, "/app");
        EqualTrees.awaitAmong(ensemble);
    }

    @AfterEach
    void stop() {
        ensemble.close();
    }

    private String execute(Runbook runbook, boolean isClumsy) throws Exception {
        return runbook.execute(
                shell, isClumsy ? new Random(Long.getLong("matriarch.seed", 1) * 100 + runbook.ordinal()) : null);
    }

    private void create(int sid, int bytes, String... paths) throws Exception {
        ZooKeeper client = Clients.connect(shell.address(sid));
        try {
            for (String path : paths) {
                client.create(path, new byte[bytes], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        } finally {
            Clients.close(client);
        }
    }

    private static String[] paths(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toArray(String[]::new);
    }

    /** Checks that all three servers serve the same tree, and returns the children of /app. */
    private List<String> servedChildren() throws Exception {
        assertThat(ensemble.running()).hasSize(3);
        ensemble.awaitServing(Addresses.START_BOUND);
        EqualTrees.awaitAmong(ensemble);
        ZooKeeper client = Clients.connect(shell.address(3));
        try {
            return client.getChildren("/app", false);
        } finally {
            Clients.close(client);
        }
    }

    @ParameterizedTest(name = "interrupted and repeated: {0}")
    @ValueSource(booleans = {false, true})
    void lostQuorum(boolean isClumsy) throws Exception {
        start(Runbook.LOST_QUORUM, options -> options.withJvmFlag("-Dmatriarch.recoverHintSeconds=1"));
        create(1, 0, "/app/kept");
        shell.run(1, BACK_UP);
        ensemble.server(2).kill();
        ensemble.server(3).kill();
        shell.run(2, "rm -r \"$DATA\"/version-2");
        await().atMost(Addresses.START_BOUND)
                .until(() -> Files.readString(ensemble.server(1).log())
                        .matches("(?s).*no leader for [^\n]*matriarch recover.*"));

        assertThat(execute(Runbook.LOST_QUORUM, isClumsy)).contains("May be lost");
        assertThat(servedChildren()).containsExactly("kept");
        shell.run(1, BACK_UP + " --allow-restored");
        shell.run(1, BACK_UP);
    }

    @ParameterizedTest(name = "interrupted and repeated: {0}")
    @ValueSource(booleans = {false, true})
    void allDisksLost(boolean isClumsy) throws Exception {
        start(Runbook.ALL_DISKS_LOST, UnaryOperator.identity());
        create(1, 0, "/app/kept");
        shell.run(1, BACK_UP);
        create(1, 0, "/app/lost");
        for (ServerProcess server : ensemble.servers()) {
            server.kill();
            shell.run(server.sid(), "rm -r \"$DATA\"");
        }

        execute(Runbook.ALL_DISKS_LOST, isClumsy);
        assertThat(servedChildren()).containsExactly("kept");
        shell.run(1, BACK_UP + " --allow-restored");
        shell.run(1, BACK_UP);
    }

    @ParameterizedTest(name = "interrupted and repeated: {0}")
    @ValueSource(booleans = {false, true})
    void lostDisk(boolean isClumsy) throws Exception {
        start(Runbook.LOST_DISK, UnaryOperator.identity());
        create(1, 0, "/app/kept");
        ensemble.server(3).kill();
        shell.run(3, "rm -r \"$DATA\"");

        execute(Runbook.LOST_DISK, isClumsy);
        assertThat(servedChildren()).containsExactly("kept");
    }

    @ParameterizedTest(name = "interrupted and repeated: {0}")
    @ValueSource(booleans = {false, true})
    void damagedFile(boolean isClumsy) throws Exception {
        start(Runbook.DAMAGED_FILE, UnaryOperator.identity());
        create(3, 10, paths("/app/", 5));
        ensemble.server(3).stop();
        Path dataDir = Path.of(shell.variables(3).get("DATA"));
        DataDirectory files = DataDirectory.of(dataDir);
        String log = files.named("log.").get(0);
        files.flip(log, files.recordOffsets(log).get(2) + 20, 1);

        assertThat(execute(Runbook.DAMAGED_FILE, isClumsy)).contains(log);
        assertThat(servedChildren()).hasSize(5);
        ensemble.server(3).stop();
        shell.run(3, "matriarch server --check \"$CFG\"");
    }

    @ParameterizedTest(name = "interrupted and repeated: {0}")
    @ValueSource(booleans = {false, true})
    void fullDisk(boolean isClumsy) throws Exception {
        prepare(Runbook.FULL_DISK, options -> options.withSetting("snapCount", "20"));
        ServerProcess victim = ensemble.server(3);
        try (SmallDisk disk = SmallDisk.over(victim.directory().resolve("data"), "myid", 16)) {
            shell.wrap(3, disk.words());
            ensemble.server(1).start();
            ensemble.server(2).start();
            ensemble.awaitServing(Addresses.START_BOUND);
            victim.startWithWrapper(disk.words());
            serve();
            create(1, 1_000, paths("/app/before", 300));
            disk.fill();
            create(1, LARGE_BYTES, paths("/app/after", 2));
            assertThat(victim.awaitOwnEnd(Addresses.START_BOUND)).isEqualTo(10);

            assertThat(execute(Runbook.FULL_DISK, isClumsy)).contains("removing");
            assertThat(servedChildren()).hasSize(302);
        }
    }

    @ParameterizedTest(name = "interrupted and repeated: {0}")
    @ValueSource(booleans = {false, true})
    void fullHeap(boolean isClumsy) throws Exception {
        start(Runbook.FULL_HEAP, options -> options.withSetting("treeHeapPercent", "1"));
        create(1, 0, "/app/kept", "/app/jobs");
        assertThatThrownBy(() -> create(1, LARGE_BYTES, paths("/app/jobs/", 50)))
                .isInstanceOf(KeeperException.BadArgumentsException.class);

        assertThat(execute(Runbook.FULL_HEAP, isClumsy)).contains("-Xmx");
        assertThat(servedChildren()).containsExactly("kept");
        create(1, LARGE_BYTES, paths("/app/", 50));
    }

    @ParameterizedTest(name = "interrupted and repeated: {0}")
    @ValueSource(booleans = {false, true})
    void deletedSubtree(boolean isClumsy) throws Exception {
        start(Runbook.DELETED_SUBTREE, UnaryOperator.identity());
        create(1, 10, paths("/app/", 300));
        shell.run(2, "matriarch shell --servers $SELF deleteall /app");
        EqualTrees.awaitAmong(ensemble);

        execute(Runbook.DELETED_SUBTREE, isClumsy);
        assertThat(servedChildren()).hasSize(300);
    }

    /** The operator stops at the first refusal, and starts the servers again. "All disks lost" cannot refuse, but keeps the old data. */
    @ParameterizedTest
    @EnumSource(names = {"DELETED_SUBTREE", "LOST_QUORUM", "ALL_DISKS_LOST", "LOST_DISK", "DAMAGED_FILE", "FULL_DISK"})
    void aHealthyEnsembleLosesNothing(Runbook runbook) throws Exception {
        start(runbook, UnaryOperator.identity());
        create(1, 0, "/app/kept");
        shell.run(1, BACK_UP);
        create(1, 0, "/app/later");
        EqualTrees.awaitAmong(ensemble);

        Throwable refusal = catchThrowable(() -> runbook.execute(shell));
        assertThat(refusal != null)
                .as("%s", refusal)
                .isEqualTo(EnumSet.of(Runbook.DELETED_SUBTREE, Runbook.LOST_QUORUM, Runbook.DAMAGED_FILE)
                        .contains(runbook));
        for (int sid = 1; sid <= 3 && runbook == Runbook.ALL_DISKS_LOST; sid++) {
            shell.run(
                    sid,
                    "systemctl stop matriarch; rm -r \"$DATA\"/version-2; mv \"$DATA\"/version-2.* \"$DATA\"/version-2");
        }
        for (int sid = 1; sid <= 3; sid++) {
            shell.run(sid, "systemctl start matriarch");
        }
        assertThat(servedChildren()).containsExactlyInAnyOrder("kept", "later");
    }
}

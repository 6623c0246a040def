package io.matriarch.cli.restore;

import static io.matriarch.cli.restore.Restores.SUPERUSER;
import static io.matriarch.cli.restore.Restores.address;
import static io.matriarch.cli.restore.Restores.auth;
import static io.matriarch.cli.restore.Restores.get;
import static io.matriarch.cli.restore.Restores.put;
import static io.matriarch.cli.restore.Restores.restore;
import static io.matriarch.cli.restore.Restores.run;
import static io.matriarch.cli.restore.Restores.superuser;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.backup.BackupCommand;
import io.matriarch.cli.ensemble.StatusCommand;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import io.matriarch.wire.Zxid;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A long wait for old leases is predicted, named by the commands that it blocks, and can be ended. */
@Timeout(120)
@SuppressWarnings("try") // ZooKeeper.close can be interrupted
@VerifyTier
class LeaseWaitInProgressTest {
    private static final int SESSION_MILLIS = 1_800_000;
    private static final String LENGTH = SESSION_MILLIS + " ms";
    private static final String WAY_OUT = "restore --end-wait";
    private static final String[] LIMITS = {"minSessionTimeout=" + SESSION_MILLIS, "maxSessionTimeout=" + SESSION_MILLIS
    };

    @TempDir
    private Path directory;

    private static void lock(ZooKeeper client) throws Exception {
        client.create("/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    }

    private static List<Object> target(String servers, MatriarchServer leader) {
        return List.of("--servers", servers, "--admin", "http://127.0.0.1:" + leader.adminPort());
    }

    /** Returns a new data directory with a restricted znode and a wait. */
    private Path restoredOffline() throws Exception {
        Path data = directory.resolve("data");
        Path restored = directory.resolve("restored");
        try (MatriarchServer server = Restores.server(data, LIMITS);
                ZooKeeper owner = superuser(address(server))) {
            lock(owner);
            Zxid point = put(owner, "/app", "kept", ZooDefs.Ids.READ_ACL_UNSAFE);
            restore("--from", data, "--at", point, "--epoch", 8, "--data-dir", restored, "--yes")
                    .succeeded();
        }
        return restored;
    }

    @Test
    void theDryRunStatesTheLength() throws Exception {
        Path data = directory.resolve("data");
        try (MatriarchServer server = Restores.server(data, LIMITS);
                ZooKeeper owner = superuser(address(server))) {
            List<Object> dryRun =
                    List.of("--from", data, "--at", put(owner, "/app", ""), target(address(server), server));
            assertThat(restore(dryRun).succeeded().text()).contains("no wait").doesNotContain(LENGTH);
            lock(owner);
            assertThat(restore(dryRun).succeeded().text()).contains(LENGTH, "--no-wait");
        }
    }

    @Test
    void onlyAnAdministratorEndsIt_alsoAfterAnOfflineRestoreAndARestart() throws Exception {
        Path restored = restoredOffline();
        Restores.server(restored).close();
        try (MatriarchServer server = Restores.server(restored, "admin.restore.enabled=false")) {
            List<Object> end = List.of("--end-wait", target(address(server), server));
            restore(end, "--yes").failedWith("403", "--auth");
            assertThat(restore(end, auth(directory, SUPERUSER)).succeeded().text())
                    .contains(LENGTH, "Dry run");
            assertThat(server.status().sessionCount()).isOne();

            assertThat(restore(end, auth(directory, SUPERUSER), "--yes")
                            .succeeded()
                            .text())
                    .contains("Ended");
            assertThat(restore(end, auth(directory, SUPERUSER), "--yes")
                            .succeeded()
                            .text())
                    .contains("No wait");
        }
        try (MatriarchServer server = Restores.server(restored);
                ZooKeeper client = superuser(address(server))) {
            assertThat(get(client, "/app")).isEqualTo("kept");
        }
    }

    @Test
    void aRestoreNamesIt() throws Exception {
        try (MatriarchServer server = Restores.server(restoredOffline())) {
            List<Object> source = List.of("--from", directory.resolve("data"), "--at", "latest");
            Restores.Outcome outcome =
                    restore(source, target(address(server), server), "--no-wait", "--timeout", 3, "--yes");
            outcome.failedWith("Warning: the servers accept no new session", LENGTH, WAY_OUT);
            assertThat(outcome.text()).doesNotContain("TLS");
        }
    }

    @Test
    void aBackupNamesIt() throws Exception {
        try (MatriarchServer server = Restores.server(restoredOffline())) {
            Restores.Outcome outcome = run(
                    new BackupCommand(), "--servers", address(server), "--to", directory.resolve("b"), "--timeout", 1);
            outcome.failedWith("warning: the servers accept no new session", LENGTH, WAY_OUT);
            assertThat(outcome.text()).doesNotContain("TLS");
        }
    }

    @Test
    void statusNamesIt_andEndingItReleasesTheWaitingRestoreAndAllServers() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.builder()
                        .servers(3)
                        .directory(directory.resolve("ensemble"))
                        .settings(config -> config.admin(AdminSettings.at("127.0.0.1", 0))
                                .sessionTimeouts(SESSION_MILLIS, SESSION_MILLIS))
                        .directConnections()
                        .start();
                ZooKeeper owner = superuser(ensemble.connectString())) {
            String servers = ensemble.connectString();
            Zxid point = put(owner, "/app", "");
            lock(owner);
            TestServer leader = ensemble.leader();
            CompletableFuture<MatriarchServer> waiting = new CompletableFuture<>();
            for (TestServer each : ensemble.servers()) {
                MatriarchServer running = each.server().orElseThrow();
                running.addTraceListener(event -> {
                    if (event instanceof TraceEvent.LeaseWaitStarted) {
                        waiting.complete(running);
                    }
                });
            }
            List<Object> online = List.of(
                    List.of("--from", leader.dataDir(), "--at", point, "--save-dir", directory, "--yes"),
                    target(servers, leader.server().orElseThrow()));
            CompletableFuture<Restores.Outcome> command =
                    CompletableFuture.supplyAsync(() -> restore(online), task -> new Thread(task).start());
            CompletableFuture.anyOf(waiting, command).get();
            assertThat(command).isNotDone();

            assertThat(run(new StatusCommand(), "--servers", servers, "--json").text())
                    .contains(LENGTH)
                    .containsOnlyOnce(WAY_OUT);
            restore("--end-wait", target(servers, waiting.get()), "--yes").succeeded();

            assertThat(command.get().succeeded().text()).contains(LENGTH, "Restored");
            for (String server : servers.split(",", -1)) {
                superuser(server).close();
            }
            assertThat(run(new StatusCommand(), "--servers", servers).text()).doesNotContain("leases");
        }
    }

    @Test
    void endWaitTakesNoSource_andARestoreNeedsOne() {
        assertThat(restore("--end-wait", "--servers", "127.0.0.1:24400", "--from", directory))
                .satisfies(outcome -> assertThat(outcome.exit()).isEqualTo(2))
                .satisfies(outcome -> assertThat(outcome.text()).contains("--from does not apply"));
        assertThat(restore("--at", "latest", "--data-dir", directory).exit()).isEqualTo(2);
    }
}

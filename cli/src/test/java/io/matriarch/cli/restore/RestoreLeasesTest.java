package io.matriarch.cli.restore;

import static io.matriarch.cli.restore.Restores.address;
import static io.matriarch.cli.restore.Restores.put;
import static io.matriarch.cli.restore.Restores.restore;
import static io.matriarch.cli.restore.Restores.superuser;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.backup.archive.Archive;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import io.matriarch.wire.Zxid;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A restore lets the leases of the former sessions run out. */
@Timeout(120)
@SuppressWarnings("try") // ZooKeeper.close can be interrupted
@VerifyTier
class RestoreLeasesTest {
    private static final int SESSION_MILLIS = 4_000;
    private static final String[] LIMITS = {"minSessionTimeout=" + SESSION_MILLIS, "maxSessionTimeout=" + SESSION_MILLIS
    };

    @TempDir
    private Path directory;

    private static void lock(ZooKeeper client) throws Exception {
        client.create("/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    /** Takes the lock with the first session that the servers grant. */
    private static void lockAgain(String servers) throws Exception {
        CompletableFuture<Void> connected = new CompletableFuture<>();
        try (ZooKeeper rival = new ZooKeeper(servers, 60_000, event -> connected.complete(null))) {
            connected.get();
            lock(rival);
        }
    }

    private String online(Path from, Zxid point, String servers, MatriarchServer leader) {
        List<Object> target = List.of("--servers", servers, "--admin", "http://127.0.0.1:" + leader.adminPort());
        return restore("--from", from, "--at", point, target, "--save-dir", directory.resolve("saved"), "--yes")
                .succeeded()
                .text();
    }

    @Test
    void online_theCommandExplainsTheWait_andReturnsAfterIt() throws Exception {
        Path data = directory.resolve("data");
        try (MatriarchServer server = Restores.server(data, LIMITS);
                ZooKeeper owner = superuser(address(server))) {
            Zxid point = put(owner, "/app", "");
            lock(owner);
            long beganNanos = System.nanoTime();

            String text = online(data, point, address(server), server);

            assertThat(millisSince(beganNanos)).isGreaterThanOrEqualTo(SESSION_MILLIS);
            assertThat(text)
                    .contains(SESSION_MILLIS + " ms", "leases", "Restored")
                    .doesNotContain("does not wait");
            lockAgain(address(server));
        }
    }

    @Test
    void online_theWaitAndTheCommandSurviveTheLeader() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.builder()
                        .servers(3)
                        .directory(directory.resolve("ensemble"))
                        .settings(config -> config.admin(AdminSettings.at("127.0.0.1", 0))
                                .sessionTimeouts(SESSION_MILLIS, SESSION_MILLIS))
                        .directConnections()
                        .start();
                ZooKeeper owner = superuser(ensemble.connectString())) {
            Zxid point = put(owner, "/app", "");
            lock(owner);
            TestServer leader = ensemble.leader();
            MatriarchServer running = leader.server().orElseThrow();
            CompletableFuture<Void> waiting = new CompletableFuture<>();
            running.addTraceListener(event -> {
                if (event instanceof TraceEvent.LeaseWaitStarted) {
                    waiting.complete(null);
                }
            });
            CompletableFuture<String> command = CompletableFuture.supplyAsync(
                    () -> online(leader.dataDir(), point, ensemble.connectString(), running),
                    task -> new Thread(task).start());
            CompletableFuture.anyOf(waiting, command).get();
            long beganNanos = System.nanoTime();

            leader.kill();
            lockAgain(ensemble.connectString());

            assertThat(millisSince(beganNanos)).isGreaterThanOrEqualTo(SESSION_MILLIS);
            assertThat(command.get()).contains("did not confirm", "Restored");
        }
    }

    @Test
    void dataDir_theNewServerWaitsForOwnersThatTheSourceLacks() throws Exception {
        Path data = directory.resolve("data");
        Path restored = directory.resolve("restored");
        try (MatriarchServer server = Restores.server(data, LIMITS);
                ZooKeeper owner = superuser(address(server))) {
            Zxid point = put(owner, "/app", "");
            lock(owner);
            restore("--from", data, "--at", point, "--epoch", 8, "--data-dir", restored, "--yes")
                    .succeeded();
        }

        long beganNanos = System.nanoTime();
        try (MatriarchServer server = Restores.server(restored, LIMITS)) {
            lockAgain(address(server));
            assertThat(millisSince(beganNanos)).isGreaterThanOrEqualTo(SESSION_MILLIS);
        }
    }

    @Test
    void dataDir_theNewServerWaits_unlessTheOperatorSkipsThat() throws Exception {
        Path data = directory.resolve("data");
        Path skipped = directory.resolve("skipped");
        Path restored = directory.resolve("restored");
        try (MatriarchServer server = Restores.server(data, LIMITS);
                ZooKeeper owner = superuser(address(server))) {
            lock(owner);
            List<Object> source = List.of("--from", data, "--at", put(owner, "/app", ""), "--epoch", 8, "--yes");
            restore(source, "--data-dir", skipped, "--no-wait").succeeded();
            assertThat(restore(source, "--data-dir", restored).succeeded().text())
                    .contains(SESSION_MILLIS + " ms", "--no-wait");
        }
        assertThat(LeaseWait.isInProgress(Archive.open(skipped).load(Zxid.of(8, 0))))
                .isFalse();

        long beganNanos = System.nanoTime();
        try (MatriarchServer server = Restores.server(restored, "tickTime=100")) {
            lockAgain(address(server));
            assertThat(millisSince(beganNanos)).isGreaterThanOrEqualTo(SESSION_MILLIS);
        }
    }
}

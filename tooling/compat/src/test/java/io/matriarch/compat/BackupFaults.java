package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ProcessSignal;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.load.RequestGenerator;
import io.matriarch.harness.load.Swarm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills and pauses a real backup process, and measures what a backup of 1,000,000 znodes costs. */
@Timeout(900)
class BackupFaults {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final Duration BOUND = Duration.ofMinutes(5);
    private static final int CLIENTS = 10;

    /** Each round has 250,000 writes without a backup and as many with one. */
    private static final int ROUNDS = Integer.getInteger("matriarch.rounds", 4);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void killsAtRandomPoints_leaveAValidBackup(boolean isZooKeeper) throws Exception {
        EnsembleProcess ensemble =
                start("kills-" + isZooKeeper, isZooKeeper ? Flavor.APACHE : Servers.underTest(), 256);
        Path root = directory.resolve("backup");
        String[] options = {"--servers", ensemble.connectString(), "--snapshot-every", "1ms", "--retain", "5s"};
        Random random = new Random(Long.getLong("matriarch.seed", 1));
        try (Writer writer = new Writer(ensemble.connectString(), "/writer")) {
            for (int round = 0; round < 12; round++) {
                try (BackupProcess backup = new BackupProcess(root, options)) {
                    if (round % 3 != 2) {
                        backup.awaitCurrent();
                    }
                    assertThat(backup.process().waitFor(random.nextInt(1500), TimeUnit.MILLISECONDS))
                            .as(backup.text())
                            .isFalse();
                    backup.process().destroyForcibly().waitFor();
                    backup.verify();
                }
            }
            writer.stopWriting();
            try (BackupProcess backup = new BackupProcess(root, options)) {
                backup.awaitCurrent();
                assertThat(backup.childrenInZooKeeper(SERVERS, "/writer")).isEqualTo(writer.count());
            }
        }
        ensemble.close();
    }

    @Test
    void pausedBackup_isDroppedAndRecovers() throws Exception {
        EnsembleProcess ensemble = start("paused", Servers.underTest(), 64);
        ServerProcess leader = ensemble.leader();
        try (BackupProcess backup =
                        new BackupProcess(directory.resolve("backup"), "--servers", ensemble.connectString());
                Swarm swarm = new Swarm(List.of(leader.clientAddress()), 1, 1 << 20)) {
            backup.awaitCurrent();
            ProcessSignal.STOP.sendTo(backup.process().pid());
            swarm.serve(RequestGenerator.create("/big", 0), 1, BOUND);
            // Three times the leader's heap.
            swarm.serve(RequestGenerator.write("/big", 100_000), 2_000, 4, BOUND);
            // The leader sends a backlog from its log, so it drops the backup only for its silence.
            await().atMost(BOUND)
                    .untilAsserted(() -> assertThat(leader.log()).content().contains("is disconnected from a backup"));
            assertThat(ensemble.leader()).isSameAs(leader);

            ProcessSignal.CONT.sendTo(backup.process().pid());
            backup.awaitCurrent();
            backup.verify();
            assertThat(backup.text()).contains("lost the leader");
        }
        ensemble.close();
    }

    /** Prints the cost of a backup. The backup has the heap of a server. */
    @Test
    void millionZnodesAndTransactions_fitAServersHeap() throws Exception {
        int heapMegabytes = 384;
        EnsembleProcess ensemble = start("million", Servers.underTest(), heapMegabytes);
        Path root = directory.resolve("backup");
        RequestGenerator write = RequestGenerator.mix("/p0", 1000, 100, 10);
        try (Swarm swarm = new Swarm(List.of(ensemble.leader().clientAddress()), CLIENTS, 1 << 20)) {
            swarm.serve(RequestGenerator.createEach("/p"), 1, BOUND);
            swarm.serve(RequestGenerator.createChildren("/p", 250, 100), 400, BOUND);
            swarm.serve(write, 10_000, 64, BOUND);
            double[] perSecond = new double[2];
            for (int round = 0; round < ROUNDS; round++) {
                perSecond[0] += 250_000 * 1000 / (double) ROUNDS / swarm.serve(write, 25_000, 64, BOUND);
                long startNanos = System.nanoTime();
                try (BackupProcess backup =
                        new BackupProcess(root, heapMegabytes, "--servers", ensemble.connectString())) {
                    backup.awaitCurrent();
                    double startSeconds = (System.nanoTime() - startNanos) / 1e9;
                    Duration cpu = backup.process().info().totalCpuDuration().orElseThrow();
                    Duration leaderCpu = ensemble.leader().cpuTime();
                    perSecond[1] += 250_000 * 1000 / (double) ROUNDS / swarm.serve(write, 25_000, 64, BOUND);
                    System.out.printf(
                            "current after %.1f s; for 250,000 writes: backup %d ms CPU, leader %d ms CPU; backup %s, leader %s%n",
                            startSeconds,
                            backup.process()
                                    .info()
                                    .totalCpuDuration()
                                    .orElseThrow()
                                    .minus(cpu)
                                    .toMillis(),
                            ensemble.leader().cpuTime().minus(leaderCpu).toMillis(),
                            peakMemory(backup.process().pid()),
                            peakMemory(ensemble.leader().pid()));
                }
            }
            System.out.printf("writes/s: %.0f without a backup, %.0f with one%n", perSecond[0], perSecond[1]);
        }
        long startNanos = System.nanoTime();
        try (BackupProcess backup = new BackupProcess(
                root, heapMegabytes, "--servers", ensemble.connectString(), "--snapshot-every", "1s")) {
            backup.awaitCurrent();
            backup.process().destroy();
            backup.process().waitFor();
            System.out.printf("periodic snapshot: %.1f s%n", (System.nanoTime() - startNanos) / 1e9);
            ensemble.close();
            startNanos = System.nanoTime();
            System.out.printf(
                    "%s%nverified in %.1f s%n%s",
                    backup.verify(), (System.nanoTime() - startNanos) / 1e9, backup.text());
            assertThat(backup.text()).doesNotContain("heap");
        }
    }

    private static String peakMemory(long pid) throws Exception {
        Path status = Path.of("/proc/" + pid + "/status");
        return Files.exists(status)
                ? Files.readAllLines(status).stream()
                        .filter(line -> line.startsWith("VmHWM"))
                        .findFirst()
                        .orElse("")
                : "";
    }

    private static EnsembleProcess start(String name, Flavor flavor, int heapMegabytes) {
        EnsembleProcess ensemble = SERVERS.create(
                name, Collections.nCopies(3, flavor), options -> options.withHeapMegabytes(heapMegabytes));
        ensemble.startAll(BOUND);
        return ensemble;
    }
}

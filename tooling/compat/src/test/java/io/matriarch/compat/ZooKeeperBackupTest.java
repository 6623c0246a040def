package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/matriarch backup --follow} on ZooKeeper servers. */
@Timeout(300)
@VerifyTier
class ZooKeeperBackupTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    @Test
    void singleBackups_fetchOnlyTheMissingTransactions(@TempDir Path directory) throws Exception {
        EnsembleProcess ensemble = SERVERS.start("single", List.of(Flavor.APACHE, Flavor.APACHE));
        String[] backUp = {"backup", "--json", "--servers", ensemble.connectString(), "--to", directory + "/backup"};
        assertThat(CommandRun.of(backUp).text()).contains("\"tree\"");
        assertThat(CommandRun.of(backUp).text())
                .contains("\"resumed\"", "\"finished\"")
                .doesNotContain("\"tree\"");
        ensemble.close();
    }

    @Test
    void follow_holdsEveryWriteAcrossALeaderChangeAndAKill(@TempDir Path directory) throws Exception {
        EnsembleProcess ensemble =
                SERVERS.create("apache", List.of(Flavor.APACHE, Flavor.APACHE), UnaryOperator.identity());
        ensemble.startAll(Clients.SERVING_BOUND);
        Path root = directory.resolve("backup");
        String[] options = {"--servers", ensemble.connectString(), "--snapshot-every", "2s"};
        try (Writer writer = new Writer(ensemble.connectString(), "/writer")) {
            try (BackupProcess backup = new BackupProcess(root, options)) {
                backup.awaitCurrent();
                ServerProcess leader = ensemble.leader();
                leader.kill();
                leader.start();
                ensemble.awaitServing(Clients.SERVING_BOUND);
                backup.awaitCurrent();
                writer.stopWriting();
            }
            try (BackupProcess backup = new BackupProcess(root, options)) {
                backup.awaitCurrent();

                assertThat(backup.verify()).doesNotContain("warning");
                assertThat(backup.text()).contains("resumed after");
                assertThat(backup.childrenInZooKeeper(SERVERS, "/writer")).isEqualTo(writer.count());
            }
        }
    }
}

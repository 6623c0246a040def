package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.ensemble.ServerStatus;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One Matriarch voter with the highest id and {@code matriarch.leader.stands=false}, among two ZooKeeper servers (ELECTION-3.13). */
@Timeout(600)
class DecliningVoterMatrix {
    private static final Duration BOUND = Duration.ofSeconds(90);

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    @Test
    void itLeadsOnlyWhileTheQuorumNeedsThat() throws Exception {
        EnsembleProcess ensemble = SERVERS.create(
                "declining",
                List.of(Flavor.APACHE, Flavor.APACHE, Servers.underTest()),
                options -> options.withSetting("matriarch.leader.stands", "false"));
        ServerProcess declining = ensemble.server(3);
        ensemble.startAll();
        awaitLeadershipOfZooKeeper(ensemble);

        // Both survivors have the same history, and the higher id would win. Before the first transaction, their last
        // zxids can differ.
        Clients.close(Clients.connect(ensemble.connectString()));
        await("the same last zxid")
                .atMost(BOUND)
                .until(() -> ensemble.servers().stream()
                                .map(server -> server.status().orElseThrow().zxid())
                                .distinct()
                                .count()
                        == 1);
        ServerProcess killed = ensemble.leader();
        killed.kill();
        await("the other ZooKeeper server to lead").atMost(BOUND).until(() -> leads(ensemble.server(3 - killed.sid())));
        killed.start();
        ensemble.awaitServing(BOUND);

        // An epoch without any transaction.
        makeItTheOnlyCandidate(ensemble).start();
        awaitLeadershipOfZooKeeper(ensemble);

        ServerProcess absent = makeItTheOnlyCandidate(ensemble);
        try (Writer writer = new Writer(ensemble.connectString(), "/written", Duration.ofMillis(1))) {
            absent.start();
            awaitLeadershipOfZooKeeper(ensemble);
            int before = writer.count();
            await("writes").atMost(BOUND).until(() -> writer.count() > before);
            writer.stopWriting();

            ZooKeeper reader = Clients.connect(ensemble.leader().connectString());
            try {
                assertThat(reader.getChildren("/written", false)).containsAll(writer.acknowledgedNames());
            } finally {
                Clients.close(reader);
            }
            assertThat(writer.hasKeptSession()).isTrue();
        }
        assertThat(Files.readString(declining.log())).contains("the other servers can elect a leader");
    }

    /** Leaves server 3 with a ZooKeeper server that lacks a transaction. Returns the other ZooKeeper server, which is stopped. */
    private static ServerProcess makeItTheOnlyCandidate(EnsembleProcess ensemble) {
        ServerProcess leader = ensemble.leader();
        ServerProcess behind = ensemble.server(3 - leader.sid());
        behind.kill();
        Clients.close(Clients.connect(leader.connectString()));
        leader.kill();
        behind.start();
        await("server 3 to lead").atMost(BOUND).until(() -> leads(ensemble.server(3)));
        ensemble.awaitServing(BOUND);
        return leader;
    }

    private static void awaitLeadershipOfZooKeeper(EnsembleProcess ensemble) {
        await("a ZooKeeper server to lead")
                .atMost(BOUND)
                .until(() -> leads(ensemble.server(1)) || leads(ensemble.server(2)));
        ensemble.awaitServing(BOUND);
    }

    private static boolean leads(ServerProcess server) {
        return server.status().filter(ServerStatus::isLeader).isPresent();
    }
}

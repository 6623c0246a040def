package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The lead passes on while clients write: by a wish, because a leader stops, because it falls silent. Nobody is told an error that it
 * was not told before: while the lead is handed over no connection is lost.
 */
@Timeout(180)
class PlannedChangesMatrix {
    /** Far below syncLimit ticks, and far above what it takes on an idle machine. */
    private static final int SILENCE_MILLIS = 4_000;

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static EnsembleProcess ensemble(String name, List<Flavor> flavors) {
        return SERVERS.start(name, flavors);
    }

    /** One writer through each server, which stay with that server. */
    private static List<Writer> writers(EnsembleProcess ensemble, List<ServerProcess> servers) throws Exception {
        List<Writer> writers = new ArrayList<>();
        for (ServerProcess server : servers) {
            writers.add(new Writer(server.connectString(), "/writer-" + server.sid()));
        }
        Writer.awaitWrites(writers, 50, Clients.SERVING_BOUND);
        assertThat(ensemble.servers()).hasSizeGreaterThan(2);
        return writers;
    }

    private static void awaitLeader(ServerProcess server) {
        await("server " + server.sid() + " leads")
                .atMost(Clients.SERVING_BOUND)
                .until(() -> server.status().filter(status -> status.isLeader()).isPresent());
    }

    private static void tell(String what, List<Writer> writers) {
        for (Writer writer : writers) {
            System.out.println(what + ": slowest write of " + writer.path() + " " + writer.longestMillis() + " ms, "
                    + writer.losses() + " lost connections, " + writer.count() + " writes");
        }
    }

    @Test
    void aChosenServerLeadsAndNoClientLosesItsConnection() throws Exception {
        EnsembleProcess ensemble = ensemble("wish", Collections.nCopies(3, Flavor.MATRIARCH));
        List<Writer> writers = writers(ensemble, ensemble.servers());
        for (int i = 0; i < 4; i++) {
            ServerProcess target = ensemble.follower();
            ServerProcess asked = ensemble.server(1 + i % 3);
            CommandRun run = CommandRun.of(
                    "ensemble",
                    "transfer-leader",
                    "--to",
                    Integer.toString(target.sid()),
                    "--servers",
                    asked.connectString());
            System.out.println(run.text());
            assertThat(run.exit()).as(run.text()).isZero();
            awaitLeader(target);
            Writer.awaitWrites(writers, 50, Clients.SERVING_BOUND);
        }
        tell("transfer", writers);
        assertThat(writers).allSatisfy(writer -> assertThat(writer.losses()).isZero());
        assertThat(writers).allSatisfy(writer -> assertThat(writer.reconnects()).isZero());
        writers.forEach(Writer::close);
    }

    @Test
    void aLeaderThatStopsHandsOverAndClientsOfTheOthersNoticeNothing() throws Exception {
        EnsembleProcess ensemble = ensemble("stop", Collections.nCopies(3, Flavor.MATRIARCH));
        ServerProcess leader = ensemble.leader();
        List<ServerProcess> others =
                ensemble.servers().stream().filter(server -> server != leader).toList();
        List<Writer> writers = writers(ensemble, others);
        leader.stop();
        Writer.awaitWrites(writers, 50, Clients.SERVING_BOUND);
        tell("stop", writers);
        assertThat(writers).allSatisfy(writer -> assertThat(writer.losses()).isZero());
        assertThat(Files.readString(leader.log())).contains("asked to stop");
        writers.forEach(Writer::close);
    }

    @Test
    void aPausedLeaderIsReplacedLongBeforeSyncLimitAndComesBackAsAFollower() throws Exception {
        EnsembleProcess ensemble = ensemble("pause", Collections.nCopies(3, Flavor.MATRIARCH));
        ServerProcess leader = ensemble.leader();
        List<ServerProcess> others =
                ensemble.servers().stream().filter(server -> server != leader).toList();
        List<Writer> writers = writers(ensemble, others);
        leader.pause();
        Writer.awaitWrites(writers, 50, Clients.SERVING_BOUND);
        tell("pause", writers);
        leader.resume();
        assertThat(writers)
                .allSatisfy(writer -> assertThat(writer.longestMillis()).isLessThan(SILENCE_MILLIS));
        // It says that it leads until it has found out that nobody follows; it answers no client meanwhile.
        await("server " + leader.sid() + " follows")
                .atMost(Clients.SERVING_BOUND)
                .until(() ->
                        leader.status().filter(status -> status.isFollower()).isPresent());
        assertThat(ensemble.leader()).isNotSameAs(leader);
        writers.forEach(Writer::close);
    }

    /** Ours say in their first word that they know heartbeats and hand-overs; an Apache server takes no notice, and is sent nothing new. */
    @Test
    void anApacheMemberIsNotDisturbedByAnyOfIt() throws Exception {
        EnsembleProcess ensemble = ensemble("mixed", List.of(Flavor.APACHE, Flavor.MATRIARCH, Flavor.MATRIARCH));
        ServerProcess apache = ensemble.server(1);
        ServerProcess leader = ensemble.leader();
        assertThat(leader.flavor()).isEqualTo(Flavor.MATRIARCH);
        ServerProcess target = ensemble.server(leader.sid() == 2 ? 3 : 2);
        List<Writer> writers = writers(ensemble, List.of(apache, target));
        CommandRun refused =
                CommandRun.of("ensemble", "transfer-leader", "--to", "1", "--servers", target.connectString());
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.text()).contains("server 1 cannot become the leader");
        CommandRun run = CommandRun.of(
                "ensemble",
                "transfer-leader",
                "--to",
                Integer.toString(target.sid()),
                "--servers",
                target.connectString());
        System.out.println(run.text());
        assertThat(run.exit()).as(run.text()).isZero();
        awaitLeader(target);
        Writer.awaitWrites(writers, 50, Clients.SERVING_BOUND);
        tell("mixed", writers);
        await("Apache's server follows")
                .atMost(Duration.ofSeconds(30))
                .until(() -> apache.status().isPresent());
        assertThat(Files.readString(apache.log())).doesNotContain("nknown packet");
        writers.forEach(Writer::close);
    }
}

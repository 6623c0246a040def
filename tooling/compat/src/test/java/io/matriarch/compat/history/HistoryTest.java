package io.matriarch.compat.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.Clients;
import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.junit.VerifyTier;
import io.matriarch.sim.history.HistoryReport;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Clients that ask at random while leaders and followers are killed are shown nothing that CLIENT-13 and CLIENT-16 forbid. More kills with
 * {@code -Dhistory.kills=N}; the seed is {@code -Dhistory.seed=N}.
 */
@Timeout(600)
@VerifyTier
class HistoryTest {
    private static final int CLIENTS = 5;
    private static final int REPLIES_BETWEEN_KILLS = 150;
    private static final int KILLS = Integer.getInteger("history.kills", 3);
    private static final long SEED = Long.getLong("history.seed", 1);

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    @Test
    void ofMatriarch() throws Exception {
        judge(SERVERS, "ours", List.of(Servers.underTest(), Servers.underTest(), Servers.underTest()));
    }

    static void judge(Servers servers, String name, List<Flavor> flavors) throws Exception {
        EnsembleProcess ensemble = servers.start(name, flavors);
        List<InetSocketAddress> addresses =
                ensemble.servers().stream().map(ServerProcess::clientAddress).toList();
        Set<InetSocketAddress> apaches = ensemble.servers().stream()
                .filter(server -> server.flavor() == Flavor.APACHE)
                .map(ServerProcess::clientAddress)
                .collect(Collectors.toSet());
        try (JudgedClients clients = JudgedClients.startAmong(apaches, "/history", CLIENTS, addresses, SEED)) {
            for (int kill = 0; kill < KILLS; kill++) {
                clients.awaitReplies(REPLIES_BETWEEN_KILLS);
                ServerProcess victim = kill % 2 == 0 ? ensemble.leader() : ensemble.follower();
                victim.kill();
                clients.awaitReplies(REPLIES_BETWEEN_KILLS);
                victim.start();
                ensemble.awaitServing(Clients.SERVING_BOUND);
            }
            clients.awaitReplies(REPLIES_BETWEEN_KILLS);
            HistoryReport report = clients.judge();
            System.out.println("history of " + flavors + ", seed " + SEED + ", kills " + KILLS + ": " + report);
            assertThat(report.acknowledgedWrites()).isGreaterThan(REPLIES_BETWEEN_KILLS * KILLS);
            assertThat(report.events()).isGreaterThan(KILLS);
            assertThat(clients.reconnects()).isPositive();
        }
    }
}

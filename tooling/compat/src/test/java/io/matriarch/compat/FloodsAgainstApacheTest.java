package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The same floods come to Apache's server and to ours, with the same settings: the same clients are refused (CLIENT-17). */
@Timeout(120)
@VerifyTier
class FloodsAgainstApacheTest {
    private static final int TOKENS = 5;
    private static final int LARGE_BYTES = 10_000;

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static List<ServerProcess> both(String name, UnaryOperator<EnsembleOptions> options) {
        List<ServerProcess> servers = new ArrayList<>();
        for (Flavor flavor : List.of(Flavor.APACHE, Servers.underTest())) {
            EnsembleProcess ensemble = SERVERS.start(name + "-" + servers.size(), List.of(flavor), options);
            servers.add(ensemble.server(1));
        }
        return servers;
    }

    @Test
    void connectionsBeyondTheTokens_areClosed() throws IOException {
        for (ServerProcess server : both(
                "tokens",
                options -> options.withSetting("connection_throttle_tokens", String.valueOf(TOKENS))
                        .withSetting("connection_throttle_fill_time", "600000"))) {
            List<RawConnection> clients = new ArrayList<>();
            int served = 0;
            for (int i = 0; i < 2 * TOKENS; i++) {
                RawConnection client = new RawConnection(server.clientAddress());
                clients.add(client);
                served += client.openSession(10_000) == null ? 0 : 1;
            }
            for (RawConnection client : clients) {
                client.close();
            }
            assertThat(served).as("%s", server).isEqualTo(TOKENS);
            assertThat(metric(server, "zk_connection_rejected"))
                    .as("%s", server)
                    .isEqualTo(TOKENS);
            assertThat(metric(server, "zk_max_connection_token_deficit"))
                    .as("%s", server)
                    .isEqualTo(TOKENS);
        }
    }

    @Test
    void aLargeRequestTooMany_closesItsConnection() throws Exception {
        for (ServerProcess server : both(
                "large",
                options -> options.withSetting("largeRequestThreshold", "1000")
                        .withSetting("largeRequestMaxBytes", String.valueOf(LARGE_BYTES)))) {
            ZooKeeper client = Clients.connect(server.connectString());
            client.create("/large", new byte[LARGE_BYTES / 2], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            String outcome = "none";
            try {
                client.setData("/large", new byte[LARGE_BYTES], -1);
            } catch (KeeperException e) {
                outcome = e.code().name();
            }
            assertThat(outcome).as("%s", server).isEqualTo("CONNECTIONLOSS");
            assertThat(metric(server, "zk_large_requests_rejected"))
                    .as("%s", server)
                    .isPositive();
            Clients.close(client);
        }
    }

    private static long metric(ServerProcess server, String name) throws IOException {
        return (long) Double.parseDouble(FourLetterWord.monitor(server.clientAddress(), Clients.SERVING_BOUND)
                .get(name));
    }
}

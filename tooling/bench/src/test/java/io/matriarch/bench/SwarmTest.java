package io.matriarch.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.load.RequestGenerator;
import io.matriarch.harness.load.ShortSession;
import io.matriarch.harness.load.Swarm;
import io.matriarch.junit.ReleaseTier;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a swarm says that it did, Apache's server must have seen. */
@ReleaseTier
class SwarmTest {
    private static final Duration BOUND = Duration.ofSeconds(30);
    private static final int CLIENTS = 20;

    @TempDir
    Path directory;

    @Test
    void theServerCountsWhatTheSwarmDid() throws IOException {
        EnsembleOptions options =
                EnsembleOptions.of(directory, Flavor.APACHE, 1).withJvmFlag("-XX:TieredStopAtLevel=1");
        try (EnsembleProcess ensemble = EnsembleProcess.start(options)) {
            InetSocketAddress server = ensemble.server(1).clientAddress();
            try (Swarm writer = new Swarm(List.of(server), 1, 64 * 1024);
                    Swarm swarm = new Swarm(List.of(server), CLIENTS)) {
                writer.serve(RequestGenerator.create("/crowd", 0), 1, BOUND);
                writer.serve(RequestGenerator.createEach("/tree"), 1, BOUND);
                writer.serve(RequestGenerator.createChildren("/tree", 50, 100), 4, BOUND);
                swarm.serve(RequestGenerator.join("/crowd"), 2, BOUND);
                String seen = FourLetterWord.send(server, "mntr", BOUND);
                assertThat(seen)
                        .contains("zk_ephemerals_count\t" + CLIENTS)
                        .contains("zk_watch_count\t" + CLIENTS)
                        .contains("zk_num_alive_connections\t" + (CLIENTS + 2));
                // What a server begins with are 5 znodes and the root.
                assertThat(seen).contains("zk_znode_count\t" + (5 + 2 + 200 + CLIENTS));

                swarm.serve(RequestGenerator.watch("/crowd"), 1, BOUND);
                writer.serve(RequestGenerator.write("/crowd", 0), 1, BOUND);
                swarm.awaitNotifications(1, BOUND);

                swarm.leave();
                swarm.serve(RequestGenerator.join("/crowd"), 2, BOUND);
                assertThat(FourLetterWord.send(server, "mntr", BOUND)).contains("zk_ephemerals_count\t" + CLIENTS);

                long answers = swarm.load(
                                RequestGenerator.syncAndRead("/crowd"), 1, Duration.ZERO, Duration.ofMillis(200))
                        .latencies()
                        .getTotalCount();
                assertThat(answers).isPositive();
                ShortSession.use(server, 1);
                assertThat(FourLetterWord.send(server, "mntr", BOUND)).contains("zk_ephemerals_count\t" + CLIENTS);
                assertThatThrownBy(() -> swarm.serve(RequestGenerator.read("/missing"), 1, BOUND))
                        .hasMessage("a request was refused with error -101");
            }
        }
    }
}

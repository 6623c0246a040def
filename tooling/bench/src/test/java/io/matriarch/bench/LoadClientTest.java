package io.matriarch.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.ensemble.TlsSetup;
import io.matriarch.harness.load.HandshakeLoad;
import io.matriarch.harness.load.Load;
import io.matriarch.harness.load.LoadClient;
import io.matriarch.harness.load.LoadResult;
import io.matriarch.harness.load.Outage;
import io.matriarch.harness.load.OutageProbe;
import io.matriarch.junit.ReleaseTier;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The load client must do what it counts: the server's own counters and tree are the witnesses. */
@ReleaseTier
class LoadClientTest {
    private static final Duration BOUND = Duration.ofSeconds(20);

    @TempDir
    Path directory;

    @Test
    void everyAnswerCountedWasGivenByTheServer() throws IOException {
        try (EnsembleProcess ensemble = EnsembleProcess.start(oneServer());
                LoadClient client = new LoadClient(addresses(ensemble), 3, 8, 1024)) {
            ServerProcess server = ensemble.server(1);
            long zxidBefore = server.awaitServing(BOUND).zxid();

            LoadResult writes = client.run(new Load(Load.Kind.WRITE, 16), Duration.ZERO, Duration.ofMillis(500));

            // Writes that were under way when the time was up are carried out, but not counted.
            long written = server.awaitServing(BOUND).zxid() - zxidBefore;
            assertThat(writes.errors()).isZero();
            assertThat(writes.latencies().getTotalCount()).isBetween(written - 3 * 16, written);

            LoadResult reads = client.run(new Load(Load.Kind.READ, 1), Duration.ZERO, Duration.ofMillis(300));
            assertThat(reads.errors()).isZero();
            assertThat(reads.latencies().getTotalCount()).isPositive();
            assertThat(server.awaitServing(BOUND).zxid() - zxidBefore).isEqualTo(written);

            LoadResult creates = client.run(new Load(Load.Kind.CREATE, 4), Duration.ZERO, Duration.ofMillis(200));
            assertThat(creates.errors()).isZero();
            assertThat(mntr(server, "zk_znode_count"))
                    .isGreaterThanOrEqualTo(creates.latencies().getTotalCount());
        }
    }

    /** On one port with clear text, which is how the price of TLS is measured. */
    @Test
    void overTlsEveryAnswerIsCountedToo() throws IOException {
        TlsSetup certificates = new TlsSetup(directory.resolve("keys"));
        Supplier<SSLContext> contexts = certificates.contexts(certificates.issue("client"));
        EnsembleOptions options = certificates
                .withKey(oneServer(), certificates.issue("server", TlsSetup.LOOPBACK))
                .withSetting("client.portUnification", "true");
        try (EnsembleProcess ensemble = EnsembleProcess.start(options);
                LoadClient client = new LoadClient(addresses(ensemble), 3, 8, 1024, contexts.get())) {
            ServerProcess server = ensemble.server(1);
            long zxidBefore = server.awaitServing(BOUND).zxid();
            LoadResult writes = client.run(new Load(Load.Kind.WRITE, 64), Duration.ZERO, Duration.ofMillis(500));
            long written = server.awaitServing(BOUND).zxid() - zxidBefore;
            assertThat(writes.latencies().getTotalCount()).isBetween(written - 3 * 64, written);
            LoadResult reads = client.run(new Load(Load.Kind.READ, 64), Duration.ZERO, Duration.ofMillis(300));
            assertThat(reads.errors()).isZero();
            LoadResult handshakes =
                    new HandshakeLoad(addresses(ensemble), contexts).run(Duration.ZERO, Duration.ofMillis(100));
            assertThat(handshakes.latencies().getTotalCount()).isPositive();
        }
    }

    @Test
    void anOutageLastsUntilAServerAnswersAgain() throws IOException {
        try (EnsembleProcess ensemble = EnsembleProcess.create(oneServer());
                OutageProbe probe = new OutageProbe(null, addresses(ensemble), 1)) {
            Outage coldStart = probe.measure(ensemble::startAll, BOUND);
            assertThat(coldStart.ofServing()).isBetween(Duration.ofMillis(50), BOUND);

            Outage none = probe.measure(() -> {}, BOUND);
            assertThat(none.ofServing()).isLessThan(coldStart.ofServing());

            Outage restart = probe.measure(
                    () -> {
                        ensemble.server(1).kill();
                        ensemble.server(1).start();
                    },
                    BOUND);
            assertThat(restart.ofServing()).isGreaterThan(none.ofServing());
        }
    }

    /** The server lives for seconds, which is too short for the optimizing compiler. */
    private EnsembleOptions oneServer() {
        return EnsembleOptions.of(directory, Flavor.APACHE, 1).withJvmFlag("-XX:TieredStopAtLevel=1");
    }

    private static List<InetSocketAddress> addresses(EnsembleProcess ensemble) {
        return ensemble.servers().stream().map(ServerProcess::clientAddress).toList();
    }

    private static long mntr(ServerProcess server, String key) throws IOException {
        return FourLetterWord.send(server.clientAddress(), "mntr", BOUND)
                .lines()
                .filter(line -> line.startsWith(key + "\t"))
                .mapToLong(line -> Long.parseLong(line.substring(key.length() + 1)))
                .findFirst()
                .orElseThrow();
    }
}

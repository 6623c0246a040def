package io.matriarch.bench.workload;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.TlsSetup;
import io.matriarch.harness.load.HandshakeLoad;
import io.matriarch.harness.load.LoadClient;
import io.matriarch.harness.tls.KeyStores;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * One round that measures TLS overhead. It runs the same loads in plaintext and over TLS on the same servers and port, and then measures
 * handshakes.
 */
final class TlsRound {
    private final WorkloadRound run;
    private final WorkloadSettings settings;

    TlsRound(WorkloadRound run, WorkloadSettings settings) {
        this.run = run;
        this.settings = settings;
    }

    void round(Flavor flavor, EnsembleOptions options) throws IOException {
        TlsSetup certificates = new TlsSetup(options.directory().resolve("keys"));
        Path key = KeyStores.protectLikeKeytool(certificates.issue("server", TlsSetup.LOOPBACK));
        Supplier<SSLContext> contexts = certificates.contexts(certificates.issue("client"));
        EnsembleOptions both = certificates.withKey(options, key).withSetting("client.portUnification", "true");
        try (EnsembleProcess ensemble = EnsembleProcess.start(both)) {
            List<InetSocketAddress> servers = ensemble.clientAddresses();
            for (boolean isSecure : List.of(false, true)) {
                List<Workload> loads = settings.workloads().stream()
                        .filter(w -> w.isSecure() == isSecure && w.load(1).isPresent())
                        .toList();
                if (loads.isEmpty()) {
                    continue;
                }
                try (LoadClient client = new LoadClient(
                        servers,
                        settings.connectionsPerServer(),
                        WorkloadRound.ZNODES_PER_CONNECTION,
                        settings.payloadBytes(),
                        isSecure ? contexts.get() : null)) {
                    run.warmUp(client);
                    for (Workload load : loads) {
                        run.throughput(flavor, ensemble, client, load);
                    }
                }
            }
            if (settings.workloads().contains(Workload.TLS_HANDSHAKE)) {
                HandshakeLoad handshakes = new HandshakeLoad(servers, contexts);
                run.measure(
                        flavor,
                        ensemble,
                        Workload.TLS_HANDSHAKE,
                        () -> handshakes.run(
                                settings.warmUp().multipliedBy(WorkloadRound.FIRST_WARM_UP_FACTOR),
                                settings.duration()));
            }
        }
    }
}

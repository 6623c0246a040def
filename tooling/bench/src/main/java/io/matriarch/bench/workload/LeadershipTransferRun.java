package io.matriarch.bench.workload;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.load.Load;
import io.matriarch.harness.load.LoadClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Measures one leadership transfer to the server with the next id. Clients on every server write continuously, with one request in flight
 * each. The maximum write latency is the pause that a writer sees.
 */
final class LeadershipTransferRun {
    /** Long enough for a server to finish its one-time work after startup. */
    static final Duration FIRST_WARM_UP = Duration.ofSeconds(3);

    private static final Duration WARM_UP = Duration.ofMillis(800);
    /** Many times the duration of a transfer. Writes that are still in flight afterward are measured too. */
    private static final Duration MEASURED = Duration.ofMillis(300);

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);
    private static final Load WRITES = new Load(Load.Kind.WRITE, 1);

    private final EnsembleProcess ensemble;
    private final LoadClient client;

    LeadershipTransferRun(EnsembleProcess ensemble, LoadClient client) {
        this.ensemble = ensemble;
        this.client = client;
    }

    /**
     * Requests a transfer and returns the maximum latency of the writes in flight from then on.
     * @throws IOException if the transfer is rejected, a connection breaks, or the target does not become leader
     */
    double slowestWriteMillis() throws IOException {
        ServerProcess leader = ensemble.leader();
        ServerProcess next =
                ensemble.server(1 + leader.sid() % ensemble.servers().size());
        CompletableFuture<String> pendingResponse = new CompletableFuture<>();
        double slowest = client.slowestMillis(
                WRITES, WARM_UP, () -> pendingResponse.completeAsync(() -> requestTransfer(leader, next)), MEASURED);
        String response = pendingResponse.join();
        if (!response.startsWith("done: ") || ensemble.leader() != next) {
            throw new IOException("leadership transfer to server " + next.sid() + " failed: " + response.strip());
        }
        return slowest;
    }

    /** Returns the maximum write latency without a transfer, as a baseline. */
    double slowestBaselineWriteMillis() throws IOException {
        return client.slowestMillis(WRITES, WARM_UP, () -> {}, MEASURED);
    }

    private static String requestTransfer(ServerProcess leader, ServerProcess next) {
        try {
            return FourLetterWord.send(leader.clientAddress(), "lead " + next.sid() + "\n", RESPONSE_TIMEOUT);
        } catch (IOException e) {
            throw new UncheckedIOException("no response to the leadership transfer to server " + next.sid(), e);
        }
    }
}

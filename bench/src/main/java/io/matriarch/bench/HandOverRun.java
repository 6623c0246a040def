package io.matriarch.bench;

import io.matriarch.bench.ensemble.EnsembleProcess;
import io.matriarch.bench.ensemble.FourLetterWord;
import io.matriarch.bench.ensemble.ServerProcess;
import io.matriarch.bench.load.Load;
import io.matriarch.bench.load.LoadClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * One hand-over of the lead to the next server by id, while clients of every server write, each one write at a time and without
 * a rest: what the slowest of these writes took is what a writer sees of it.
 */
final class HandOverRun {
    /** By then a server has done what it does once after its start. */
    static final Duration FIRST_WARM_UP = Duration.ofSeconds(3);

    private static final Duration WARM_UP = Duration.ofMillis(800);
    /** Many times what it takes; a write that waits longer is waited for. */
    private static final Duration MEASURED = Duration.ofMillis(300);

    private static final Duration ANSWER_BOUND = Duration.ofSeconds(10);
    private static final Load WRITES = new Load(Load.Kind.WRITE, 1);

    private final EnsembleProcess ensemble;
    private final LoadClient client;

    HandOverRun(EnsembleProcess ensemble, LoadClient client) {
        this.ensemble = ensemble;
        this.client = client;
    }

    /**
     * Milliseconds of the slowest write under way from the wish on.
     *
     * @throws IOException if the wish is refused, a connection breaks, or the named server does not lead in the end
     */
    double slowestWriteMillis() throws IOException {
        ServerProcess leader = ensemble.leader();
        ServerProcess next =
                ensemble.server(1 + leader.sid() % ensemble.servers().size());
        CompletableFuture<String> answer = new CompletableFuture<>();
        double slowest =
                client.slowestMillis(WRITES, WARM_UP, () -> answer.completeAsync(() -> wish(leader, next)), MEASURED);
        String told = answer.join();
        if (!told.startsWith("done: ") || ensemble.leader() != next) {
            throw new IOException("leadership transfer to server " + next.sid() + " failed: " + told.strip());
        }
        return slowest;
    }

    /** The same while nothing happens. */
    double slowestCalmWriteMillis() throws IOException {
        return client.slowestMillis(WRITES, WARM_UP, () -> {}, MEASURED);
    }

    private static String wish(ServerProcess leader, ServerProcess next) {
        try {
            return FourLetterWord.ask(leader.clientAddress(), "lead " + next.sid() + "\n", ANSWER_BOUND);
        } catch (IOException e) {
            throw new UncheckedIOException("no response to the leadership transfer to server " + next.sid(), e);
        }
    }
}

package io.matriarch.admin.restart;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.context.CallerEnvironment;
import io.matriarch.admin.discovery.EnsembleDiscovery;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.LeaderTransfer;
import io.matriarch.admin.discovery.ServerReport;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Queries real servers, and restarts them with the operator's shell command. */
public final class NetworkOperations implements RollingRestart.Operations {
    private static final int LOOK_AGAIN_MILLIS = 500;

    private final Network network;
    private final EnsembleDiscovery discovery;
    private final String template;
    private final long waitMillis;

    /**
     * Creates the operations.
     *
     * @param template the shell command, with the placeholders {id}, {host} and {port}
     * @param waitMillis the timeout of each wait for the ensemble
     */
    public NetworkOperations(Network network, EnsembleDiscovery discovery, String template, long waitMillis) {
        this.network = network;
        this.discovery = discovery;
        this.template = template;
        this.waitMillis = waitMillis;
    }

    /** Synchronized, because a query that has missed its deadline may still be running. */
    @Override
    public synchronized EnsembleReport query() {
        return discovery.report();
    }

    @Override
    public int restart(ServerReport server) throws IOException, InterruptedException {
        return CallerEnvironment.restore(new ProcessBuilder("sh", "-c", commandFor(template, server)))
                .inheritIO()
                .start()
                .waitFor();
    }

    @Override
    public String handOver(ServerReport leader, ServerReport next) {
        try {
            return LeaderTransfer.request(network, leader.address(), Objects.requireNonNull(next.sid()));
        } catch (IOException e) {
            return "the request failed; the leader will transfer leadership when it shuts down";
        }
    }

    @Override
    public @Nullable EnsembleReport poll(Predicate<EnsembleReport> isDone) throws InterruptedException {
        TimeLimit limit = TimeLimit.after(waitMillis);
        EnsembleReport report = null;
        try {
            do {
                report = limit.call(this::query);
            } while (!isDone.test(report) && limit.pause(LOOK_AGAIN_MILLIS));
        } catch (IOException timedOut) {
            // The previous report shows what was still missing.
        }
        return report;
    }

    /** Substitutes the id, host and port of {@code server} into {@code template}. */
    static String commandFor(String template, ServerReport server) {
        return template.replace("{id}", String.valueOf(server.sid()))
                .replace("{host}", server.address().ownHost())
                .replace("{port}", Integer.toString(server.address().port()));
    }
}

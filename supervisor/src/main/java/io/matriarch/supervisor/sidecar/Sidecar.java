package io.matriarch.supervisor.sidecar;

import io.matriarch.admin.http.LocalUsers;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.internal.session.WarningLimiter;
import io.matriarch.supervisor.LeasePromise;
import io.matriarch.supervisor.MessageOutput;
import io.matriarch.supervisor.SessionSettings;
import io.matriarch.supervisor.metrics.MetricsEndpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A running sidecar: its session, its listening socket and its metrics. */
public final class Sidecar implements AutoCloseable {
    private final ElectionSession session;
    private final SidecarServer server;
    private @Nullable MetricsEndpoint metrics;

    /**
     * The settings of a sidecar.
     *
     * @param address a loopback address or a Unix socket
     * @param users the users who may connect over TCP
     * @param metrics the address of the metrics and probes; null for none
     */
    public record Settings(
            String servers,
            SessionSettings session,
            SocketAddress address,
            LocalUsers users,
            int maxConnections,
            @Nullable InetSocketAddress metrics) {}

    /**
     * Starts listening.
     *
     * @param log receives messages, one line each; it may block
     * @throws IOException if the address cannot be bound
     * @throws IllegalArgumentException if another setting is invalid
     */
    public Sidecar(Settings settings, Consumer<String> log) throws IOException {
        // The session and each candidacy report some warnings both, and repeat them on every retry.
        WarningLimiter warnings = new WarningLimiter(new MessageOutput(log)::post, Runnable::run);
        LeasePromise.disableLastWill();
        session = settings.session()
                .builder(settings.servers())
                .onWarning(warnings::report)
                // A closed stream can no longer report that its znode may not be deleted, which blocks the
                // election.
                .denied(why -> warnings.report(why + "; retrying"))
                .start();
        try {
            if (settings.metrics() != null) {
                metrics = MetricsEndpoint.start(settings.metrics(), session, log);
            }
            ElectionMonitor monitor = new ElectionMonitor(session, metrics, log, warnings::report);
            Duration silence = settings.session().timeout().dividedBy(2);
            server = new SidecarServer(
                    settings.address(), settings.users(), session, monitor, silence, settings.maxConnections());
        } catch (IOException | IllegalArgumentException e) {
            closeSession();
            throw e;
        }
    }

    /** Returns the bound address, in the form of {@code --listen}. */
    public String address() {
        return server.address();
    }

    /** Waits until each service has disconnected or its lease has expired. */
    @Override
    public void close() {
        server.close();
        closeSession();
    }

    private void closeSession() {
        session.close();
        if (metrics != null) {
            metrics.close();
        }
    }
}

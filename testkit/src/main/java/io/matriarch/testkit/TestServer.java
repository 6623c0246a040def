package io.matriarch.testkit;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.TraceListener;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.link.Route;
import io.matriarch.testkit.network.Link;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A server in a {@link TestEnsemble}. It keeps its ports and data directory across restarts. This class is thread-safe. */
public final class TestServer {
    private final ServerConfig config;
    private final LoopbackPortReservation ports;
    private final Transcript transcript;
    private final TraceListener listener;
    private final NetworkAttachment place;
    private volatile @Nullable MatriarchServer running;
    private volatile boolean isPaused;

    /**
     * The network attachment of a server.
     *
     * @param clientPort the port that clients connect to
     * @param clients the link to its clients; null for direct connections
     * @param route the route for its connections to other servers; null for direct connections
     */
    record NetworkAttachment(
            int clientPort,
            @Nullable Link clients,
            @Nullable Route route) {}

    /** Creates a stopped server. {@link #close} releases its {@code ports}. */
    TestServer(
            ServerConfig config,
            LoopbackPortReservation ports,
            NetworkAttachment place,
            Transcript transcript,
            TraceListener listener) {
        this.config = config;
        this.ports = ports;
        this.place = place;
        this.transcript = transcript;
        this.listener = listener;
    }

    /** Returns the server id, starting at 1. */
    public long sid() {
        return config.self().value();
    }

    /** Returns the port that clients connect to. */
    public int clientPort() {
        return place.clientPort;
    }

    /** Returns the connect string for this server alone: {@code 127.0.0.1:port}. */
    public String connectString() {
        return "127.0.0.1:" + clientPort();
    }

    /** Returns the data directory. A test can inspect or corrupt its files while the server is stopped. */
    public Path dataDir() {
        return config.dataDir();
    }

    /** Whether the server has been started and not killed or stopped since. A paused server counts as running. */
    public boolean isRunning() {
        return running != null;
    }

    /** Whether the server is paused; see {@link #pause}. */
    public boolean isPaused() {
        return isPaused;
    }

    /** Returns the underlying server, or empty if it is not running. */
    public Optional<MatriarchServer> server() {
        return Optional.ofNullable(running);
    }

    /** Returns the server's current status, or empty if it is paused or not running. */
    public Optional<PeerStatus> status() {
        MatriarchServer server = running;
        if (server == null || isPaused) {
            return Optional.empty();
        }
        try {
            return Optional.of(server.status());
        } catch (IllegalStateException e) {
            // The server stopped on its own. The transcript has the reason.
            return Optional.empty();
        }
    }

    /**
     * Returns the network link between this server and its clients, for injecting faults.
     *
     * @throws IllegalStateException if the ensemble was built with {@link EnsembleBuilder#directConnections}
     */
    public Link clientLink() {
        Link link = place.clients;
        if (link == null) {
            throw new IllegalStateException(
                    "cannot inject link faults: the ensemble was built with directConnections()");
        }
        return link;
    }

    /** Returns the port that the server itself listens on, as opposed to its relay's port; 0 if it is not running. */
    int boundClientPort() {
        MatriarchServer server = running;
        return server == null ? 0 : Math.max(0, server.clientPort());
    }

    /**
     * Starts the server with its existing ports and data. Does nothing if it is running, and does not wait for an election.
     *
     * @throws io.matriarch.server.ServerStartException if the server cannot start
     */
    public synchronized void start() {
        if (running == null) {
            transcript.note("server " + sid() + " starts");
            ports.admitServer();
            running = MatriarchServer.startThrough(place.route, config, listener);
        }
    }

    /** Kills the server, like {@code kill -9}: its sockets close and it writes nothing more. */
    public synchronized void kill() {
        ports.admitServer();
        MatriarchServer server = leave("is killed");
        if (server != null) {
            server.kill();
        }
    }

    /** Kills the server and releases its ports. */
    synchronized void close() {
        try (ports) {
            kill();
        }
    }

    /** Stops the server gracefully. Does nothing if it is not running. */
    public synchronized void stop() {
        MatriarchServer server = leave("stops");
        if (server != null) {
            server.close();
        }
    }

    private @Nullable MatriarchServer leave(String how) {
        MatriarchServer server = running;
        if (server != null) {
            transcript.note("server " + sid() + " " + how);
        }
        running = null;
        isPaused = false;
        return server;
    }

    /**
     * Pauses the server, like SIGSTOP. Its connections stay open and time passes, but it neither reads nor responds. Does nothing if the
     * server is not running.
     */
    public synchronized void pause() {
        MatriarchServer server = running;
        if (server != null && !isPaused) {
            transcript.note("server " + sid() + " is paused");
            // Set the flag first, so that status() does not query a paused server.
            isPaused = true;
            server.pause();
        }
    }

    /** Resumes the server after {@link #pause}. Does nothing if it is not paused. */
    public synchronized void resume() {
        MatriarchServer server = running;
        if (server != null && isPaused) {
            transcript.note("server " + sid() + " resumes");
            server.resume();
            isPaused = false;
        }
    }

    /** Returns the server's id, role and phase in human-readable form. */
    @Override
    public String toString() {
        String state = isPaused
                ? "paused"
                : status().map(status -> status.role() + " in " + status.phase())
                        .orElse("down");
        return "server " + sid() + " (" + state + ")";
    }
}

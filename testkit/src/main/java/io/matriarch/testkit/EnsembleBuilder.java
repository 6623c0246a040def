package io.matriarch.testkit;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.ServerStartException;
import io.matriarch.server.TraceListener;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Configures and creates a {@link TestEnsemble}. Every setting has a default. Not thread-safe. */
public final class EnsembleBuilder {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int PORTS_PER_SERVER = 3;
    private static final int ATTEMPTS = 5;
    private static final int MAX_SERVERS = 31;

    private int size = 1;
    private @Nullable Path directory;
    private UnaryOperator<ServerConfig.Builder> adjust = settings -> settings;
    private BiConsumer<Long, TraceEvent> observer = (sid, event) -> {};
    private boolean isDirect;
    private int firstClientPort;

    EnsembleBuilder() {}

    /**
     * Sets the number of servers. The default is 1, which runs a standalone server.
     *
     * @throws IllegalArgumentException if {@code count} is not between 1 and 31
     */
    public EnsembleBuilder servers(int count) {
        if (count < 1 || count > MAX_SERVERS) {
            throw new IllegalArgumentException("invalid number of servers " + count + ": expected 1 to " + MAX_SERVERS);
        }
        size = count;
        return this;
    }

    /**
     * Stores each server's data in a subdirectory of {@code parent}, which is kept after the ensemble is closed. By default, the servers
     * use a temporary directory that is deleted on close, and do not fsync the log unless {@link #settings} enables that.
     */
    public EnsembleBuilder directory(Path parent) {
        directory = parent;
        return this;
    }

    /**
     * Customizes the configuration of every server. Multiple calls are applied in order. Ports, members and directories are set afterward
     * and cannot be changed here.
     */
    public EnsembleBuilder settings(UnaryOperator<ServerConfig.Builder> customizer) {
        UnaryOperator<ServerConfig.Builder> before = adjust;
        adjust = settings -> customizer.apply(before.apply(settings));
        return this;
    }

    /** Sets a callback that receives each trace event with the id of its server. It runs on that server's thread and must not block. */
    public EnsembleBuilder observer(BiConsumer<Long, TraceEvent> listener) {
        observer = listener;
        return this;
    }

    /** Assigns consecutive client ports, starting with {@code firstPort} for server 1. The default, 0, uses free ports. */
    public EnsembleBuilder clientPorts(int firstPort) {
        firstClientPort = firstPort;
        return this;
    }

    /**
     * Connects servers and clients directly instead of through relays, for example for benchmarks. Link faults cannot be injected in this
     * mode.
     */
    public EnsembleBuilder directConnections() {
        isDirect = true;
        return this;
    }

    /**
     * Creates the ensemble without starting it. Start each server with {@link TestServer#start}. A server's ports are reserved until it
     * starts, and on Linux until the ensemble is closed.
     */
    public TestEnsemble build() {
        Path parent = directory == null ? temporaryDirectory() : directory;
        Runnable cleanUp = directory == null ? () -> delete(parent) : () -> {};
        Parts parts = new Parts(parent);
        try {
            List<TestServer> servers = parts.members.stream().map(parts::server).toList();
            return new TestEnsemble(servers, parts.wiring, parts.transcript, parts.changes, cleanUp);
        } catch (RuntimeException e) {
            parts.ports.forEach(LoopbackPortReservation::close);
            parts.wiring.close();
            cleanUp.run();
            throw e;
        }
    }

    /**
     * Creates the ensemble, starts all servers and waits until they are serving clients.
     *
     * @throws IllegalStateException if a server is not serving within 30 seconds
     * @throws ServerStartException if a server repeatedly fails to start
     */
    public TestEnsemble start() {
        for (int attempt = 1; ; attempt++) {
            TestEnsemble ensemble = build();
            try {
                startTogether(ensemble.servers());
                ensemble.awaitServing(TIMEOUT);
                return ensemble;
            } catch (ServerStartException e) {
                // Except on Linux, a port is released before the server binds it, so another process can take it.
                ensemble.close();
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            } catch (RuntimeException e) {
                ensemble.close();
                throw e;
            }
        }
    }

    /**
     * Starts the servers concurrently, so that the first ones do not elect a leader without the rest. Returns when all have started or
     * failed.
     */
    private static void startTogether(List<TestServer> servers) {
        CompletableFuture<?>[] starts = servers.stream()
                .map(server -> CompletableFuture.runAsync(server::start, EnsembleBuilder::onThreadOfItsOwn))
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(starts).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static void onThreadOfItsOwn(Runnable task) {
        Thread thread = new Thread(task, "test-server-start");
        thread.setDaemon(true);
        thread.start();
    }

    /** The state shared by the servers of one ensemble. */
    private final class Parts {
        private final Path parent;
        private final List<LoopbackPortReservation> ports = new ArrayList<>();
        private final List<MemberConfig> members = new ArrayList<>();
        private final EnsembleLinks wiring;
        private final Transcript transcript = new Transcript();
        private final Semaphore changes = new Semaphore(0);

        Parts(Path parent) {
            this.parent = parent;
            for (long sid = 1; sid <= size; sid++) {
                LoopbackPortReservation its = LoopbackPortReservation.hold(PORTS_PER_SERVER);
                ports.add(its);
                members.add(MemberConfig.participant(sid, "127.0.0.1", its.port(0), its.port(1)));
            }
            wiring = isDirect ? EnsembleLinks.direct() : EnsembleLinks.linked(members);
        }

        TestServer server(MemberConfig own) {
            long sid = own.sid().value();
            LoopbackPortReservation held = ports.get(Math.toIntExact(sid - 1));
            int wantedPort = firstClientPort == 0 ? 0 : Math.toIntExact(firstClientPort + sid - 1);
            if (!wiring.isLinked()) {
                int port = wantedPort == 0 ? held.port(2) : wantedPort;
                TestServer.NetworkAttachment place = new TestServer.NetworkAttachment(port, null, null);
                return new TestServer(config(own, port), held, place, transcript, listener(sid));
            }
            ServerConfig config = config(own, 0);
            AtomicReference<TestServer> self = new AtomicReference<>();
            EnsembleLinks.Clients clients = wiring.clientsOf(sid, wantedPort, () -> boundPort(self.get()));
            TestServer.NetworkAttachment place = new TestServer.NetworkAttachment(
                    clients.port(), clients.link(), wiring.routeOf(sid, members, config.connectTimeoutMillis()));
            TestServer server = new TestServer(config, held, place, transcript, listener(sid));
            self.set(server);
            return server;
        }

        private TraceListener listener(long sid) {
            return event -> {
                transcript.traced(sid, event);
                observer.accept(sid, event);
                if (event instanceof TraceEvent.RoleChanged || event instanceof TraceEvent.LeaderEstablished) {
                    changes.release();
                }
            };
        }

        private ServerConfig config(MemberConfig own, int clientPort) {
            ServerConfig.Builder builder = adjust.apply(ServerConfig.builder()
                    .tickMillis(500)
                    .sessionTimeouts(1000, 60_000)
                    .maxConnections(0, 0)
                    .fourLetterWords(List.of("*"))
                    .preAllocBytes(1 << 20)
                    // Data in a temporary directory does not need to survive a machine crash.
                    .fsyncsLog(directory != null)
                    .electionPortBindRetry(0));
            ServerId sid = own.sid();
            builder.dataDir(parent.resolve("server" + sid)).clientAddress("127.0.0.1", clientPort);
            if (size > 1) {
                builder.ensemble(sid, members);
            }
            return builder.build();
        }
    }

    private static int boundPort(@Nullable TestServer server) {
        return server == null ? 0 : server.boundClientPort();
    }

    private static Path temporaryDirectory() {
        try {
            return Files.createTempDirectory("matriarch-test");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + directory, e);
        }
    }
}

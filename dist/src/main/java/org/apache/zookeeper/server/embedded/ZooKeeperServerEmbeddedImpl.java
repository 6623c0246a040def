package org.apache.zookeeper.server.embedded;

import io.matriarch.dist.internal.HostedServer;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.election.HostPort;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.server.ExitCode;
import org.slf4j.LoggerFactory;

/** Compat: the class that {@link ZooKeeperServerEmbedded#builder} instantiates. Runs Matriarch. */
final class ZooKeeperServerEmbeddedImpl implements ZooKeeperServerEmbedded {
    private static final Set<String> WILDCARDS = Set.of("", "0.0.0.0", "::", "0:0:0:0:0:0:0:0");

    private final HostedServer server = new HostedServer();
    private final ServerConfig config;
    private final ExitHandler exitHandler;

    ZooKeeperServerEmbeddedImpl(Properties settings, Path baseDir, ExitHandler exitHandler) throws Exception {
        settings.putIfAbsent("dataDir", baseDir.toAbsolutePath().resolve("data").toString());
        Properties resolved = new Properties();
        resolved.putAll(settings);
        for (String key : List.of("dataDir", "dataLogDir")) {
            // A program chooses its paths. Only a user's zoo.cfg is checked for relative ones.
            if (settings.get(key) instanceof String path && !path.isBlank()) {
                resolved.setProperty(key, Path.of(path.trim()).toAbsolutePath().toString());
            }
        }
        Path file = Files.createTempFile(baseDir, "zookeeper.configuration", ".properties");
        try (OutputStream out = Files.newOutputStream(file)) {
            resolved.store(out, "Generated from the settings of ZooKeeperServerEmbedded");
        }
        this.config = HostedServer.load(file);
        this.exitHandler = exitHandler;
    }

    @Override
    public void start() throws Exception {
        start(Long.MAX_VALUE);
    }

    /** Deviation: a failed start throws at once. ZooKeeper exits the JVM or waits for the timeout. */
    @Override
    public void start(long timeoutMillis) throws Exception {
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        Thread runner = new Thread(() -> run(started), "matriarch-embedded");
        runner.start();
        try {
            started.get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | InterruptedException e) {
            started.cancel(false);
            runner.interrupt();
            runner.join();
            throw e;
        }
    }

    private void run(CompletableFuture<Boolean> started) {
        try {
            server.run(config, () -> started.complete(true));
            started.cancel(false);
        } catch (IOException | RuntimeException | LinkageError e) {
            if (!started.completeExceptionally(e) && !started.isCancelled()) {
                LoggerFactory.getLogger(HostedServer.class).error("the embedded server has failed", e);
                if (exitHandler == ExitHandler.EXIT) {
                    exitJvm();
                }
            }
        }
    }

    @SuppressWarnings("SystemExitOutsideMain") // the application chose ExitHandler.EXIT
    private static void exitJvm() {
        System.exit(ExitCode.UNEXPECTED_ERROR.getValue());
    }

    @Override
    public int getClientPort() {
        return server.clientPort();
    }

    @Override
    public int getSecureClientPort() {
        return server.secureClientPort();
    }

    @Override
    public String getConnectionString() {
        return connectionString("clientPort", config.clientAddress(), getClientPort());
    }

    @Override
    public String getSecureConnectionString() {
        return connectionString(
                "secureClientPort", config.clientTls().map(tls -> tls.address()), getSecureClientPort());
    }

    private static String connectionString(String key, Optional<HostPort> address, int boundPort) {
        String host = address.orElseThrow(() -> new IllegalStateException(key + " is not configured"))
                .host();
        return new HostPort(WILDCARDS.contains(host) ? "localhost" : host, boundPort).toString();
    }

    @Override
    public void close() {
        server.close();
    }
}

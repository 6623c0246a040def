package io.matriarch.dist.internal;

import io.matriarch.server.HaltReason;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.ServerStartException;
import io.matriarch.server.config.ConfigException;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.jspecify.annotations.Nullable;

/**
 * A server in another application's JVM, with the blocking calls and checked exceptions of ZooKeeper's API. It installs no shutdown hook,
 * because the application may need the server during its own shutdown. Thread-safe.
 */
public final class HostedServer {
    private volatile @Nullable MatriarchServer server;

    /** Reads a zoo.cfg, and reports errors with ZooKeeper's exception. */
    public static ServerConfig load(Path zooCfg) throws QuorumPeerConfig.ConfigException {
        try {
            return ServerConfig.load(zooCfg);
        } catch (ConfigException e) {
            throw new QuorumPeerConfig.ConfigException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Runs a server until it is closed or the calling thread is interrupted.
     *
     * @param started called when a standalone server is serving, or when a member of an ensemble has opened its ports
     * @throws IOException if the server cannot start, or stops because of a failure
     */
    public void run(ServerConfig config, Runnable started) throws IOException {
        try (MatriarchServer running = start(config)) {
            CountDownLatch halted = new CountDownLatch(1);
            running.onHalt(ignored -> halted.countDown());
            if (!config.isStandalone() || running.awaitServing(Duration.ofNanos(Long.MAX_VALUE))) {
                started.run();
            }
            halted.await();
            HaltReason reason = running.awaitHalt();
            if (!reason.isClean()) {
                throw new IOException("Matriarch has stopped: " + reason.text());
            }
        } catch (InterruptedException e) {
            // Solr stops its embedded server with an interrupt.
            Thread.currentThread().interrupt();
        }
    }

    private synchronized MatriarchServer start(ServerConfig config) throws IOException {
        NettyConflict.check();
        try {
            MatriarchServer running = MatriarchServer.start(config);
            server = running;
            return running;
        } catch (ServerStartException e) {
            throw new IOException("Matriarch cannot start: " + e.getMessage(), e);
        }
    }

    /** Returns the bound plaintext client port, or 0. */
    public int clientPort() {
        MatriarchServer running = server;
        return running == null ? 0 : Math.max(0, running.clientPort());
    }

    /** Returns the bound TLS client port, or 0. */
    public int secureClientPort() {
        MatriarchServer running = server;
        return running == null ? 0 : Math.max(0, running.secureClientPort());
    }

    /** Stops a running or starting server, and waits until its ports and files are closed. */
    public synchronized void close() {
        MatriarchServer running = server;
        if (running != null) {
            running.close();
        }
    }
}

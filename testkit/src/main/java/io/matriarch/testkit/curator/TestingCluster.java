package io.matriarch.testkit.curator;

import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;

/**
 * An in-process ensemble that replaces {@code org.apache.curator.test.TestingCluster}. Not thread-safe.
 *
 * <p>Instead of Curator's {@code findConnectionInstance}, look for the instance whose {@code server().clientLink().connections()} is not 0.
 * Instead of {@code KillSession.kill}, call {@link TestEnsemble#expire} on {@link #ensemble}. {@link InstanceSpec} has no public
 * constructor.
 */
public final class TestingCluster implements Closeable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final TestEnsemble ensemble;
    private final List<InstanceSpec> instances;

    /**
     * Creates a cluster of {@code instanceQty} servers without starting it. Call {@link #start} next.
     *
     * @throws IllegalArgumentException if {@code instanceQty} is not between 1 and 31
     */
    public TestingCluster(int instanceQty) {
        ensemble = TestEnsemble.builder().servers(instanceQty).build();
        instances = ensemble.servers().stream().map(InstanceSpec::new).toList();
    }

    /** Returns all servers, including stopped ones. */
    public List<InstanceSpec> getInstances() {
        return instances;
    }

    /** Returns a connect string that lists all servers. */
    public String getConnectString() {
        return ensemble.connectString();
    }

    /**
     * Starts all servers and waits until they are serving clients.
     *
     * @throws IllegalStateException if a server is not serving within 30 seconds
     */
    public void start() {
        ensemble.servers().forEach(TestServer::start);
        ensemble.awaitServing(TIMEOUT);
    }

    /** Stops all servers gracefully. Their data is kept until {@link #close}. */
    public void stop() {
        ensemble.servers().forEach(TestServer::stop);
    }

    /** Kills a server, like {@code kill -9}. Returns false if it was not running. */
    public boolean killServer(InstanceSpec instance) {
        boolean isRunning = instance.server().isRunning();
        instance.server().kill();
        return isRunning;
    }

    /**
     * Starts a stopped server and waits until it is serving clients, which requires a quorum. Returns false if it was already running.
     *
     * @throws IllegalStateException if a running server is not serving within 30 seconds
     */
    public boolean restartServer(InstanceSpec instance) {
        boolean isRunning = instance.server().isRunning();
        instance.server().start();
        ensemble.awaitServing(TIMEOUT);
        return !isRunning;
    }

    /** Kills all servers and deletes their data. */
    @Override
    public void close() {
        ensemble.close();
    }

    /** Returns the underlying {@link TestEnsemble}, which supports fault injection. */
    public TestEnsemble ensemble() {
        return ensemble;
    }
}

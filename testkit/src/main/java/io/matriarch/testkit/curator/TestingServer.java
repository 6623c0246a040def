package io.matriarch.testkit.curator;

import io.matriarch.testkit.EnsembleBuilder;
import io.matriarch.testkit.TestEnsemble;
import java.io.Closeable;
import java.io.File;
import org.jspecify.annotations.Nullable;

/** An in-process standalone server that replaces {@code org.apache.curator.test.TestingServer}. Not thread-safe. */
public final class TestingServer implements Closeable {
    private final TestEnsemble ensemble;

    /** Starts a server on a free port, with a temporary data directory. */
    public TestingServer() {
        this(0, null, true);
    }

    /** Creates a server on a free port, with a temporary data directory, and starts it if {@code start} is true. */
    public TestingServer(boolean start) {
        this(0, null, start);
    }

    /** Starts a server on {@code port}, or on a free port if {@code port} is 0 or negative. */
    public TestingServer(int port) {
        this(port, null, true);
    }

    /** Creates a server on {@code port}, and starts it if {@code start} is true. */
    public TestingServer(int port, boolean start) {
        this(port, null, start);
    }

    /** Starts a server on {@code port} with its data in {@code tempDirectory}, which is kept after {@link #close}. */
    public TestingServer(int port, File tempDirectory) {
        this(port, tempDirectory, true);
    }

    /**
     * Creates a server.
     *
     * @param port the client port; 0 or negative for a free port
     * @param tempDirectory the directory for the server's data, which is kept after {@link #close}; null for a temporary directory
     * @param start whether to start the server and wait until it is serving
     */
    public TestingServer(int port, @Nullable File tempDirectory, boolean start) {
        EnsembleBuilder builder = TestEnsemble.builder().clientPorts(Math.max(0, port));
        if (tempDirectory != null) {
            builder.directory(tempDirectory.toPath());
        }
        ensemble = start ? builder.start() : builder.build();
    }

    /** Returns the port that clients connect to. */
    public int getPort() {
        return ensemble.server(1).clientPort();
    }

    /** Returns the server's data directory. */
    public File getTempDirectory() {
        return ensemble.server(1).dataDir().toFile();
    }

    /** Returns the connect string. */
    public String getConnectString() {
        return ensemble.connectString();
    }

    /** Starts the server if it is not running, and waits up to 30 seconds until it is serving clients. */
    public void start() {
        ensemble.server(1).start();
        ensemble.leader();
    }

    /** Stops the server gracefully. Its data is kept until {@link #close}. */
    public void stop() {
        ensemble.server(1).stop();
    }

    /** Stops and starts the server with the same port and data. Sessions survive the restart. */
    public void restart() {
        stop();
        start();
    }

    /** Kills the server and deletes its data, unless the caller provided the directory. */
    @Override
    public void close() {
        ensemble.close();
    }

    /** Returns the underlying {@link TestEnsemble}, which supports fault injection. */
    public TestEnsemble ensemble() {
        return ensemble;
    }
}

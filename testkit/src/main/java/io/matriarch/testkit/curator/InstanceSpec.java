package io.matriarch.testkit.curator;

import io.matriarch.testkit.TestServer;
import java.io.File;

/** Identifies one server of a {@link TestingCluster}. Valid until the cluster is closed. */
public final class InstanceSpec {
    private final TestServer server;

    InstanceSpec(TestServer server) {
        this.server = server;
    }

    /** Returns the server's data directory. */
    public File getDataDirectory() {
        return server.dataDir().toFile();
    }

    /** Returns the port that clients connect to. */
    public int getPort() {
        return server.clientPort();
    }

    /** Returns the loopback address, {@code 127.0.0.1}. */
    public String getHostname() {
        return "127.0.0.1";
    }

    /** Returns the connect string for this server alone. */
    public String getConnectString() {
        return server.connectString();
    }

    /** Returns the server id, starting at 1. */
    public int getServerId() {
        return Math.toIntExact(server.sid());
    }

    /** Returns the underlying {@link TestServer}, which supports fault injection. */
    public TestServer server() {
        return server;
    }

    /** Returns the connect string. */
    @Override
    public String toString() {
        return getConnectString();
    }
}

package org.apache.zookeeper.server;

import io.matriarch.dist.internal.HostedServer;
import io.matriarch.dist.internal.NettyConflict;
import io.matriarch.dist.internal.StandaloneArguments;
import io.matriarch.dist.internal.TranslatedConfig;
import io.matriarch.server.ServerProcess;
import java.io.IOException;
import org.apache.zookeeper.server.admin.AdminServer.AdminServerException;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.apache.zookeeper.util.ServiceUtils;

/** Compat: ZooKeeper's entry point for a standalone server, which HBase and Solr also embed. Runs Matriarch. */
public class ZooKeeperServerMain {
    private final HostedServer server = new HostedServer();

    /** {@code main zoo.cfg} or {@code main PORT DATA_DIR [TICK_TIME] [MAX_CLIENT_CNXNS]} */
    public static void main(String[] arguments) {
        try {
            NettyConflict.check();
            ServerProcess.main(
                    new String[] {StandaloneArguments.configFile(arguments).toString()});
        } catch (IllegalArgumentException | ConfigException | IOException e) {
            System.err.println("Usage: ZooKeeperServerMain configfile | port datadir [ticktime] [maxcnxns]");
            System.err.println("Cannot start: " + e
                    + (e.getCause() == null ? "" : ": " + e.getCause().getMessage()));
            ServiceUtils.requestSystemExit(ExitCode.INVALID_INVOCATION.getValue());
        }
    }

    /** Runs a server with the arguments of {@link #main} until it is closed or this thread is interrupted. */
    protected void initializeAndRun(String[] arguments) throws ConfigException, IOException, AdminServerException {
        server.run(HostedServer.load(StandaloneArguments.configFile(arguments)), this::serverStarted);
    }

    /** Runs a server until it is closed or this thread is interrupted. */
    public void runFromConfig(ServerConfig config) throws IOException, AdminServerException {
        try {
            server.run(HostedServer.load(new TranslatedConfig(config).write()), this::serverStarted);
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Called when the server is serving. Subclasses can override it. */
    protected void serverStarted() {}

    /** Returns the bound plaintext client port, or 0. */
    public int getClientPort() {
        return server.clientPort();
    }

    /** Returns the bound TLS client port, or 0. */
    public int getSecureClientPort() {
        return server.secureClientPort();
    }

    /** Stops the server, like {@link #close}. */
    protected void shutdown() {
        server.close();
    }

    /** Stops the server and waits until it has stopped. */
    public void close() {
        server.close();
    }
}

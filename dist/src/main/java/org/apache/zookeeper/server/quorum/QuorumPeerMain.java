package org.apache.zookeeper.server.quorum;

import io.matriarch.dist.internal.HostedServer;
import io.matriarch.dist.internal.NettyConflict;
import io.matriarch.dist.internal.StandaloneArguments;
import io.matriarch.server.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.ZooKeeperServerMain;
import org.apache.zookeeper.server.admin.AdminServer.AdminServerException;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * Compat: the main class that ZooKeeper's wrapper scripts start, and that HBase and Solr embed. Scripts also find the process by this name.
 * Runs Matriarch.
 */
public class QuorumPeerMain {
    /** Always null, because Matriarch has no such object. Subclasses link against the field. */
    protected @Nullable QuorumPeer quorumPeer;

    private final HostedServer server = new HostedServer();

    /** {@code main zoo.cfg} or {@code main PORT DATA_DIR [TICK_TIME] [MAX_CLIENT_CNXNS]} */
    public static void main(String[] arguments) {
        if (arguments.length == 1) {
            NettyConflict.check();
            ServerProcess.main(arguments);
        } else {
            ZooKeeperServerMain.main(arguments);
        }
    }

    /** Runs a server with the arguments of {@link #main} until it is closed or this thread is interrupted. */
    protected void initializeAndRun(String[] arguments) throws ConfigException, IOException, AdminServerException {
        Path file = arguments.length == 1 ? Path.of(arguments[0]) : StandaloneArguments.configFile(arguments);
        server.run(HostedServer.load(file), () -> {});
    }

    /** Runs a member of an ensemble until it is closed or this thread is interrupted. */
    public void runFromConfig(QuorumPeerConfig config) throws IOException, AdminServerException {
        try {
            server.run(HostedServer.load(PeerConfigTranslator.configFile(config)), () -> {});
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Always throws. Matriarch never calls this method. */
    protected QuorumPeer getQuorumPeer() throws SaslException {
        throw new UnsupportedOperationException(
                "Matriarch has no QuorumPeer. Use io.matriarch.server.MatriarchServer to control an embedded server.");
    }

    /** Stops the server and waits until it has stopped. */
    public void close() {
        server.close();
    }

    @Override
    public String toString() {
        return "Matriarch, client port " + server.clientPort();
    }
}

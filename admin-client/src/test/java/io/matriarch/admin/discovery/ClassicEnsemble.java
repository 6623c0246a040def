package io.matriarch.admin.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.Loopback;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Three in-process servers on 127.0.0.1 to 127.0.0.3 whose server lines have no client address. */
public final class ClassicEnsemble implements AutoCloseable {
    private final Map<Integer, MatriarchServer> servers = new TreeMap<>();
    private final int[] ports = freePorts();
    private final boolean hasCommonPort;

    /**
     * Starts the servers and waits until all are serving.
     *
     * @param withoutPeer the ids of the servers that reject {@code peer} and {@code jrnl}, and are therefore queried like ZooKeeper servers
     */
    public ClassicEnsemble(Path directory, boolean hasCommonPort, List<Integer> withoutPeer)
            throws IOException, InterruptedException {
        this.hasCommonPort = hasCommonPort;
        for (int sid = 1; sid <= 3; sid++) {
            Path home = Files.createDirectories(directory.resolve("server" + sid));
            Files.writeString(home.resolve("myid"), sid + "\n");
            List<String> lines = new ArrayList<>(List.of(
                    "dataDir=" + home,
                    "initLimit=10",
                    "syncLimit=5",
                    "forceSync=no",
                    "admin.enableServer=false",
                    "4lw.commands.whitelist=" + (withoutPeer.contains(sid) ? "srvr" : "srvr,peer,jrnl"),
                    "clientPortAddress=127.0.0." + sid,
                    "clientPort=" + clientPort(sid)));
            for (int member = 1; member <= 3; member++) {
                lines.add("server." + member + "=127.0.0." + member + ":" + ports[0] + ":" + ports[1]);
            }
            servers.put(sid, MatriarchServer.start(ServerConfig.load(Files.write(home.resolve("zoo.cfg"), lines))));
        }
        for (MatriarchServer server : servers.values()) {
            assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
        }
    }

    private static int[] freePorts() {
        assumeTrue(Loopback.hasSeveralAddresses(), "needs several loopback addresses");
        return IntStream.generate(FreePorts::next).limit(5).toArray();
    }

    private int clientPort(int sid) {
        return ports[hasCommonPort ? 2 : 1 + sid];
    }

    public String address(int sid) {
        return "127.0.0." + sid + ":" + clientPort(sid);
    }

    public void kill(int sid) {
        servers.remove(sid).kill();
    }

    @Override
    public void close() {
        servers.values().forEach(MatriarchServer::kill);
    }
}

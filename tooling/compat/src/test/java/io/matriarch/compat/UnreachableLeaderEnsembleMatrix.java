package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.NetworkChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Ours and Apache's servers have to agree on a leader although server 3, which all would elect for its id, cannot be reached on its
 * quorum port. Apache's servers do not know that some candidates are passed over.
 */
@Timeout(150)
class UnreachableLeaderEnsembleMatrix {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    /** What servers 1 and 2 meet where they look for the quorum port of server 3. */
    private enum Port {
        REFUSES {
            @Override
            NetworkChannel open() throws IOException {
                return SocketChannel.open().bind(ANY_PORT);
            }
        },
        ACCEPTS_IN_SILENCE {
            @Override
            NetworkChannel open() throws IOException {
                return ServerSocketChannel.open().bind(ANY_PORT);
            }
        };

        private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

        abstract NetworkChannel open() throws IOException;
    }

    static Stream<Arguments> mixtures() {
        Flavor matriarch = Servers.underTest();
        return Stream.of(
                Arguments.of(List.of(Flavor.APACHE, matriarch, matriarch), Port.REFUSES),
                Arguments.of(List.of(Flavor.APACHE, matriarch, matriarch), Port.ACCEPTS_IN_SILENCE),
                Arguments.of(List.of(matriarch, matriarch, Flavor.APACHE), Port.REFUSES));
    }

    @ParameterizedTest
    @MethodSource("mixtures")
    void theOthersElectWhomTheyCanFollow(List<Flavor> flavors, Port port) throws Exception {
        String name = (flavors.get(2) + "-" + port).toLowerCase(Locale.ROOT);
        try (NetworkChannel closed = port.open();
                EnsembleProcess ensemble = SERVERS.create(name, flavors, UnaryOperator.identity())) {
            int closedPort = ((InetSocketAddress) closed.getLocalAddress()).getPort();
            for (int sid : List.of(1, 2)) {
                new ConfigLines(ensemble.server(sid)).replaceQuorumPort(3, closedPort);
            }
            for (int sid : List.of(3, 1, 2)) {
                ensemble.server(sid).start();
            }
            // Apache's servers wait for all of initLimit, 20 s, on a connection that nobody answers, and for followers.
            ensemble.awaitServing(GatedEnsemble.BOUND);
            assertThat(ensemble.leader().sid()).isNotEqualTo(3);
            writeThroughEach(ensemble.servers());
        }
    }

    private static void writeThroughEach(List<ServerProcess> servers) throws Exception {
        for (ServerProcess server : servers) {
            ZooKeeper client = Clients.connect(server.connectString());
            try {
                client.create("/by-" + server.sid(), null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            } finally {
                Clients.close(client);
            }
        }
    }
}

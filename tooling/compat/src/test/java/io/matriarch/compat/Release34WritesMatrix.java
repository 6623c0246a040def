package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What servers of ZooKeeper 3.4.14 do not know, asked of ours beside them: it is said in their words, or refused, and their trees stay the same
 * (ZAB-19). {@link Release34Matrix} says how to run it.
 */
@Timeout(300)
class Release34WritesMatrix {

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    @ParameterizedTest(name = "electionAlg={0}")
    @ValueSource(strings = {"1", "3"})
    void allTreesStayTheSame(String algorithm) throws Exception {
        EnsembleProcess ensemble = Release34.start(
                SERVERS, "writes", algorithm, List.of(Flavor.APACHE, Servers.underTest(), Flavor.APACHE));
        ServerProcess matriarch = ensemble.server(2);
        if (matriarch.status().orElseThrow().isLeader()) { // server 3 started too late to win
            matriarch.kill();
            ensemble.awaitServing(Release34.BOUND);
            matriarch.start();
            ensemble.awaitServing(Release34.BOUND);
        }
        List<String> modes = new ArrayList<>();
        modes.add(matriarch.status().orElseThrow().mode());
        writeThrough(matriarch, "/follower");
        Release34.requireSameTrees(ensemble);
        ensemble.server(3).kill();
        ensemble.awaitServing(Release34.BOUND);
        ensemble.server(3).start();
        ensemble.awaitServing(Release34.BOUND);
        modes.add(matriarch.status().orElseThrow().mode());
        writeThrough(matriarch, "/leader");
        Release34.requireSameTrees(ensemble);
        assertThat(modes).containsExactly("follower", "leader");
        ensemble.close();
    }

    private static void writeThrough(ServerProcess server, String path) throws Exception {
        String address = server.connectString();
        ZooKeeper client = Clients.connect(address);
        try {
            Stat stat = new Stat();
            client.create(path, new byte[3], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, stat);
            assertThat(stat.getDataLength())
                    .as("create2 is answered with the stat")
                    .isEqualTo(3);
            assertUnimplemented(
                    () -> client.create(path + "/container", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER));
            assertUnimplemented(() -> client.create(
                    path + "/ttl",
                    null,
                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                    CreateMode.PERSISTENT_WITH_TTL,
                    new Stat(),
                    1_000));
            assertUnimplemented(() -> client.multi(List.of(
                    create(path + "/part", CreateMode.PERSISTENT), create(path + "/container", CreateMode.CONTAINER))));
            client.multi(List.of(create(path + "/one", CreateMode.PERSISTENT), Op.setData(path, new byte[5], 0)));
            createInMulti(server, path + "/two");
            assertThat(client.getChildren(path, false)).containsExactlyInAnyOrder("one", "two");
        } finally {
            Clients.close(client);
        }
        ZooKeeperAdmin admin = new ZooKeeperAdmin(address, Clients.SESSION_TIMEOUT_MILLIS, event -> {});
        try {
            Clients.awaitConnected(admin);
            assertUnimplemented(() -> admin.reconfigure(null, "1", null, -1, new Stat()));
        } finally {
            Clients.close(admin);
        }
    }

    private static Op create(String path, CreateMode mode) {
        return Op.create(path, new byte[1], ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }

    private static void assertUnimplemented(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(KeeperException.UnimplementedException.class);
    }

    /** ZooKeeper's client in C puts a create2 into a multi, the one in Java a create. */
    private static void createInMulti(ServerProcess server, String path) throws IOException {
        try (RawSession client = RawSession.open(server.clientAddress(), Clients.SESSION_TIMEOUT_MILLIS)) {
            Request create2 = new Request.Create(OpCode.CREATE2, path, Bytes.EMPTY, Acl.OPEN, 0, Request.Create.NO_TTL);
            assertThat(client.call(new Request.Multi(List.of(create2))).zxid()).isPositive();
        }
    }
}

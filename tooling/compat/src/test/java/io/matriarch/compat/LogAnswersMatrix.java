package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ConnectRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the ordinary events on both products. Both logs must have ZooKeeper's phrase, and Matriarch's the facts in one line. */
@Timeout(600)
@SuppressWarnings("try") // ZooKeeper.close throws InterruptedException
class LogAnswersMatrix {
    private static final String ADDRESS = "127.0.0.1";

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private EnsembleProcess ensemble;
    private Flavor flavor;

    @ParameterizedTest
    @EnumSource
    void theLogAnswersAnOperatorsQuestions(Flavor product) throws Exception {
        flavor = product;
        try (EnsembleProcess servers = SERVERS.create(
                "log-" + product.name(),
                List.of(product, product, product),
                options -> options.withApacheLogLevel("INFO")
                        .withSetting("reconfigEnabled", "true")
                        .withSetting("maxClientCnxns", "6")
                        .withSetting("snapCount", "20")
                        .withSetting("jvm.pause.monitor", "true")
                        .withSetting("fsync.warningthresholdms", "0")
                        .withSetting("DigestAuthenticationProvider.superDigest", SuperUser.DIGEST))) {
            ensemble = servers;
            servers.startAll(Duration.ofMinutes(2));
            both("binding to port /" + ADDRESS + ":"
                    + servers.server(1).clientAddress().getPort());
            both("LEADING - LEADER ELECTION TOOK - ");
            both("FOLLOWING - LEADER ELECTION TOOK - ");
            both("Have quorum of supporters");
            expireASession();
            refuseClients();
            loseAFollower();
            writeAndReconfigure();
        }
    }

    private void expireASession() throws Exception {
        ServerProcess server = ensemble.follower();
        ZooKeeper client = Clients.connect(server.connectString(), 4000, event -> {});
        client.create("/broker", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        String session = "session 0x" + Long.toHexString(client.getSessionId());
        client.getTestable().injectSessionExpiration();
        both("Expiring " + session + ", timeout of 4000ms exceeded", "client of server " + server.sid(), "/broker");
        matriarch("disconnected from " + session, ADDRESS);
        matriarch("expired " + session, ADDRESS, "4000 ms", "connection: ");
        try (RawConnection late = new RawConnection(ensemble.leader().clientAddress())) {
            late.send(new ConnectRequest(
                            0, 0, 4000, client.getSessionId(), Bytes.wrap(client.getSessionPasswd()), false, false)
                    .encode());
            both("Invalid session", session, ADDRESS);
        }
    }

    private void refuseClients() throws Exception {
        InetSocketAddress address = ensemble.leader().clientAddress();
        try (RawConnection ahead = new RawConnection(address);
                RawConnection large = new RawConnection(address)) {
            ahead.send(new ConnectRequest(0, 0x900000001L, 4000, 0, Bytes.wrap(new byte[16]), false, false).encode());
            both("Refusing session", "0x900000001", ADDRESS);
            large.openSession(30_000);
            large.sendRaw(out -> out.writeInt(3_000_000));
            both("Len error", "3000000", ADDRESS);
        }
        try (ZooKeeper client = Clients.connect(ensemble.connectString())) {
            client.addAuthInfo("x509", new byte[0]);
            both("uthentication", ADDRESS, "x509");
        }
        List<Socket> many = new ArrayList<>();
        await().atMost(Clients.SERVING_BOUND)
                .until(() -> many.add(new Socket(address.getAddress(), address.getPort()))
                        && hasLine("Too many connections from /" + ADDRESS + " - max is 6"));
        for (Socket each : many) {
            each.close();
        }
        ensemble.awaitServing(Clients.SERVING_BOUND);
    }

    private void loseAFollower() {
        ServerProcess follower = ensemble.follower();
        String who = "server " + follower.sid() + " at " + ADDRESS;
        follower.pause();
        both("GOODBYE", who, "2 of 3");
        follower.resume();
        both("Detected pause in JVM or host machine");
        ensemble.awaitServing(Clients.SERVING_BOUND);
        matriarch("joined by " + who, "3 of 3");
        follower.stop();
        matriarch("disconnected from " + who, "closed by the other side");
    }

    private void writeAndReconfigure() throws Exception {
        int stopped = ensemble.servers().stream()
                .filter(server -> !server.isAlive())
                .findAny()
                .orElseThrow()
                .sid();
        try (ZooKeeperAdmin admin = SuperUser.connect(ensemble.connectString())) {
            for (int i = 0; i < 40; i++) {
                admin.setData("/", new byte[900_000], -1);
            }
            both("Snapshotting: 0x");
            both("fsync-ing the write ahead log in SyncThread:");
            both("ZooKeeper audit is disabled.");
            admin.reconfigure(null, String.valueOf(stopped), null, -1, null);
            matriarch("removes server " + stopped + " at " + ADDRESS);
        }
    }

    private void both(String phrase, String... facts) {
        awaitLine(phrase, flavor == Flavor.MATRIARCH ? facts : new String[0]);
    }

    private void matriarch(String phrase, String... facts) {
        if (flavor == Flavor.MATRIARCH) {
            awaitLine(phrase, facts);
        }
    }

    private void awaitLine(String phrase, String... facts) {
        await(phrase + " " + List.of(facts)).atMost(Duration.ofMinutes(1)).until(() -> hasLine(phrase, facts));
    }

    private boolean hasLine(String phrase, String... facts) throws IOException {
        for (ServerProcess server : ensemble.servers()) {
            if (Files.readAllLines(server.log()).stream()
                    .anyMatch(line -> line.contains(phrase) && Stream.of(facts).allMatch(line::contains))) {
                return true;
            }
        }
        return false;
    }
}

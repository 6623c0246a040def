package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Two servers of one ensemble, Apache's and ours: whichever of them a client writes through records the same lines, and so does the one
 * beside it (SURFACE-7).
 */
@Timeout(120)
@VerifyTier
class AuditLogAgainstApacheTest {
    private static final String LOGGER = "Slf4jAuditLogger";
    private static final byte[] DATA = {1};

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private interface Attempt {
        void run() throws KeeperException, InterruptedException;
    }

    @Test
    void sameLinesOnTheSameServers() throws Exception {
        EnsembleProcess ensemble = SERVERS.start(
                "audited",
                List.of(Flavor.APACHE, Servers.underTest(), Servers.underTest()),
                options -> options.withSetting("audit.enable", "true"));
        ServerProcess zooKeeper = ensemble.server(1);
        ServerProcess matriarch = ensemble.server(2);
        writeThrough(zooKeeper, "/t");
        writeThrough(matriarch, "/o");
        await("the last line on both")
                .atMost(Clients.SERVING_BOUND)
                .until(() -> hasEnd(lines(zooKeeper, "/o")) && hasEnd(lines(matriarch, "/o")));

        assertThat(lines(zooKeeper, "/t")).as("the oracle records").hasSizeGreaterThan(15);
        assertThat(lines(matriarch, "/o")).as("through the server itself").isEqualTo(lines(zooKeeper, "/t"));
        assertThat(lines(matriarch, "/t")).as("through another server").isEqualTo(lines(zooKeeper, "/o"));
        assertThat(all(matriarch).get(0)).isEqualTo(all(zooKeeper).get(0)).contains("operation=serverStart");
        matriarch.stop();
        assertThat(all(matriarch)).last().asString().contains("operation=serverStop\tresult=invoked");
    }

    private static void writeThrough(ServerProcess server, String root) throws Exception {
        ZooKeeper client = Clients.connect(server.connectString());
        client.create(root, DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.create(root + "/c", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
        client.create(root + "/e-", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        attempt(() -> client.create(root, DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        attempt(() -> client.create(root + "/none/x", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        client.setData(root, DATA, -1);
        attempt(() -> client.setData(root, DATA, 77));
        attempt(() -> client.delete(root + "/none", -1));
        client.getData(root, false, null);
        client.addAuthInfo("digest", "ann:secret".getBytes(StandardCharsets.UTF_8));
        client.create(root + "/own", DATA, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        client.setACL(root + "/own", Ids.READ_ACL_UNSAFE, -1);
        attempt(() -> client.setACL(root + "/own", Ids.OPEN_ACL_UNSAFE, -1));
        attempt(() -> client.setData(root + "/own", DATA, -1));
        client.multi(List.of(
                Op.check(root, -1),
                Op.create(root + "/m", DATA, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                Op.setData(root + "/m", DATA, 0),
                Op.delete(root + "/m", -1)));
        attempt(() -> client.multi(List.of(Op.setData(root, DATA, -1), Op.delete(root + "/none", -1))));
        client.delete(root + "/own", -1);
        Clients.close(client);
    }

    /** What fails is recorded, too. */
    private static void attempt(Attempt attempt) throws InterruptedException {
        try {
            attempt.run();
        } catch (KeeperException expected) {
            return;
        }
        throw new AssertionError("this was to fail");
    }

    private static boolean hasEnd(List<String> lines) {
        return lines.stream().anyMatch(line -> line.contains("ephemeralZNodeDeletion"));
    }

    /** Lines about what was written below {@code root}, and the failed multi of that client, without session and root. */
    private static List<String> lines(ServerProcess server, String root) {
        List<String> lines = new ArrayList<>();
        String session = "none yet";
        for (String line : all(server)) {
            String ownSession = line.replaceAll("(session=\\w+\t).*", "$1");
            if (line.contains("znode=" + root)) {
                session = ownSession;
            }
            if (ownSession.equals(session)) {
                lines.add(line.replace(session, "").replace("znode=" + root, "znode=ROOT"));
            }
        }
        return lines;
    }

    private static List<String> all(ServerProcess server) {
        Path file = server.flavor() == Flavor.APACHE
                ? server.log()
                : server.directory().resolve("zookeeper_audit.log");
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.contains(LOGGER))
                    .map(line -> line.substring(line.indexOf(LOGGER) + LOGGER.length())
                            .replaceAll("^(: | - )", "")
                            // Apache's names them in the order of a hash table.
                            .replace("user=ann,127.0.0.1", "user=127.0.0.1,ann"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

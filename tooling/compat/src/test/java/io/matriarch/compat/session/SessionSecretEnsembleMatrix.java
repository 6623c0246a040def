package io.matriarch.compat.session;

import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.Clients;
import io.matriarch.compat.Servers;
import io.matriarch.harness.client.RawConnection;
import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.SessionPassword;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One session of ZooKeeper's client outlives each procedure for session secrets in docs/reference/isolation.md, and the way back. */
@Timeout(600)
class SessionSecretEnsembleMatrix {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final String SETTING = "matriarch.session.secretFile=";
    private static final String DERIVABLE = "zookeeper";
    private static final String FIRST = "a".repeat(32);
    private static final String SECOND = "b".repeat(32);
    private static final String SUPERUSER = "super:secret";
    private static final String POLICY_PATH = "/zookeeper/isolation";
    private static final String POLICY = "private /app digest:app:hash\n";

    private EnsembleProcess ensemble;
    private ZooKeeper client;

    @Test
    void sessionSurvivesEnablingChangingAndDisablingTheSecret_andTheReturnToZooKeeper() throws Exception {
        String digest = DigestAuthenticationProvider.generateDigest(SUPERUSER);
        ensemble = SERVERS.start(
                "ensemble",
                Collections.nCopies(3, Flavor.MATRIARCH),
                options -> options.withSetting("matriarch.isolation", "true")
                        .withSetting("DigestAuthenticationProvider.superDigest", digest));
        client = Clients.connect(ensemble.connectString(), 40_000, event -> {});
        try {
            client.addAuthInfo("digest", SUPERUSER.getBytes(UTF_8));
            client.create(POLICY_PATH, POLICY.getBytes(UTF_8), ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            client.create("/mine", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            assertDerivedPassword("closed");

            rollingRestart(Flavor.MATRIARCH, FIRST, DERIVABLE);
            rollingRestart(Flavor.MATRIARCH, FIRST);
            assertDerivedPassword("closed");

            rollingRestart(Flavor.MATRIARCH, SECOND, FIRST);
            rollingRestart(Flavor.MATRIARCH, SECOND);
            assertDerivedPassword("closed");

            ServerProcess leader = ensemble.leader();
            leader.kill();
            awaitSession();
            leader.start();
            awaitSession();

            rollingRestart(Flavor.MATRIARCH, DERIVABLE, SECOND);
            rollingRestart(Flavor.MATRIARCH);
            assertDerivedPassword("granted");

            rollingRestart(Flavor.APACHE);
            assertThat(client.getData(POLICY_PATH, false, null)).asString(UTF_8).isEqualTo(POLICY);
        } finally {
            Clients.close(client);
        }
    }

    @Test
    void aNewEnsembleHasASecretThatEveryServerGets_andReturnsToZooKeeperInOneStep() throws Exception {
        withSession("new", Flavor.MATRIARCH, () -> {
            assertDerivedPassword("closed");
            for (ServerProcess server : ensemble.servers()) {
                server.stop();
                ChildProcesses.delete(
                        server.directory().resolve("data/version-2").toFile());
                server.start();
                awaitSession();
            }
            assertDerivedPassword("closed");

            rollingRestart(Flavor.MATRIARCH, DERIVABLE);
            rollingRestart(Flavor.APACHE, DERIVABLE);
        });
    }

    @Test
    void aMigratedEnsembleEnablesASecret_andReturnsToZooKeeperInOneStep() throws Exception {
        withSession("migrated", Flavor.APACHE, () -> {
            rollingRestart(Flavor.MATRIARCH);
            assertDerivedPassword("granted");
            rollingRestart(Flavor.MATRIARCH, FIRST, DERIVABLE);
            rollingRestart(Flavor.MATRIARCH, FIRST);
            assertDerivedPassword("closed");

            rollingRestart(Flavor.MATRIARCH, DERIVABLE, FIRST);
            rollingRestart(Flavor.APACHE, DERIVABLE, FIRST);
        });
    }

    private interface Procedure {
        void run() throws IOException;
    }

    private void withSession(String name, Flavor flavor, Procedure procedure) throws Exception {
        ensemble = SERVERS.start(name, Collections.nCopies(3, flavor), options -> options);
        client = Clients.connect(ensemble.connectString(), 40_000, event -> {});
        try {
            client.create("/mine", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            procedure.run();
        } finally {
            Clients.close(client);
            ensemble.close();
        }
    }

    /** Without secrets, the setting is removed. */
    private void rollingRestart(Flavor flavor, String... secrets) throws IOException {
        for (ServerProcess server : ensemble.servers()) {
            server.stop();
            Path config = server.directory().resolve("zoo.cfg");
            List<String> lines = new ArrayList<>(Files.readAllLines(config));
            lines.removeIf(line -> line.startsWith(SETTING));
            if (secrets.length > 0) {
                lines.add(SETTING + Files.write(config.resolveSibling("secrets"), List.of(secrets)));
            }
            Files.write(config, lines);
            server.startAs(flavor);
            awaitSession();
        }
    }

    private void awaitSession() {
        ensemble.awaitServing(Clients.SERVING_BOUND);
        long owner = await("the client's next response")
                .atMost(Clients.SERVING_BOUND)
                .ignoreException(KeeperException.ConnectionLossException.class)
                .until(() -> client.setData("/mine", null, -1).getEphemeralOwner(), id -> true);
        assertThat(owner).isEqualTo(client.getSessionId());
    }

    private void assertDerivedPassword(String outcome) throws IOException {
        long id = client.getSessionId();
        ConnectRequest derived = new ConnectRequest(0, 0, 10_000, id, SessionPassword.of(id), true, false);
        for (ServerProcess server : ensemble.servers()) {
            assertThat(Outcomes.handshake(() -> RawSession.connect(new RawConnection(server.clientAddress()), derived)))
                    .isEqualTo(outcome);
        }
        await("the client's return")
                .atMost(Clients.SERVING_BOUND)
                .ignoreExceptionsMatching(failure -> failure instanceof KeeperException.SessionMovedException
                        || failure instanceof KeeperException.ConnectionLossException)
                .until(() -> client.setData("/mine", null, -1) != null);
    }
}

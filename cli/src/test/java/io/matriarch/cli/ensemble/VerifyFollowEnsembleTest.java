package io.matriarch.cli.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.EnsembleMembers;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.harness.proxy.StreamInterceptor;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** {@code ensemble verify --for} against in-process servers. */
@Timeout(120)
@VerifyTier
class VerifyFollowEnsembleTest {
    private static final String MARK = "planted";

    @TempDir
    private Path directory;

    @Test
    void run_survivesALeaderChangeAndAnOutage() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(3);
                BackgroundVerify run = new BackgroundVerify("--servers", ensemble.connectString(), "--for", "3d")) {
            run.awaitLine("joined", 1);
            TestServer first = ensemble.leader();
            create(first, "/a", "", ZooDefs.Ids.OPEN_ACL_UNSAFE);
            first.kill();
            create(ensemble.leaderOtherThan(first), "/b", "", ZooDefs.Ids.OPEN_ACL_UNSAFE);
            run.awaitLine("joined", 2);
            int joins = run.all("joined").size();
            int losses = run.all("disconnected").size();
            ensemble.servers().stream().filter(TestServer::isRunning).forEach(TestServer::kill);
            assertThat(run.awaitLine("disconnected", losses + 2).path("why").asString())
                    .contains("no leader found");
            ensemble.servers().forEach(TestServer::start);
            run.awaitLine("joined", joins + 1);
            JsonNode summary = run.stop();
            assertThat(summary.at("/operations/create").asLong()).as("%s", run).isEqualTo(2);
            assertThat(summary.path("leaderChanges").asLong()).isGreaterThanOrEqualTo(2);
            assertThat(summary.path("matched").asLong())
                    .isEqualTo(summary.path("transactions").asLong());
            assertThat(summary.path("gaps").asLong()).isZero();
        }
    }

    /** The observer receives other data than the servers have, once. It then reads the znodes, while the difference exists. */
    @ParameterizedTest
    @CsvSource({"true, znodesDiffer, 1", "false, undecided, 2"})
    void differentData_decidesTheVerdictAlthoughItEnds(boolean isReadable, String outcome, int exit) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(3);
                ClientProxy proxy = changing(ensemble.leader());
                BackgroundVerify run = through(proxy, ensemble)) {
            run.awaitLine("joined", 1);
            List<ACL> acl = isReadable
                    ? ZooDefs.Ids.OPEN_ACL_UNSAFE
                    : List.of(new ACL(ZooDefs.Perms.WRITE, ZooDefs.Ids.ANYONE_ID_UNSAFE));
            create(ensemble.leader(), "/a", MARK, new ArrayList<>(acl));
            assertThat(run.awaitLine("digestDifference", 1).path("outcome").asString())
                    .isEqualTo(outcome);
            ZooKeeper client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
            try {
                client.delete("/a", -1);
            } finally {
                client.close();
            }
            if (isReadable) {
                assertThat(run.awaitLine("difference", 1).path("path").asString())
                        .isEqualTo("/a");
                run.awaitLine("joined", 2);
            }
            assertThat(run.stop().at("/differences/" + outcome).asLong()).isEqualTo(1);
            assertThat(run.awaitExit()).isEqualTo(exit);
        }
    }

    @Test
    void verdict_saysThatAclsHidZnodes() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(3)) {
            ACL writeOnly = new ACL(ZooDefs.Perms.WRITE, ZooDefs.Ids.ANYONE_ID_UNSAFE);
            create(ensemble.leader(), "/a", "", new ArrayList<>(List.of(writeOnly)));
            try (BackgroundVerify run = new BackgroundVerify("--servers", ensemble.connectString())) {
                assertThat(run.awaitLine("result", 1).path("hiddenByAcls").asBoolean())
                        .isTrue();
            }
        }
    }

    private BackgroundVerify through(ClientProxy proxy, TestEnsemble ensemble) throws IOException {
        Path config = Files.writeString(
                directory.resolve("zoo.cfg"),
                "server.%d=127.0.0.1:%d:1\n".formatted(ensemble.leader().sid(), proxy.port()));
        return new BackgroundVerify("--config", config, "--servers", ensemble.connectString(), "--for", "3d");
    }

    /** Returns a proxy to the leader's quorum port that changes the last byte of the first {@link #MARK}. */
    private static ClientProxy changing(TestServer leader) throws Exception {
        EnsembleMembers members =
                EnsembleMembers.query(List.of(Address.parse(leader.connectString())), new Network(null, 30_000));
        int port = Objects.requireNonNull(members.quorumAddresses().get(leader.sid()))
                .get(0)
                .port();
        AtomicBoolean isPlanted = new AtomicBoolean();
        return ClientProxy.raw(port, () -> new StreamInterceptor() {
            @Override
            public void copyToClient(InputStream server, OutputStream client) throws IOException {
                int matched = 0;
                byte[] bytes = new byte[8192];
                for (int count = server.read(bytes); count >= 0; count = server.read(bytes)) {
                    for (int i = 0; i < count && !isPlanted.get(); i++) {
                        matched = bytes[i] == MARK.charAt(matched) ? matched + 1 : 0;
                        if (matched == MARK.length()) {
                            bytes[i] = 'X';
                            isPlanted.set(true);
                        }
                    }
                    client.write(bytes, 0, count);
                }
            }
        });
    }

    private static void create(TestServer server, String path, String data, List<ACL> acl) throws Exception {
        ZooKeeper client = new ZooKeeper(server.connectString(), 30_000, event -> {});
        try {
            client.create(path, data.getBytes(StandardCharsets.UTF_8), acl, CreateMode.PERSISTENT);
        } finally {
            client.close();
        }
    }
}

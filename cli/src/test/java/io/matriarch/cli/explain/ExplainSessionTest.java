package io.matriarch.cli.explain;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.wire.text.Hex;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Timeout(120)
@VerifyTier
class ExplainSessionTest {
    private static TestEnsemble ensemble;

    @BeforeAll
    static void start() throws Exception {
        String digest = DigestAuthenticationProvider.generateDigest("super:secret");
        ensemble = TestEnsemble.start(
                3,
                settings -> settings.admin(AdminSettings.at("127.0.0.1", FreePorts.next()))
                        .snapCount(20)
                        .superDigest(digest));
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    private static ZooKeeper connect() throws Exception {
        ZooKeeper client = new ZooKeeper(ensemble.server(2).connectString(), 30_000, event -> {});
        client.exists("/", false);
        return client;
    }

    private static String explain(String... args) {
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text, true);
        int exitCode = new CommandLine(new ExplainCommand())
                .setOut(writer)
                .setErr(writer)
                .execute(args);
        return exitCode + " " + text.toString().replaceAll("\\s+", " ");
    }

    /** The log and the session record are written asynchronously. */
    private static String awaitFacts(List<String> args, String... facts) {
        return await().atMost(Duration.ofSeconds(30))
                .until(
                        () -> explain(args.toArray(String[]::new)),
                        text -> Stream.of(facts).allMatch(text::contains));
    }

    private static List<String> online(ZooKeeper client, String... more) {
        return Stream.concat(
                        Stream.of("--session", Hex.of(client.getSessionId()), "--servers", ensemble.connectString()),
                        Stream.of(more))
                .toList();
    }

    @Test
    void anExpiredLeader_hasItsClientZnodesAndSuccessor_acrossSnapshots() throws Exception {
        ZooKeeper first = connect();
        ZooKeeper second = connect();
        first.addAuthInfo("digest", "ann:password".getBytes(StandardCharsets.UTF_8));
        first.create("/billing", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        first.create("/billing/_c_z-latch-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        first.create("/released", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        second.create("/billing/_c_a-latch-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        for (int i = 0; i < 60; i++) {
            second.setData("/billing", null, -1);
        }
        first.delete("/released", -1);
        first.create("/broker", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        assertThat(awaitFacts(online(second), "is alive", "number 2 in")).doesNotContain("leader of");

        ensemble.expireImmediately(first.getSessionId());

        String id = Hex.of(first.getSessionId());
        String[] facts = {
            "0 Session " + id + " expired at",
            "127.0.0.1 as digest:ann",
            "Timeout 30s",
            "Opened",
            "/broker",
            "Lost leader of /billing; next: session " + Hex.of(second.getSessionId())
        };
        assertThat(awaitFacts(online(first), facts)).doesNotContain("/released", "password", "Part of");
        awaitFacts(List.of(id, "--data-dir", ensemble.server(2).dataDir().toString()), facts);
        awaitFacts(online(first, "--json"), "\"state\":\"expired\"", "{\"path\":\"/billing\",\"role\":\"leader\"");
        awaitFacts(online(second), "Holds leader of /billing");
        first.close();
        second.close();
    }

    @Test
    void aReader_isKnownOnlyWhileConnected() throws Exception {
        ZooKeeper reader = connect();
        awaitFacts(online(reader), "is alive", "Connection 127.0.0.1:");
        reader.close();
        awaitFacts(online(reader), "closed by its client", "no ephemeral znodes", "Unknown Its client");
    }

    @Test
    void aReaderThatExits_hasTheCauseAndConnectionThatTheServersLogged() throws Exception {
        ZooKeeper reader = new ZooKeeper(ensemble.follower().connectString(), 4_000, event -> {});
        reader.exists("/", false);
        reader.getTestable().injectSessionExpiration(); // the client stops without closing its session

        awaitFacts(online(reader, "--json"), "\"kind\":\"timed_out\"", "\"kind\":\"expired\"");
        assertThat(awaitFacts(online(reader), "expired at"))
                .contains(
                        "The leader, server " + ensemble.leader().sid(), "Connection 127.0.0.1 to server", " ended at ")
                .doesNotContain("operator", "Unknown");
    }

    @Test
    void aCloseAfterALostConnection_isNotAttributedToTheClient() throws Exception {
        ZooKeeper lost = connect();
        lost.getTestable().injectSessionExpiration();
        ZooKeeper witness = new ZooKeeper(
                ensemble.server(2).connectString(), 30_000, event -> {}, lost.getSessionId(), lost.getSessionPasswd());
        witness.exists("/", false);
        witness.close();

        assertThat(awaitFacts(online(lost), "was closed"))
                .contains("lost its connection", "last will", "to server 2 ended");
    }

    @Test
    void aServerWithoutAQuorum_answers() throws Exception {
        try (TestEnsemble pair =
                TestEnsemble.start(2, settings -> settings.admin(AdminSettings.at("127.0.0.1", FreePorts.next())))) {
            String server = pair.server(1).connectString();
            ZooKeeper client = new ZooKeeper(server, 30_000, event -> {});
            client.create("/held", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            client.getTestable().injectSessionExpiration();
            pair.kill(2);

            awaitFacts(
                    List.of(Hex.of(client.getSessionId()), "--servers", server),
                    "0 Session",
                    "was alive",
                    "quorum",
                    "/held");
        }
    }

    @Test
    void paths_needTheAclsOfTheirTime(@TempDir Path directory) throws Exception {
        ZooKeeper owner = connect();
        owner.addAuthInfo("digest", "bob:password".getBytes(StandardCharsets.UTF_8));
        owner.create("/hidden", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        owner.create("/hidden/child", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        owner.create("/hidden-leaf", null, Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
        owner.create("/public", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        owner.close();

        assertThat(awaitFacts(online(owner), "closed by", "/public"))
                .contains("Not shown 2")
                .containsOnlyOnce("not authorized")
                .doesNotContain("hidden", "bob");
        String auth = "digest:" + Files.writeString(directory.resolve("auth"), "super:secret");
        awaitFacts(online(owner, "--auth", auth), "/hidden/child", "/hidden-leaf", "digest:bob");
        ZooKeeper other = connect();
        other.delete("/hidden", -1);
        other.close();
        assertThat(awaitFacts(online(owner), "/public")).doesNotContain("hidden");
    }

    @Test
    void unknownSessionsAndBadInput(@TempDir Path empty) {
        String servers = "--servers=" + ensemble.connectString();
        assertThat(explain("0xff00000000000001", servers)).startsWith("1 Session 0xff00000000000001 was not found");
        assertThat(explain("0xzz", servers)).startsWith("2 ").contains("not a session ID");
        assertThat(explain("0x1", "--list", servers)).startsWith("2 --list applies");
        assertThat(explain("0x1", "--data-dir", empty.toString()))
                .startsWith("2 ")
                .contains("no snapshot");
    }
}

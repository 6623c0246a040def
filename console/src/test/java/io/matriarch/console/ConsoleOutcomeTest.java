package io.matriarch.console;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Compares what the API reports about writes and credentials with the tree. */
@Timeout(180)
@VerifyTier
class ConsoleOutcomeTest {
    private static final String[] ANN = {Api.CREDENTIALS, "digest:ann:secret"};

    private static TestEnsemble ensemble;
    private static RunningConsole console;
    private static ZooKeeper client;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(1);
        console = new RunningConsole(ensemble.connectString(), null, true);
        client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
        client.addAuthInfo("digest", "ann:secret".getBytes(StandardCharsets.UTF_8));
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        console.close();
        ensemble.close();
    }

    private static ACL digest(String secret, int perms) throws Exception {
        return new ACL(perms, new Id("digest", DigestAuthenticationProvider.generateDigest(secret)));
    }

    private static ACL anyone(int perms) {
        return new ACL(perms, Ids.ANYONE_ID_UNSAFE);
    }

    private static void create(String path, ACL... acl) throws Exception {
        client.create(
                path,
                null,
                acl.length == 0 ? Ids.OPEN_ACL_UNSAFE : new ArrayList<>(List.of(acl)),
                CreateMode.PERSISTENT);
    }

    private static void createChildren(String parent, int count) throws Exception {
        client.multi(IntStream.range(0, count)
                .mapToObj(i -> Op.create(parent + "/" + i, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                .toList());
    }

    private static JsonNode send(RunningConsole to, String method, String target, String body, String... headers)
            throws Exception {
        return new JsonMapper()
                .readTree(to.send(method, "/api/v1/" + target, body, headers).body());
    }

    private static String outcome(String method, String target, String body, String... headers) throws Exception {
        return send(console, method, target, body, headers).path("outcome").asString("");
    }

    @Test
    void deleteThatStopsMidway_isPartlyDone_andCountsTheDeletesInFlight() throws Exception {
        create("/tree");
        createChildren("/tree", 1500);
        create("/tree/0/kept");
        client.setACL("/tree/0", new ArrayList<>(List.of(anyone(Perms.READ))), -1);
        int before = client.getAllChildrenNumber("/tree");
        JsonNode response = send(console, "DELETE", "znode?path=/tree&version=0&recursive=true", "");
        assertThat(before - client.getAllChildrenNumber("/tree")).isEqualTo(1499);
        assertThat(response.path("outcome").asString("")).isEqualTo("partly_done");
        assertThat(response.path("message").asString()).contains("1,499", "/tree/0/kept");
        JsonNode repeated = send(console, "DELETE", "znode?path=/tree&version=0&recursive=true", "");
        assertThat(repeated.path("outcome").asString("")).isEqualTo("not_done");
        assertThat(repeated.path("message").asString()).contains("/tree/0/kept");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/a | 0 | " + OpCode.setData + " | PUT | znode?path=/a&version=0 | x",
                "/b | 0 | " + OpCode.create2 + " | POST | znode?path=/b/new | x",
                "/c | 0 | " + OpCode.delete + " | DELETE | znode?path=/c&version=0 | x",
                "/d | 1 | " + OpCode.multi + " | DELETE | znode?path=/d&version=0&recursive=true | x",
                "/e | 1001 | " + OpCode.delete + " | DELETE | znode?path=/e&version=0&recursive=true | x",
                "/f | 0 | " + OpCode.multi + " | POST | multi | [{\"op\":\"create\",\"path\":\"/f/new\"}]",
                "/g | 0 | " + OpCode.setACL
                        + " | PUT | acl?path=/g&version=0 | [{\"scheme\":\"world\",\"id\":\"anyone\",\"perms\":\"r\"}]"
            })
    void appliedWriteWithoutReply_isUnknown(
            String path, int children, int operation, String method, String target, String body) throws Exception {
        create(path);
        createChildren(path, children);
        Stat before = client.exists(path, false);
        try (ClientProxy proxy = new ClientProxy(ensemble.server(1).clientPort());
                RunningConsole behind = new RunningConsole(proxy.connectString(), null, true)) {
            proxy.dropReply(operation);
            JsonNode response = send(behind, method, target, method.equals("DELETE") ? "" : body);
            assertThat(response.path("outcome").asString("")).isEqualTo("unknown");
        }
        await().until(() -> !before.equals(client.exists(path, false)));
    }

    @Test
    void recreatedZnode_isNeitherChangedNorDeleted() throws Exception {
        create("/again");
        String old = console.get("znode?path=/again").path("czxid").asString();
        client.delete("/again", 0);
        create("/again");
        Stat before = client.exists("/again", false);
        String query = "?path=/again&version=0&czxid=";
        for (JsonNode response : List.of(
                send(console, "PUT", "znode" + query + old, "x"),
                send(console, "PUT", "acl" + query + old, "[]"),
                send(console, "DELETE", "znode" + query + old, ""),
                send(console, "DELETE", "znode" + query + old + "&recursive=true", ""))) {
            assertThat(response.toString()).contains("RECREATED", "not_done");
        }
        assertThat(client.exists("/again", false)).isEqualTo(before);
        assertThat(outcome("DELETE", "znode" + query + "0x" + Long.toHexString(before.getCzxid()), ""))
                .isEqualTo("done");
    }

    @Test
    void newZnode_hasTheAclOfItsParent_unlessTheRequestNamesOne() throws Exception {
        ACL ann = digest("ann:secret", Perms.ALL);
        create("/vault", ann);
        send(console, "POST", "znode?path=/vault/one", "x", ANN);
        send(console, "POST", "multi", """
            [{"op":"create","path":"/vault/a"},{"op":"create","path":"/vault/a/b"},
             {"op":"create","path":"/vault/open","acl":"world:anyone:cr"},{"op":"create","path":"/vault/open/c"}]\
            """, ANN);
        for (String path : List.of("/vault/one", "/vault/a", "/vault/a/b")) {
            assertThat(client.getACL(path, new Stat())).as(path).containsExactly(ann);
        }
        assertThat(client.getACL("/vault/open/c", new Stat())).containsExactly(anyone(Perms.CREATE | Perms.READ));
    }

    @Test
    void parentAclThatIsMaskedOrUnreadable_isNotReplacedByAnother() throws Exception {
        create("/masked", digest("ann:secret", Perms.READ | Perms.CREATE));
        create("/inbox", anyone(Perms.CREATE));
        for (String parent : List.of("/masked", "/inbox")) {
            assertThat(outcome("POST", "znode?path=" + parent + "/a", "x", ANN)).isEqualTo("not_done");
            assertThat(outcome("POST", "znode?acl=digest:ann:x:r&path=" + parent + "/a", "x", ANN))
                    .isEqualTo("not_done");
            assertThat(outcome("POST", "znode?acl=auth::cdrwa&path=" + parent + "/a", "x", ANN))
                    .isEqualTo("done");
        }
    }

    @Test
    void password_isVerifiedOnlyByAnAcl() throws Exception {
        create("/private", digest("ann:secret", Perms.READ));
        create("/public", digest("ann:secret", Perms.ALL), anyone(Perms.READ));
        for (String path : List.of("/private", "/public")) {
            assertThat(outcome("GET", "identity?path=" + path, "", ANN)).isEqualTo("done");
        }
        assertThat(outcome("GET", "identity?path=/public", "", Api.CREDENTIALS, "digest:ann:wrong"))
                .isEqualTo("not_done");
        assertThat(outcome("GET", "identity", "", ANN)).isEqualTo("unknown");
    }

    @Test
    void unreadableZnode_neitherConfirmsNorRefutesAPassword() throws Exception {
        create("/of-bob", digest("bob:secret", Perms.ALL));
        assertThat(outcome("GET", "identity?path=/of-bob", "", ANN)).isEqualTo("unknown");
        assertThat(outcome("GET", "identity?path=/of-bob", "", Api.CREDENTIALS, "digest:bob:wrong"))
                .isEqualTo("unknown");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "ISO-8859-1"})
    void nonAsciiPassword_worksInEitherEncoding(String charset) throws Exception {
        create("/" + charset, digest("bob:grün", Perms.READ));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), console.port)) {
            String request =
                    "GET /api/v1/znode?path=/" + charset + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
                            + Api.CREDENTIALS + ": digest:bob:grün\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(Charset.forName(charset)));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 200");
        }
    }
}

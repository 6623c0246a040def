package io.matriarch.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Checks the limits on requests and responses of a console that runs outside the servers. */
@Timeout(60)
@VerifyTier
class ConsoleLimitsTest {
    private static TestEnsemble ensemble;
    private static RunningConsole console;
    private static ZooKeeper client;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(1);
        console = new RunningConsole(ensemble.connectString(), null, true);
        client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        console.close();
        ensemble.close();
    }

    private static void create(String path, int sizeBytes, CreateMode mode) throws Exception {
        client.create(path, new byte[sizeBytes], Ids.OPEN_ACL_UNSAFE, mode);
    }

    @Test
    void aReadOnlyConsoleRejectsAWriteBeforeItsBody() throws Exception {
        try (RunningConsole readOnly = new RunningConsole(ensemble.connectString(), null, false);
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), readOnly.port)) {
            socket.setSoTimeout(10_000);
            String head = "PUT /api/v1/znode?path=/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readAllBytes())
                    .asString()
                    .startsWith("HTTP/1.1 403")
                    .contains("READ_ONLY");
        }
    }

    @Test
    void aWriteThatTheServerDropsForItsSizeGets413() throws Exception {
        try (RunningConsole own = new RunningConsole(ensemble.connectString(), null, true)) {
            HttpResponse<String> response = own.send("POST", "/api/v1/znode?path=/large", "x".repeat(1_500_000));
            assertThat(response.statusCode()).isEqualTo(413);
            assertThat(response.body()).contains("jute.maxbuffer");
        }
    }

    @Test
    void parsingStopsAtTheFirstElementBeyondTheLimit() throws Exception {
        String check = "{\"op\":\"check\",\"path\":\"/\",\"version\":-1,\"unknown\":[{\"op\":1}]}";
        assertThat(console.send("POST", "/api/v1/multi", "[" + (check + ",").repeat(999) + check + "]")
                        .statusCode())
                .isEqualTo(200);
        HttpResponse<String> response =
                console.send("POST", "/api/v1/multi", "[" + (check + ",").repeat(1001) + "not JSON");
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("1000");
    }

    @Test
    void nullPermissionsGet400() throws Exception {
        HttpResponse<String> response = console.send(
                "PUT",
                "/api/v1/acl?path=/absent&version=-1",
                "[{\"scheme\":\"world\",\"id\":\"anyone\",\"perms\":null}]");
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("perms");
    }

    @Test
    void nullDataIsStoredAsNoData() throws Exception {
        HttpResponse<String> response =
                console.send("POST", "/api/v1/multi", "[{\"op\":\"create\",\"path\":\"/null\",\"data\":null}]");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(client.getData("/null", false, null)).isEmpty();
    }

    @Test
    void anInvalidEncodingGets400() throws Exception {
        HttpResponse<String> response = console.send("POST", "/api/v1/multi", "\0\0[\0");
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("invalid encoding");
    }

    @Test
    void malformedListsGet400() throws Exception {
        for (String body : List.of(
                "",
                "{}",
                "[",
                "[{",
                "[{\"op\":",
                "[1]",
                "[{\"path\":[]}]",
                "[{\"path\":null}]",
                "[{\"a\":" + "[".repeat(5000))) {
            assertThat(console.send("POST", "/api/v1/multi", body).statusCode())
                    .as(body)
                    .isEqualTo(400);
        }
    }

    @Test
    void pagesAndCandidateListsAreBoundedInBytes() throws Exception {
        create("/big", 0, CreateMode.PERSISTENT);
        for (int i = 0; i < 5; i++) {
            create("/big/c-", 400_000, CreateMode.EPHEMERAL_SEQUENTIAL);
        }
        List<Integer> pageSizes = new ArrayList<>();
        String after = "";
        while (after != null) {
            JsonNode page = console.get("znodes?path=/big&data=true&after=" + after);
            pageSizes.add(page.path("znodes").size());
            after = page.path("next").stringValue(null);
        }
        assertThat(pageSizes).containsExactly(2, 2, 1);
        JsonNode election = console.get("candidates?path=/big");
        assertThat(election.path("candidates").asInt()).isEqualTo(5);
        assertThat(election.path("line").size()).isEqualTo(2);
    }

    @Test
    void aRecursiveDeleteOfLongPathsStaysWithinJuteMaxbuffer() throws Exception {
        create("/long", 0, CreateMode.PERSISTENT);
        String parent = "/long/" + "p".repeat(20_000);
        create(parent, 0, CreateMode.PERSISTENT);
        for (int i = 0; i < 60; i++) {
            create(parent + "/" + i, 0, CreateMode.PERSISTENT);
        }
        assertThat(console.send("DELETE", "/api/v1/znode?path=/long&version=-1&recursive=true", "")
                        .statusCode())
                .isEqualTo(200);
        assertThat(client.exists("/long", false)).isNull();
    }
}

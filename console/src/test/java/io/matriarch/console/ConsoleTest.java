package io.matriarch.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.testkit.TestEnsemble;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** The console over real sockets, with real servers behind it. */
@Timeout(60)
@VerifyTier
class ConsoleTest {
    private static TestEnsemble ensemble;
    private static RunningConsole console;
    private static ZooKeeper client;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(3, settings -> settings.fourLetterWords(List.of("*")));
        console = new RunningConsole(ensemble.connectString(), null, true);
        client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
        create("/jobs", "", CreateMode.PERSISTENT);
        create("/jobs/c-", "first", CreateMode.EPHEMERAL_SEQUENTIAL);
        create("/jobs/c-", "second", CreateMode.EPHEMERAL_SEQUENTIAL);
        create("/many", "", CreateMode.PERSISTENT);
        for (String name : List.of("a", "b", "c", "<img src=x onerror=alert(1)>")) {
            create("/many/" + name, "data of " + name, CreateMode.PERSISTENT);
        }
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        console.close();
        ensemble.close();
    }

    private static void create(String path, String data, CreateMode mode) throws Exception {
        client.create(path, data.getBytes(StandardCharsets.UTF_8), Ids.OPEN_ACL_UNSAFE, mode);
    }

    @Test
    void everyResponseMatchesTheOpenApiFile() throws Exception {
        List<String> problems = new ArrayList<>();
        JsonNode description = console.get("openapi.json");
        OpenApiCheck check = new OpenApiCheck(description);
        for (String query : check.queries()) {
            HttpResponse<String> answer = console.send("GET", "/api/v1" + query, "", Api.CREDENTIALS, "digest:a:b");
            if (query.startsWith("/history")) {
                assertThat(answer.body()).contains("NO_HISTORY", "admin port");
                continue;
            }
            assertThat(answer.statusCode()).as(query).isEqualTo(200);
            problems.addAll(check.problemsOf(query, answer.body()));
        }
        assertThat(problems).isEmpty();
    }

    @Test
    void theOverviewNamesTheLeader() throws Exception {
        JsonNode overview = console.get("overview");
        assertThat(overview.path("leader").asLong()).isEqualTo(ensemble.leader().sid());
        assertThat(overview.path("means").asString()).contains("one of three voters");
    }

    @Test
    void childrenComeInPagesAndCanBeFound() throws Exception {
        JsonNode first = console.get("znodes?path=/many&limit=3&data=true");
        assertThat(first.path("total").asInt()).isEqualTo(4);
        assertThat(first.path("znodes").get(0).path("data").asString())
                .isEqualTo("data of <img src=x onerror=alert(1)>");
        assertThat(first.path("next").asString()).isEqualTo("b");
        JsonNode second = console.get("znodes?path=/many&limit=3&after=b");
        assertThat(second.path("znodes").findValuesAsString("name")).containsExactly("c");
        assertThat(second.path("next").isNull()).isTrue();
        assertThat(console.get("znodes?path=/many&find=IMG").path("znodes")).hasSize(1);
    }

    @Test
    void theLeaderOfAPathIsItsFirstCandidate() throws Exception {
        assertThat(console.get("leader?path=/jobs").path("data").asString()).isEqualTo("first");
        assertThat(console.send("GET", "/api/v1/leader?path=/jobs&raw=true", "").body())
                .isEqualTo("first");
        assertThat(console.send("GET", "/api/v1/leader?path=/many", "").statusCode())
                .isEqualTo(404);
        JsonNode elections = console.get("candidates").path("elections");
        assertThat(elections.findValuesAsString("candidates")).containsExactly("2");
    }

    @Test
    void protectedZnodes_areShownToAuthenticatedCallers() throws Exception {
        Id ann = new Id("digest", DigestAuthenticationProvider.generateDigest("ann:secret"));
        client.create(
                "/private",
                new byte[] {(byte) 0xff},
                new ArrayList<>(List.of(new ACL(Perms.ALL, ann))),
                CreateMode.PERSISTENT);
        assertThat(console.get("znode?path=/private").path("error").asString()).isEqualTo("NOAUTH");
        JsonNode shown = console.get("znode?path=/private", Api.CREDENTIALS, "digest:ann:secret");
        assertThat(shown.path("encoding").asString()).isEqualTo("base64");
        assertThat(console.get("znode?path=/private").path("error").asString()).isEqualTo("NOAUTH");
    }

    @Test
    void invalidRequest_isRejectedWithTheReason() throws Exception {
        assertThat(console.get("znode?path=/nothing").path("error").asString()).isEqualTo("NONODE");
        assertThat(console.get("znode?path=jobs/").path("message").asString()).startsWith("path: ");
        assertThat(console.get("nothing").path("error").asString()).isEqualTo("NOTHING_HERE");
    }

    @Test
    void crossOriginRequests_areRejected() throws Exception {
        String own = "http://127.0.0.1:" + console.port;
        assertThat(console.send("GET", "/api/v1/overview", "", "Origin", own).statusCode())
                .isEqualTo(200);
        for (String foreign : List.of("http://evil.example", "null", "http://127.0.0.1:1")) {
            assertThat(console.send("GET", "/api/v1/overview", "", "Origin", foreign)
                            .statusCode())
                    .as(foreign)
                    .isEqualTo(403);
        }
        assertThat(console.send(
                                "GET",
                                "/api/v1/overview",
                                "",
                                "Sec-Fetch-Site",
                                "cross-site",
                                "Sec-Fetch-Mode",
                                "no-cors")
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void thePageIsSmallAndMayLoadNothingFromElsewhere() throws Exception {
        HttpResponse<String> page = console.send("GET", "/", "");
        assertThat(page.headers().firstValue("Content-Security-Policy").orElse(""))
                .startsWith("default-src 'none'");
        long packed = 0;
        for (String file : List.of(
                "/",
                "/style.css",
                "/app.js",
                "/dom.js",
                "/api.js",
                "/account.js",
                "/requests.js",
                "/words.js",
                "/text.js",
                "/json.js",
                "/diff.js",
                "/differences.js",
                "/icons.js",
                "/lead.js",
                "/overview.js",
                "/elections.js",
                "/candidates.js",
                "/tree.js",
                "/sessions.js",
                "/load.js",
                "/members.js",
                "/dialog.js",
                "/changes.js",
                "/history.js",
                "/playground.js")) {
            HttpResponse<String> answer = console.send("GET", file, "", "Accept-Encoding", "gzip");
            assertThat(answer.statusCode()).as(file).isEqualTo(200);
            assertThat(answer.headers().firstValue("Content-Encoding")).hasValue("gzip");
            packed += answer.headers().firstValueAsLong("Content-Length").orElseThrow();
        }
        assertThat(packed).isLessThan(100_000);
    }

    @Test
    void configuredPassword_isRequired() throws Exception {
        try (RunningConsole closed = new RunningConsole(ensemble.connectString(), "pass:word", false)) {
            assertThat(closed.send("GET", "/", "").statusCode()).isEqualTo(401);
            assertThat(closed.send("GET", "/", "", "Authorization", basic("x:wrong"))
                            .statusCode())
                    .isEqualTo(401);
            assertThat(closed.send("GET", "/", "", "Authorization", basic("x:pass:word"))
                            .statusCode())
                    .isEqualTo(200);
            // Nor may anybody write where that was not allowed.
            String target = "/api/v1/znode?path=/jobs&version=-1&recursive=true";
            assertThat(closed.send("DELETE", target, "", "Authorization", basic("x:pass:word"))
                            .body())
                    .contains("READ_ONLY");
            assertThat(client.exists("/jobs", false)).isNotNull();
        }
    }

    private static String basic(String text) {
        return "Basic " + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aWriteIsForTheVersionThatWasRead() throws Exception {
        String znode = "/api/v1/znode?path=/written";
        assertThat(console.send("POST", znode, "one").body()).contains("\"version\":0");
        assertThat(console.send("PUT", znode, "two").body()).contains("version is missing");
        assertThat(console.send("PUT", znode + "&version=0", "two").body()).contains("\"version\":1");
        assertThat(console.send("PUT", znode + "&version=0", "three").statusCode())
                .isEqualTo(409);
        assertThat(console.get("znode?path=/written").path("data").asString()).isEqualTo("two");
        String both = """
            [{"op":"check","path":"/written","version":1},{"op":"create","path":"/written/a","data":"x"},
             {"op":"create","path":"/written/a/b"}]\
            """;
        assertThat(console.send("POST", "/api/v1/multi", both).body()).contains("/written/a/b");
        assertThat(console.send("DELETE", znode + "&version=1", "").body()).contains("NOTEMPTY");
        assertThat(console.send("DELETE", znode + "&version=0&recursive=true", "")
                        .body())
                .contains("BADVERSION");
        assertThat(console.send("DELETE", znode + "&version=1&recursive=true", "")
                        .body())
                .contains("\"deleted\":3");
    }

    @Test
    void changesAndLeadershipAreStreamed() throws Exception {
        create("/live", "", CreateMode.PERSISTENT);
        try (EventStreamClient changes = new EventStreamClient(console.port, "events?path=/live", null);
                EventStreamClient leader = new EventStreamClient(console.port, "events?leader=/live", null);
                EventStreamClient elections = new EventStreamClient(console.port, "events", null)) {
            assertThat(changes.next()).contains("event: begin", "\"from\":\"now\"");
            assertThat(leader.next()).contains("event: leader", "\"leader\":null");
            assertThat(elections.next()).contains("event: election", "\"epoch\":");
            create("/live/n-", "me", CreateMode.EPHEMERAL_SEQUENTIAL);
            String created = changes.next();
            assertThat(created).contains("event: created", "/live/n-0000000000");
            assertThat(leader.next()).contains("\"data\":\"me\"");
            client.setData("/live", new byte[1], -1);
            String id = created.replaceFirst("(?s).*id: (\\S+).*", "$1");
            try (EventStreamClient late = new EventStreamClient(console.port, "events?path=/live", id)) {
                assertThat(late.next()).contains("\"from\":\"" + id);
                assertThat(late.next()).contains("event: changed", "\"path\":\"/live\"");
            }
        }
    }

    @Test
    void adminPortServesTheConsoleIfConfigured() throws Exception {
        AdminSettings.Limits limits = new AdminSettings.Limits(false, false, 1);
        AdminSettings.Console page = new AdminSettings.Console(true, false, null);
        AdminSettings admin =
                new AdminSettings(true, "127.0.0.1", 0, true, "/commands", 30_000, null, limits, page, false);
        try (TestEnsemble one = TestEnsemble.start(1, settings -> settings.admin(admin))) {
            int port = one.server(1).server().orElseThrow().adminPort();
            HttpClient browser = HttpClient.newBuilder()
                    .followRedirects(HttpClient.Redirect.NORMAL)
                    .build();
            String base = "http://127.0.0.1:" + port;
            assertThat(text(browser, base + "/console")).contains("<title>Matriarch</title>");
            assertThat(text(browser, base + "/console/api/v1/overview")).contains("standalone server");
            assertThat(text(browser, base + "/console/api/v1/members")).contains("No voter failure");
            assertThat(text(browser, base + "/commands/ruok")).contains("\"error\" : null");
        }
    }

    private static String text(HttpClient browser, String address) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address)).build();
        return browser.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    @Test
    void playgroundSimulatesAKilledLeaderDeterministically() throws Exception {
        String query = "playground?servers=5&seed=3&happenings=kill-5-3000";
        JsonNode played = console.get(query);
        assertThat(played.path("complete").asBoolean()).isTrue();
        assertThat(played.path("elections").get(0).path("say").asString())
                .isEqualTo("Server 4 became the leader because server 5 was killed.");
        assertThat(console.get(query)).isEqualTo(played);
        assertThat(console.get("playground?happenings=kill-6-1").path("error").asString())
                .isEqualTo("BAD_REQUEST");
    }

    @Test
    void playgroundNamesNoLeaderWithoutAQuorum() throws Exception {
        for (String query : List.of(
                "servers=3&happenings=kill-1-4000,kill-2-8000",
                "servers=3&happenings=kill-1-4000,cut-3-8000",
                "servers=5&happenings=kill-1-4000,kill-2-4000,kill-3-4000")) {
            assertThat(console.get("playground?seed=1&" + query).path("leader").isNull())
                    .as(query)
                    .isTrue();
        }
        assertThat(console.get("playground?seed=1&servers=3&happenings=kill-1-4000,cut-2-5000,heal-1-6000")
                        .path("leader")
                        .isInt())
                .isTrue();
    }

    @Test
    void clientsOfThePlaygroundWaitWhileTheirLeaderIsCutOff() throws Exception {
        String query = "playground?servers=5&happenings=cut-5-3000";
        assertThat(console.get(query).path("writes").isNull()).isTrue();
        JsonNode writes = console.get(query + "&clients=2").path("writes");
        assertThat(writes.path("gapFromMillis").asInt()).isBetween(2900, 3000);
        assertThat(writes.path("gapMillis").asInt()).isBetween(100, 3000);
        assertThat(writes.path("per100Millis").get(31).asInt()).isZero();
        assertThat(writes.path("per100Millis").get(79).asInt()).isPositive();
        assertThat(console.get(query + "&clients=6").path("error").asString()).isEqualTo("BAD_REQUEST");
    }
}

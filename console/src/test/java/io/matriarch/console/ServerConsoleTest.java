package io.matriarch.console;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import io.matriarch.wire.text.Hex;
import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the features that need a server's admin port: reading the log and closing sessions. */
@Timeout(180)
@VerifyTier
class ServerConsoleTest {
    private static final String ANN = "X-ZooKeeper-Auth: digest:ann:secret\r\n";

    private final JsonMapper mapper = new JsonMapper();
    private final HttpClient browser = HttpClient.newHttpClient();
    private TestEnsemble ensemble;
    private ZooKeeper client;

    private void start(int size) throws Exception {
        AdminSettings.Limits limits = new AdminSettings.Limits(false, false, 1);
        AdminSettings.Console page = new AdminSettings.Console(true, true, null);
        AdminSettings admin =
                new AdminSettings(true, "127.0.0.1", 0, true, "/commands", 30_000, null, limits, page, false);
        ensemble = TestEnsemble.start(
                size,
                settings -> settings.admin(admin).fourLetterWords(List.of("*")).snapCount(40));
        client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
    }

    @AfterEach
    void stop() throws Exception {
        if (ensemble != null) {
            client.close();
            ensemble.close();
        }
    }

    private static int port(TestServer server) {
        return server.server().orElseThrow().adminPort();
    }

    private EventStreamClient listen(String query, String headers) throws IOException {
        return new EventStreamClient("/console/api/v1/events?" + query, headers, port(ensemble.server(1)));
    }

    private HttpResponse<String> send(String method, String query) throws Exception {
        return send(method, query, "");
    }

    private HttpResponse<String> send(String method, String query, String body) throws Exception {
        URI address = URI.create("http://127.0.0.1:" + port(ensemble.server(1)) + "/console/api/v1/" + query);
        HttpRequest request = HttpRequest.newBuilder(address)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return browser.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private void create(String path) throws Exception {
        client.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** So many that there are snapshots and logs between. */
    private long write(String path, int times) throws Exception {
        for (int i = 1; i < times; i++) {
            client.setData(path, new byte[10], -1, (code, at, context, stat) -> {}, null);
            if (i % 20 == 0) {
                client.exists(path, false); // what comes in one batch comes into one file
            }
        }
        return client.setData(path, new byte[10], -1).getMzxid();
    }

    @Test
    void pastChangesAreReplayedFromTheLog_underTheAclOfTheirTime() throws Exception {
        start(1);
        create("/a");
        create("/b");
        Id ann = new Id("digest", DigestAuthenticationProvider.generateDigest("ann:secret"));
        List<ACL> ownerAcl = new ArrayList<>(List.of(new ACL(Perms.ALL, ann)));
        client.create("/a/hers", new byte[0], ownerAcl, CreateMode.PERSISTENT);
        String from = Hex.of(write("/b", 130));
        client.addAuthInfo("digest", "ann:secret".getBytes(java.nio.charset.StandardCharsets.UTF_8));
        client.setData("/a/hers", new byte[1], -1);
        client.delete("/a/hers", -1);
        write("/b", 60);
        client.multi(List.of(
                Op.create("/a/1", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                Op.create("/a/2", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
        String afterFirst;
        try (EventStreamClient anonymousStream = listen("path=/a&from=" + from, "")) {
            assertThat(anonymousStream.next()).contains("event: begin", "\"from\":\"" + from);
            String first = anonymousStream.next();
            assertThat(first).contains("event: created", "/a/1");
            afterFirst = first.replaceFirst("(?s).*id: (\\S+).*", "$1");
            assertThat(anonymousStream.next()).contains("event: created", "/a/2");
            client.delete("/a/1", -1);
            assertThat(anonymousStream.next()).contains("event: deleted", "/a/1");
        }
        try (EventStreamClient ownerStream = listen("path=/a&from=" + from, ANN)) {
            assertThat(ownerStream.next()).contains("event: begin");
            assertThat(ownerStream.next()).contains("event: changed", "/a/hers");
            assertThat(ownerStream.next()).contains("event: deleted", "/a/hers");
            assertThat(ownerStream.next()).contains("event: created", "/a/1");
        }
        // The id counts more than what the address still says.
        try (EventStreamClient back = listen("path=/a&from=" + from, "Last-Event-ID: " + afterFirst + "\r\n")) {
            assertThat(back.next()).contains("event: begin");
            assertThat(back.next()).contains("event: created", "/a/2");
            assertThat(back.next()).contains("event: deleted", "/a/1");
        }
    }

    /** Returns the given fields of all changes in all pages. */
    private List<String> history(String path, String credentials, String... fields) throws Exception {
        OpenApiCheck check =
                new OpenApiCheck(mapper.readTree(send("GET", "openapi.json").body()));
        List<String> changes = new ArrayList<>();
        for (String until = ""; until != null; ) {
            URI address = URI.create(
                    "http://127.0.0.1:" + port(ensemble.server(1)) + "/console/api/v1/history?path=" + path + until);
            HttpRequest request = HttpRequest.newBuilder(address)
                    .header(Api.CREDENTIALS, "digest:" + credentials)
                    .build();
            String body =
                    browser.send(request, HttpResponse.BodyHandlers.ofString()).body();
            assertThat(check.problemsOf("/history", body)).as(body).isEmpty();
            JsonNode page = mapper.readTree(body);
            assertThat(page.path("changes").size()).isLessThanOrEqualTo(100);
            for (JsonNode change : page.path("changes")) {
                changes.add(String.join(
                                " ",
                                Stream.of(fields)
                                        .map(field -> change.at("/" + field).asString(""))
                                        .toList())
                        .strip());
            }
            page.path("gaps").forEach(gap -> changes.add("gap"));
            until = page.hasNonNull("older") ? "&until=" + page.path("older").asString() : null;
        }
        return changes;
    }

    @Test
    void theHistoryFollowsTheAclAtEachChange_andNamesClientsAsTheAdminPortWould() throws Exception {
        start(1);
        client.addAuthInfo("digest", "ann:secret".getBytes(StandardCharsets.UTF_8));
        create("/a");
        create("/b");
        write("/b", 1100);
        client.setACL("/a", Ids.CREATOR_ALL_ACL, -1);
        client.setData("/a", new byte[1], -1);
        client.setACL("/a", Ids.OPEN_ACL_UNSAFE, -1);
        client.delete("/a", -1);
        client.create("/private", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        client.setACL("/", new ArrayList<>(List.of(Ids.READ_ACL_UNSAFE.get(0), Ids.CREATOR_ALL_ACL.get(0))), -1);
        ensemble.server(1).stop(); // writes the session record
        ensemble.server(1).start();
        ensemble.leader();

        assertThat(history("/a", "bob:secret", "operation", "acl/0", "address"))
                .containsExactly("delete", "setAcl world:anyone:cdrwa", "setAcl", "create world:anyone:cdrwa");
        assertThat(history("/a", "ann:secret", "operation", "address", "users/0"))
                .hasSize(5)
                .contains("setData 127.0.0.1 digest:ann");
        assertThat(history("/a", "ann:secret", "acl/0")).contains("digest:ann:***:cdrwa");
        assertThat(history("/private", "bob:secret", "operation")).isEmpty();
        assertThat(history("/b", "bob:secret", "zxid").stream()
                        .map(Long::decode)
                        .toList())
                .hasSize(1101)
                .doesNotHaveDuplicates()
                .isSortedAccordingTo(Comparator.reverseOrder());
        assertThat(send("GET", "history?path=/a&until=now").statusCode()).isEqualTo(400);
    }

    @Test
    void theHistoryHidesZnodesBelowAnAncestorThatWasUnreadable() throws Exception {
        start(1);
        client.addAuthInfo("digest", "ann:secret".getBytes(StandardCharsets.UTF_8));
        create("/a");
        create("/b");
        client.create("/a/hers", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        create("/a/hers/open");
        write("/b", 1100); // the ACLs of the ancestors are in an earlier window of the log
        create("/a/hers/open/hidden");
        client.setACL("/a/hers", Ids.OPEN_ACL_UNSAFE, -1);
        create("/a/hers/open/shown");

        assertThat(history("/a", "bob:secret", "path")).containsExactly("/a/hers/open/shown", "/a/hers", "/a");
        assertThat(history("/", "bob:secret", "path"))
                .contains("/a/hers/open/shown")
                .doesNotContain("/a/hers/open", "/a/hers/open/hidden", "gap");
        assertThat(history("/a", "ann:secret", "path")).contains("/a/hers/open", "/a/hers/open/hidden");
    }

    @Test
    void pastDataFollowsTheAclAtTheTimeOfTheWrite() throws Exception {
        start(1);
        client.addAuthInfo("digest", "ann:secret".getBytes(StandardCharsets.UTF_8));
        create("/a");
        long open = client.setData("/a", new byte[] {'1'}, -1).getMzxid();
        client.setACL("/a", Ids.CREATOR_ALL_ACL, -1);
        long secret = client.setData("/a", new byte[] {'2'}, -1).getMzxid();
        client.setACL("/a", Ids.OPEN_ACL_UNSAFE, -1);
        client.multi(List.of(
                Op.setData("/a", new byte[] {'3'}, -1),
                Op.delete("/a", -1),
                Op.create("/a", new byte[] {'4'}, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT)));
        long replaced = client.exists("/a", false).getCzxid();

        String body = pastData("/a", open).body();
        assertThat(mapper.readTree(body).path("data").asString()).isEqualTo("1");
        assertThat(new OpenApiCheck(mapper.readTree(send("GET", "openapi.json").body()))
                        .problemsOf("/history/data", body))
                .isEmpty();
        for (long zxid : List.of(secret, replaced, replaced + 1000, 0L)) {
            assertThat(pastData("/a", zxid).body()).contains("NO_WRITE");
        }
        assertThat(pastData("/", open).statusCode()).isEqualTo(404);
        assertThat(send("GET", "history/data?path=/a").statusCode()).isEqualTo(400);
    }

    private HttpResponse<String> pastData(String path, long zxid) throws Exception {
        return send("GET", "history/data?path=" + path + "&zxid=" + Hex.of(zxid));
    }

    @Test
    void theHistoryCrossesEpochsAndMarksAMissingLog() throws Exception {
        start(3);
        create("/a");
        write("/a", 130);
        ensemble.leader().stop();
        ensemble.restore();
        client.close();
        client = new ZooKeeper(ensemble.server(1).connectString(), 30_000, event -> {});
        client.delete("/a", -1);
        // The server may apply a transaction before its own log has it.
        ensemble.server(1).stop();
        ensemble.restore();
        assertThat(history("/a", "bob:secret", "operation"))
                .hasSize(132)
                .startsWith("delete")
                .endsWith("create");

        try (Stream<Path> files = Files.list(ensemble.server(1).dataDir().resolve("version-2"))) {
            Files.delete(files.filter(file -> file.getFileName().toString().startsWith("log."))
                    .sorted()
                    .toList()
                    .get(1));
        }
        assertThat(history("/a", "bob:secret", "operation")).contains("delete", "gap", "create");
    }

    @Test
    void requestBeforeTheLog_reportsWhereTheLogStarts() throws Exception {
        start(1);
        create("/a");
        for (int i = 0; i < 200; i++) {
            // One after the other: where a log begins there is a snapshot too, without which nobody knows who might
            // read.
            client.setData("/a", new byte[10], -1);
        }
        List<Path> logs = new ArrayList<>();
        try (Stream<Path> files = Files.list(ensemble.server(1).dataDir().resolve("version-2"))) {
            files.filter(file -> file.getFileName().toString().startsWith("log."))
                    .forEach(logs::add);
        }
        logs.sort(Comparator.comparingLong(
                file -> Long.parseLong(file.getFileName().toString().substring(4), 16)));
        assertThat(logs).hasSizeGreaterThan(2);
        for (Path log : logs.subList(0, logs.size() - 1)) {
            Files.delete(log);
        }
        long first = Long.parseLong(
                logs.get(logs.size() - 1).getFileName().toString().substring(4), 16);
        HttpResponse<String> refused = send("GET", "events?path=/a&from=0x2");
        assertThat(refused.statusCode()).isEqualTo(410);
        assertThat(refused.body()).contains("TOO_OLD", "after " + Hex.of(first - 1));
        try (EventStreamClient back = listen("path=/a", "Last-Event-ID: 0x2-0\r\n")) {
            assertThat(back.next()).contains("event: begin");
            assertThat(back.next()).contains("event: gap", Hex.of(first - 1));
            assertThat(back.next()).contains("event: changed", Hex.of(first));
        }
    }

    @Test
    void pausedServer_streamsTheMissedChanges() throws Exception {
        start(3);
        TestServer own = ensemble.server(1);
        client.close();
        client = new ZooKeeper(
                ensemble.server(2).connectString() + "," + ensemble.server(3).connectString(), 30_000, event -> {});
        create("/a");
        EventStreamClient listener = listen("path=/a", "");
        try {
            assertThat(listener.next()).contains("event: begin");
            create("/a/before");
            String last = listener.next();
            assertThat(last).contains("/a/before");
            own.pause();
            await("the console's own session gives the server up")
                    .atMost(Duration.ofMinutes(3))
                    .until(() -> send("GET", "znode?path=/a").body().contains("CONNECTIONLOSS"));
            for (String name : List.of("/a/1", "/a/2", "/a/3")) {
                create(name);
            }
            own.resume();
            String first;
            try {
                first = listener.next();
            } catch (EOFException e) {
                // On a busy machine even the session of the console is over. Then one comes back as a browser does.
                listener.close();
                listener =
                        listen("path=/a", "Last-Event-ID: " + last.replaceFirst("(?s).*id: (\\S+).*", "$1") + "\r\n");
                assertThat(listener.next()).contains("event: begin");
                first = listener.next();
            }
            assertThat(first).contains("event: created", "/a/1");
            assertThat(listener.next()).contains("event: created", "/a/2");
            assertThat(listener.next()).contains("event: created", "/a/3");
            create("/a/after");
            assertThat(listener.next()).contains("/a/after");
        } finally {
            listener.close();
        }
    }

    @Test
    void slowReader_isDisconnectedWithoutBlockingOthers() throws Exception {
        start(1);
        create("/a");
        String name = "/a/" + "n".repeat(4000);
        try (EventStreamClient slow = listen("path=/a", "");
                EventStreamClient other = listen("path=/a", "")) {
            assertThat(slow.next()).contains("event: begin");
            assertThat(other.next()).contains("event: begin");
            int count = 2_000;
            CountDownLatch written = new CountDownLatch(count);
            Thread reader = new Thread(() -> {
                try {
                    for (int i = 0; i < count; i++) {
                        other.next();
                    }
                } catch (IOException e) {
                    // Then the test sees how far he came.
                }
            });
            reader.start();
            for (int i = 0; i < count; i++) {
                client.create(
                        name + i,
                        new byte[0],
                        Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT,
                        (code, path, context, made) -> written.countDown(),
                        null);
            }
            assertThat(written.await(30, TimeUnit.SECONDS)).isTrue();
            reader.join(20_000);
            assertThat(reader.isAlive()).isFalse();
            int reported = 0;
            try {
                while (reported < count) {
                    slow.next();
                    reported++;
                }
            } catch (IOException e) {
                // He was sent away.
            }
            assertThat(reported).isLessThan(count);
        }
    }

    private static String idOf(String event) {
        return event.replaceFirst("(?s).*id: (\\S+).*", "$1");
    }

    @Test
    void aStreamResumedAtALaggingServerRepeatsNothing() throws Exception {
        start(3);
        TestServer leader = ensemble.leader();
        TestServer lagging = ensemble.follower();
        client.close();
        client = new ZooKeeper(leader.connectString(), 30_000, event -> {});
        create("/a");
        String events = "/console/api/v1/events?path=/a";
        try (EventStreamClient early = new EventStreamClient(events, "", port(lagging));
                EventStreamClient first = new EventStreamClient(events, "", port(leader))) {
            assertThat(early.next()).contains("event: begin");
            assertThat(first.next()).contains("event: begin");
            ensemble.link(leader, lagging).silence();
            create("/a/seen");
            String id = idOf(first.next());
            try (EventStreamClient resumed =
                    new EventStreamClient(events, "Last-Event-ID: " + id + "\r\n", port(lagging))) {
                assertThat(resumed.next()).contains("event: begin");
                ensemble.heal();
                create("/a/new");
                assertThat(resumed.next()).contains("event: created", "/a/new");
            }
        }
    }

    @Test
    void anIdFromAnotherHistoryGetsAGap() throws Exception {
        start(1);
        create("/a");
        try (EventStreamClient listener = listen("path=/a", "Last-Event-ID: 0x7f00000001-0\r\n")) {
            assertThat(listener.next()).contains("event: begin");
            assertThat(listener.next()).contains("event: gap");
            create("/a/new");
            assertThat(listener.next()).contains("event: created", "/a/new");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 197})
    void aDamagedLogGetsAGap_andTheStreamContinues(int damaged) throws Exception {
        start(1);
        create("/a");
        String from = Hex.of(client.exists("/a", false).getCzxid());
        for (int i = 0; i < 200; i++) {
            create("/a/" + i + "-");
        }
        try (Stream<Path> files = Files.list(ensemble.server(1).dataDir().resolve("version-2"))) {
            for (Path log : files.filter(file -> file.getFileName().toString().startsWith("log."))
                    .toList()) {
                int at = Files.readString(log, StandardCharsets.ISO_8859_1).indexOf("/a/" + damaged + "-");
                if (at >= 0) {
                    try (FileChannel file = FileChannel.open(log, StandardOpenOption.WRITE)) {
                        file.write(ByteBuffer.allocate(1), at);
                    }
                }
            }
        }
        try (EventStreamClient listener = listen("path=/a&from=" + from, "")) {
            assertThat(listener.next()).contains("event: begin");
            for (int i = 0; i < damaged; i++) {
                assertThat(listener.next()).contains("/a/" + i + "-");
            }
            String gap = listener.next();
            assertThat(gap).contains("event: gap");
            create("/a/new");
            long resumed = Long.decode(idOf(gap));
            for (int i = damaged + 1; i < 200; i++) {
                if (client.exists("/a/" + i + "-", false).getCzxid() > resumed) {
                    assertThat(listener.next()).contains("/a/" + i + "-");
                }
            }
            assertThat(listener.next()).contains("/a/new");
        }
    }

    @Test
    void closedStreamsDoNotBlockNewOnes_andTheirWatchesAreRemoved() throws Exception {
        start(1);
        for (int i = 0; i < 300; i++) {
            try (EventStreamClient listener = listen("path=/p" + i, "")) {
                assertThat(listener.next()).contains("event: begin");
            }
        }
        JsonNode sessions = mapper.readTree(send("GET", "sessions?watches=true").body());
        assertThat(sessions.findValues("watches"))
                .anyMatch(watches -> !watches.isEmpty())
                .allMatch(watches -> watches.size() <= 128);
    }

    @Test
    void closedStreamsOfManyCallersDoNotBlockNewOnes() throws Exception {
        start(1);
        for (int i = 0; i < 40; i++) {
            try (EventStreamClient listener = listen("path=/a", "X-ZooKeeper-Auth: digest:user" + i + ":secret\r\n")) {
                assertThat(listener.next()).contains("event: begin");
            }
        }
    }

    @Test
    void aWriteBeyondJuteMaxbufferGets413_toTheByte() throws Exception {
        start(1);
        create("/a");
        // The request header, two lengths, the path and the version.
        int largest = ServerConfig.DEFAULT_JUTE_MAX_BUFFER - 22;
        assertThat(send("PUT", "znode?path=/a&version=-1", "x".repeat(largest)).statusCode())
                .isEqualTo(200);
        String create = "{\"op\":\"create\",\"path\":\"/b\",\"data\":\"" + "x".repeat(600_000) + "\"}";
        String entry = "{\"scheme\":\"digest\",\"perms\":\"r\",\"id\":\"a:" + "x".repeat(1_100_000) + "\"}";
        for (HttpResponse<String> response : List.of(
                send("PUT", "znode?path=/a&version=-1", "x".repeat(largest + 1)),
                send("PUT", "znode?path=/a&version=-1", "x".repeat(2 * largest)),
                send("POST", "znode?path=/b", "x".repeat(largest)),
                send("POST", "multi", "[" + create + "," + create + "]"),
                send("PUT", "acl?path=/a&version=-1", "[" + entry + "]"))) {
            assertThat(response.statusCode()).isEqualTo(413);
            assertThat(response.body()).contains("TOO_LARGE", "jute.maxbuffer", "1048575");
        }
    }

    @Test
    void aSessionEndsWithItsZnodes_ifWritingIsAllowed() throws Exception {
        start(3);
        CountDownLatch expired = new CountDownLatch(1);
        ZooKeeper other = new ZooKeeper(ensemble.server(2).connectString(), 30_000, event -> {
            if (event.getState() == KeeperState.Expired) {
                expired.countDown();
            }
        });
        ZooKeeper near = new ZooKeeper(ensemble.server(1).connectString(), 30_000, event -> {});
        try {
            near.create("/near", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            near.exists("/watched", true);
            JsonNode reported = mapper.readTree(send("GET", "sessions?watches=true&find=" + Hex.of(near.getSessionId()))
                    .body());
            assertThat(reported.path("mayEnd").asBoolean()).isTrue();
            assertThat(reported.at("/sessions/0/ephemerals/0").asString())
                    .as(reported.toString())
                    .isEqualTo("/near");
            assertThat(reported.at("/sessions/0/watches/0").asString()).isEqualTo("/watched");
            other.create("/its", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            String session = Hex.of(other.getSessionId());
            assertThat(send("DELETE", "sessions?session=0x1").statusCode()).isEqualTo(404);
            assertThat(send("DELETE", "sessions?session=" + session).body()).contains("\"outcome\":\"done\"");
            assertThat(expired.await(20, TimeUnit.SECONDS)).isTrue();
            assertThat(client.exists("/its", false)).isNull();
        } finally {
            near.close();
            other.close();
        }
        try (RunningConsole beside = new RunningConsole(ensemble.connectString(), null, true)) {
            assertThat(beside.send("DELETE", "/api/v1/sessions?session=0x1", "").body())
                    .contains("NOT_HERE");
        }
    }

    @Test
    void anAnonymousCallerCannotDeleteProtectedZnodesByClosingTheirSession() throws Exception {
        start(1);
        client.addAuthInfo("digest", "ann:secret".getBytes(StandardCharsets.UTF_8));
        client.create("/locks", new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        client.create("/locks/one", new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
        assertThat(send("DELETE", "sessions?session=" + Hex.of(client.getSessionId()))
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void theConsolesSessionsDoNotUseTheCredentialsOfTheServersJvm() {
        assertThat(ServerConsole.anonymous().settings().isSaslClientEnabled()).isFalse();
        assertThat(ServerConsole.anonymous().isSecure()).isFalse();
    }
}

package io.matriarch.server;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.election.PeerState;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command restore, on one server and on an ensemble (SURFACE-4). */
@Timeout(60)
@VerifyTier
class AdminRestoreTest {
    @TempDir
    Path dir;

    private final ReservedPorts ports = new ReservedPorts();
    private final List<MatriarchServer> servers = new ArrayList<>();
    private final Map<MatriarchServer, BlockingFileSystem> disks = new HashMap<>();

    @AfterEach
    void stop() throws IOException {
        disks.values().forEach(BlockingFileSystem::letGo);
        servers.forEach(MatriarchServer::kill);
        ports.close();
    }

    private MatriarchServer start(long sid, List<MemberConfig> members, String... more) throws IOException {
        Path data = Files.createDirectories(dir.resolve("s" + sid));
        StringBuilder lines = new StringBuilder("""
                dataDir=%s
                clientPort=0
                clientPortAddress=127.0.0.1
                admin.serverAddress=127.0.0.1
                admin.serverPort=0
                admin.rateLimiterIntervalInMS=0
                initLimit=10
                syncLimit=5
                """.formatted(data));
        for (MemberConfig member : members) {
            lines.append(member.configLine()).append('\n');
        }
        lines.append(String.join("\n", more));
        Files.writeString(data.resolve("myid"), Long.toString(sid));
        BlockingFileSystem disk = new BlockingFileSystem();
        ServerConfig config = ServerConfig.load(Files.writeString(dir.resolve("s" + sid + ".cfg"), lines));
        MatriarchServer server = MatriarchServer.startOn(disk, null, config);
        disks.put(server, disk);
        servers.add(server);
        return server;
    }

    private MatriarchServer startAlone(String... more) throws Exception {
        MatriarchServer server = start(1, List.of(), more);
        assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
        return server;
    }

    private static HttpResponse<String> restore(MatriarchServer server, byte[] snapshot) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        request(server, "restore")
                                .POST(BodyPublishers.ofByteArray(snapshot))
                                .build(),
                        BodyHandlers.ofString());
    }

    private static HttpRequest.Builder request(MatriarchServer server, String command) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.adminPort() + "/commands/" + command))
                .header("Authorization", "digest somebody:secret")
                .timeout(Duration.ofSeconds(30));
    }

    private static byte[] snapshot(MatriarchServer server) throws Exception {
        HttpResponse<byte[]> answer =
                HttpClient.newHttpClient().send(request(server, "snapshot").build(), BodyHandlers.ofByteArray());
        assertThat(answer.statusCode()).isEqualTo(200);
        return answer.body();
    }

    private static void create(MatriarchServer server, String path, int bytes) throws IOException {
        try (RawSession client = RawSession.open(server.clientPort(), 20_000)) {
            client.call(new Request.Create(
                    OpCode.CREATE, path, Bytes.wrap(new byte[bytes]), Acl.OPEN, 0, Request.Create.NO_TTL));
        }
    }

    private static boolean has(MatriarchServer server, String path) throws IOException {
        try (RawSession client = RawSession.open(server.clientPort(), 20_000)) {
            return client.call(new Request.GetChildren("/", false, false), Response.Children.class)
                    .names()
                    .contains(path.substring(1));
        }
    }

    @Test
    void theResponseWaitsForOldLeases_andAnInvalidWaitParameterIsRejected() throws Exception {
        MatriarchServer server = startAlone("tickTime=500");
        byte[] backup = snapshot(server);
        HttpRequest invalid = request(server, "restore?wait=no")
                .POST(BodyPublishers.ofByteArray(backup))
                .build();
        HttpResponse<String> rejected = HttpClient.newHttpClient().send(invalid, BodyHandlers.ofString());
        assertThat(rejected.statusCode()).isEqualTo(400);
        assertThat(rejected.body()).contains("'no'", "false");

        try (RawSession owner = RawSession.open(server.clientPort(), 2_000)) {
            long createdNanos = System.nanoTime();
            owner.call(new Request.Create(OpCode.CREATE, "/lock", Bytes.EMPTY, Acl.OPEN, 1, Request.Create.NO_TTL));

            assertThat(restore(server, backup).statusCode()).isEqualTo(200);

            assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - createdNanos))
                    .isGreaterThanOrEqualTo(2_000);
            assertThat(server.status().sessionCount()).isZero();
            assertThat(has(server, "/lock")).isFalse();
        }
    }

    @Test
    void aServerGoesBackToASnapshotAndKeepsThatThroughARestart() throws Exception {
        MatriarchServer server = startAlone();
        for (int i = 0; i < 20; i++) {
            create(server, "/n" + i, 100_000);
        }
        byte[] backup = snapshot(server);
        create(server, "/later", 0);

        HttpResponse<String> answer = HttpClient.newHttpClient()
                .send(
                        request(server, "restore")
                                .expectContinue(true) // as curl does with a long body
                                .POST(BodyPublishers.ofByteArray(backup))
                                .build(),
                        BodyHandlers.ofString());

        assertThat(answer.body())
                .matches("(?s)\\{\\s+\"last_zxid\" : \\d+,\\s+\"command\" : \"restore\",\\s+\"error\" : null\\s}");
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(has(server, "/later")).isFalse();
        create(server, "/after", 0);
        server.kill();
        MatriarchServer again = startAlone();
        assertThat(has(again, "/n19")).isTrue();
        assertThat(has(again, "/later")).isFalse();
        assertThat(has(again, "/after")).isTrue();
    }

    /** Starts three servers and returns their leader. */
    private MatriarchServer startEnsemble(String... more) throws Exception {
        List<MemberConfig> members = List.of(ports.voter(1), ports.voter(2), ports.voter(3));
        for (int sid = 1; sid <= members.size(); sid++) {
            start(sid, members, more);
        }
        for (MatriarchServer server : servers) {
            assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
        }
        return servers.stream()
                .filter(server -> server.status().role() == PeerState.LEADING)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theOutcomeIsUnknownIfTheQuorumIsLostDuringTheInstallation() throws Exception {
        MatriarchServer leader = startEnsemble("tickTime=1000");
        HttpRequest post = request(leader, "restore")
                .POST(BodyPublishers.ofByteArray(snapshot(leader)))
                .build();
        disks.get(leader).hold();
        CompletableFuture<HttpResponse<String>> response =
                HttpClient.newHttpClient().sendAsync(post, BodyHandlers.ofString());
        disks.get(leader).awaitForce();
        servers.stream().filter(server -> server != leader).forEach(MatriarchServer::kill);
        disks.get(leader).letGo();

        assertThat(response.get().statusCode()).isEqualTo(504);
        assertThat(response.get().body()).contains("\"outcome\" : \"unknown\"");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clientsOfEveryServerSeeTheirSessionExpire(boolean isLocal) throws Exception {
        MatriarchServer leader = startEnsemble("localSessionsEnabled=" + isLocal);
        CountDownLatch connected = new CountDownLatch(servers.size());
        CountDownLatch expired = new CountDownLatch(servers.size());
        List<ZooKeeper> clients = new ArrayList<>();
        try {
            for (MatriarchServer server : servers) {
                clients.add(new ZooKeeper("127.0.0.1:" + server.clientPort(), 40_000, event -> {
                    if (event.getState() == KeeperState.SyncConnected) {
                        connected.countDown();
                    } else if (event.getState() == KeeperState.Expired) {
                        expired.countDown();
                    }
                }));
            }
            connected.await();
            assertThat(restore(leader, snapshot(leader)).statusCode()).isEqualTo(200);
            expired.await();
        } finally {
            for (ZooKeeper client : clients) {
                client.close();
            }
        }
    }

    @Test
    void aRejectedFileDoesNotUseUpTheRateLimit() throws Exception {
        MatriarchServer server = startAlone("admin.rateLimiterIntervalInMS=300000");
        assertThat(restore(server, new byte[10]).body()).contains("\"outcome\" : \"failed\"");
        assertThat(restore(server, snapshot(server)).statusCode()).isEqualTo(200);
    }

    /** Announces a body of {@code length} bytes. */
    private static Socket beginUpload(MatriarchServer server, long length, String moreHeaders) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.adminPort());
        String head = "POST /commands/restore HTTP/1.1\r\nHost: localhost\r\nAuthorization: ip\r\nContent-Length: "
                + length + "\r\n" + moreHeaders + "\r\n";
        socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static String statusOf(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), StandardCharsets.US_ASCII);
    }

    private void assertNoUploadIsLeft() throws IOException {
        try (Stream<Path> files = Files.list(dir.resolve("s1/version-2"))) {
            assertThat(files).noneMatch(file -> file.getFileName().toString().startsWith("incoming."));
        }
    }

    @Test
    void anUploadLargerThanTheFreeSpaceIsRejectedBeforeItsBody() throws Exception {
        try (Socket socket = beginUpload(startAlone(), Long.MAX_VALUE, "Expect: 100-continue\r\n")) {
            assertThat(statusOf(socket)).endsWith("507");
        }
        assertNoUploadIsLeft();
    }

    @Test
    void anInterruptedUploadIsDeleted() throws Exception {
        MatriarchServer server = startAlone();
        try (Socket socket = beginUpload(server, 1_000_000, "Expect: 100-continue\r\n")) {
            assertThat(statusOf(socket)).endsWith("100");
            socket.getOutputStream().write(new byte[500_000]);
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        }
        awaitErrors(server, 1);
        assertNoUploadIsLeft();
    }

    private static void awaitErrors(MatriarchServer server, int count) throws Exception {
        HttpClient http = HttpClient.newHttpClient();
        await().until(() -> http.send(request(server, "mntr").build(), BodyHandlers.ofString())
                .body()
                .contains("\"restore_error_count\" : " + count + ","));
    }

    @Test
    void aClientThatLeavesRightAfterItsHeadersDoesNotBlockLaterRestores() throws Exception {
        MatriarchServer server = startAlone();
        for (int attempt = 1; attempt <= 10; attempt++) {
            beginUpload(server, 1000, "").close();
            awaitErrors(server, attempt);
        }
        assertThat(restore(server, snapshot(server)).statusCode()).isEqualTo(200);
    }

    @Test
    void uploadsThatACrashLeftAreDeletedAtStartup() throws Exception {
        startAlone().kill();
        for (String suffix : List.of("", ".gz", ".snappy")) {
            Files.write(dir.resolve("s1/version-2/incoming.restore.tmp" + suffix), new byte[100]);
        }
        startAlone();
        assertNoUploadIsLeft();
    }

    @Test
    void anEnsembleGoesBackAsAWhole() throws Exception {
        MatriarchServer leader = startEnsemble();
        MatriarchServer follower =
                servers.stream().filter(server -> server != leader).findFirst().orElseThrow();
        create(leader, "/before", 0);
        byte[] backup = snapshot(follower);
        create(leader, "/later", 0);

        HttpResponse<String> refusal = restore(follower, backup);
        assertThat(refusal.statusCode()).isEqualTo(409);
        assertThat(refusal.body())
                .contains("the leader, server " + leader.config().self() + " at 127.0.0.1");
        HttpResponse<String> answer = restore(leader, backup);

        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        for (MatriarchServer server : servers) {
            assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
            assertThat(has(server, "/before")).isTrue();
            assertThat(has(server, "/later")).isFalse();
        }
    }

    @Test
    void whatIsNoSnapshotChangesNothing() throws Exception {
        MatriarchServer server = startAlone();
        create(server, "/n", 1000);
        byte[] cut = snapshot(server);
        cut[cut.length / 2]++;
        for (byte[] wrong : List.of(new byte[0], "hello".getBytes(StandardCharsets.UTF_8), cut)) {
            HttpResponse<String> answer = restore(server, wrong);
            assertThat(answer.statusCode()).isEqualTo(500);
            assertThat(answer.body()).contains("not a complete snapshot: ");
        }
        assertThat(has(server, "/n")).isTrue();
        assertNoUploadIsLeft();
        assertThat(HttpClient.newHttpClient()
                        .send(request(server, "mntr").build(), BodyHandlers.ofString())
                        .body())
                .contains("\"restore_error_count\" : 3,");
    }

    @Test
    void whoeverSendsHalfOfItAndLeavesDisturbsNobody() throws Exception {
        MatriarchServer server = startAlone();
        byte[] backup = snapshot(server);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.adminPort())) {
            OutputStream out = socket.getOutputStream();
            out.write("""
                    POST /commands/restore HTTP/1.1\r
                    Host: localhost\r
                    Authorization: ip\r
                    Content-Length: %d\r
                    \r
                    """.formatted(backup.length).getBytes(StandardCharsets.US_ASCII));
            out.write(backup, 0, backup.length / 2);
            out.flush();
            HttpResponse<String> second = restore(server, backup);
            assertThat(second.statusCode()).isEqualTo(409);
            assertThat(second.body()).contains("another restore is in progress");
        }
        HttpResponse<String> third =
                await().until(() -> restore(server, backup), response -> response.statusCode() != 409);
        assertThat(third.statusCode()).as(third.body()).isEqualTo(200);
    }

    @Test
    void aCompressedOneIsTakenToo() throws Exception {
        MatriarchServer server = startAlone();
        create(server, "/n", 1000);
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(packed)) {
            gzip.write(snapshot(server));
        }
        create(server, "/later", 0);
        assertThat(restore(server, packed.toByteArray()).statusCode()).isEqualTo(200);
        assertThat(has(server, "/n")).isTrue();
        assertThat(has(server, "/later")).isFalse();
    }

    @Test
    void itHasTheLimitsOfApaches() throws Exception {
        MatriarchServer server = startAlone("admin.rateLimiterIntervalInMS=300000");
        byte[] backup = snapshot(server);
        HttpClient http = HttpClient.newHttpClient();
        assertThat(http.send(request(server, "restore").build(), BodyHandlers.ofString())
                        .statusCode())
                .isEqualTo(405);
        assertThat(restore(server, backup).statusCode()).isEqualTo(200);
        assertThat(restore(server, backup).statusCode()).isEqualTo(429);
        server.kill();
        assertThat(restore(startAlone("admin.restore.enabled=false"), backup).statusCode())
                .isEqualTo(503);
    }
}

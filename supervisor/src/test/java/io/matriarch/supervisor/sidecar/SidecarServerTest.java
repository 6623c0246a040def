package io.matriarch.supervisor.sidecar;

import static io.matriarch.harness.await.Await.await;
import static io.matriarch.supervisor.sidecar.StreamClient.clock;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.HttpGet;
import io.matriarch.admin.StepDownRequests;
import io.matriarch.admin.http.LocalUsers;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.HeldLock;
import io.matriarch.junit.VerifyTier;
import io.matriarch.supervisor.metrics.MetricsEndpoint;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The streaming API, with a real server and real sockets. */
@Timeout(90)
@VerifyTier
class SidecarServerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    private final List<StreamClient> clients = new ArrayList<>();
    private final List<String> log = new CopyOnWriteArrayList<>();
    private volatile CompletableFuture<Boolean> logWritable = CompletableFuture.completedFuture(true);
    private MetricsEndpoint metrics;
    private TestEnsemble ensemble;
    private ElectionSession session;
    private ElectionSession other;
    private SidecarServer server;
    private CompletableFuture<Void> stopped;

    @BeforeEach
    void start() throws IOException {
        ensemble = TestEnsemble.start(1);
        session = ElectionSession.builder(ensemble.connectString())
                .sessionTimeout(TIMEOUT)
                .start();
        other = ElectionSession.builder(ensemble.connectString()).start();
        metrics = MetricsEndpoint.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), session, log::add);
        listen(LocalUsers.EVERYONE);
    }

    private void listen(LocalUsers users) throws IOException {
        ElectionMonitor monitor = new ElectionMonitor(
                session,
                metrics,
                line -> {
                    log.add(line);
                    logWritable.join();
                },
                log::add);
        server = new SidecarServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                users,
                session,
                monitor,
                TIMEOUT.dividedBy(2),
                3);
    }

    @AfterEach
    void stop() throws Exception {
        logWritable.complete(true);
        for (StreamClient client : clients) {
            client.close();
        }
        stopSidecar().get();
        metrics.close();
        other.close();
        ensemble.close();
    }

    private CompletableFuture<Void> stopSidecar() {
        if (stopped == null) {
            Runnable closing = () -> {
                server.close();
                session.close();
            };
            stopped = CompletableFuture.runAsync(closing, task -> new Thread(task).start());
        }
        return stopped;
    }

    private StreamClient post(String target) throws IOException {
        clients.add(StreamClient.post(server, target));
        return clients.get(clients.size() - 1);
    }

    private StreamClient get(String target) throws IOException {
        clients.add(new StreamClient(server, "GET " + target + " HTTP/1.1"));
        return clients.get(clients.size() - 1);
    }

    /** Completes with the clock at the time when another candidate leads. */
    private CompletableFuture<Long> successor() {
        return other.candidacy("/e").start().nextLeadership().thenApply(leadership -> clock());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void onlyAnAllowedUserMayJoin() throws Exception {
        server.close();
        listen(LocalUsers.only(Set.of()));
        for (String route : List.of("/election", "/lock")) {
            StreamClient refused = get(route + "?path=/e");
            assertThat(refused.status).contains("403");
            assertThat(refused.await("failed").path("reason").asString()).contains("--allow-user");
        }
        server.close();
        listen(LocalUsers.only(LocalUsers.owners()));
        assertThat(post("/election?path=/e").await("leading").path("term").asInt(-1))
                .isZero();
    }

    @Test
    void aWarningOfACandidacyIsLogged() throws Exception {
        ZooKeeper client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
        try {
            client.create("/closed", new byte[0], ZooDefs.Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT);
        } finally {
            client.close();
        }
        get("/lock?path=/closed");
        await().untilAsserted(() -> assertThat(log).anyMatch(line -> line.contains("/closed")));
    }

    @Test
    void closingTheConnectionHandsOver_andOtherElectionsContinue() throws Exception {
        StreamClient first = post("/election?path=/e&data=a%22b;%0A%C3%BC");
        long token = first.await("leading").get("fencingToken").asLong();
        StreamClient unrelated = get("/election?path=/f");
        long unrelatedToken = unrelated.await("leading").get("fencingToken").asLong();
        StreamClient second = get("/election?path=/e");
        JsonNode waiting = second.await("waiting");
        while (!waiting.has("leader")) {
            waiting = second.next();
        }
        assertThat(waiting.at("/leader/data").asString()).isEqualTo("a\"b;\nü");

        first.close();
        assertThat(second.await("leading").get("fencingToken").asLong()).isGreaterThan(token);
        assertThat(unrelated.await("leading").get("fencingToken").asLong()).isEqualTo(unrelatedToken);
    }

    @Test
    void aLeaseIsRenewedBeyondTheSessionTimeout() throws Exception {
        StreamClient client = post("/election?path=/e");
        JsonNode first = client.await("leading");
        while (client.validUntil < first.get("validUntil").asLong() + TIMEOUT.toMillis()) {
            client.heartbeat(Long.toString(clock()));
            assertThat(client.await("leading").get("fencingToken")).isEqualTo(first.get("fencingToken"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopping", "failed", "suspended"})
    void theSuccessorLeadsOnlyAfterEveryReportedLease(String end) throws Exception {
        StreamClient client = post("/election?path=/e");
        client.await("leading");
        CompletableFuture<Long> leadsAt = successor();
        if (end.equals("stopping")) {
            var _ = stopSidecar();
        } else if (end.equals("failed")) {
            client.heartbeat("noon");
        }
        // The client reads its buffered lines only afterward, like a paused service.
        long handoverMillis = leadsAt.get();
        while (!client.next().get("state").asString().equals(end)) {
            assertThat(client.validUntil).isLessThanOrEqualTo(handoverMillis);
        }
        assertThat(client.validUntil).isLessThanOrEqualTo(handoverMillis);
    }

    /** The client sends heartbeats and ignores the drain. */
    @ParameterizedTest
    @ValueSource(strings = {"", "&grace=500"})
    void aStepDownKeepsEveryReportedLease_andTheServiceStaysACandidate(String grace) throws Exception {
        StreamClient client = post("/election?path=/e" + grace);
        long term = client.await("leading").get("term").asLong();
        CompletableFuture<Long> leadsAt = successor();
        StepDownRequests.send(ensemble, "/e", term);
        client.await("waiting");
        assertThat(client.validUntil).isLessThanOrEqualTo(leadsAt.get());
    }

    @Test
    void aDrainRenewsTheLeaseUntilTheServiceHasFinished() throws Exception {
        StreamClient client = post("/election?path=/e&grace=3600000");
        JsonNode first = client.await("leading");
        long token = first.get("fencingToken").asLong();
        CompletableFuture<Long> leadsAt = successor();
        StepDownRequests.send(ensemble, "/e", first.get("term").asLong());
        JsonNode line = first;
        while (!line.has("draining") || clock() < first.get("validUntil").asLong()) {
            client.heartbeat(Long.toString(clock()));
            client.heartbeat("drained " + (token - 1));
            line = client.next();
            assertThat(line.get("state").asString()).isEqualTo("leading");
        }
        assertThat(leadsAt).isNotDone();
        client.heartbeat("drained " + token);
        client.await("waiting");
        leadsAt.get();
    }

    @Test
    void eachLeaderIsLoggedOnce_andAnElectionIsExportedWhileItHasAStream() throws Exception {
        String port = log.remove(0).replaceAll(".* ", "");
        StreamClient first = get("/election?path=/a%22b");
        String firstToken = first.await("leading").get("fencingToken").asString();
        StreamClient second = get("/election?path=/a%22b");
        second.await("waiting");
        get("/lock?path=/lock").await("leading");
        await().until(() -> !log.isEmpty());
        first.close();
        String secondToken = second.await("leading").get("fencingToken").asString();
        await().until(() -> log.size() > 2);
        log.removeIf(line -> line.contains("stepped down"));
        assertThat(log)
                .hasSize(2)
                .allMatch(line ->
                        line.contains("process " + ProcessHandle.current().pid()));
        assertThat(log.get(0)).endsWith(firstToken);
        assertThat(log.get(1)).endsWith(secondToken);
        assertThat(HttpGet.get(port, "/metrics").body())
                .containsOnlyOnce("matriarch_candidacy_leading{path=\"/a\\\"b\"} 1.0")
                .doesNotContain("/lock");
        second.close();
        await().until(() -> !HttpGet.get(port, "/metrics").body().contains("matriarch_candidacy"));
    }

    @Test
    void theEndOfALeadershipIsLoggedInAnOutage() throws Exception {
        get("/election?path=/e").await("leading");
        ensemble.kill(1);
        await().until(() -> log.stream().anyMatch(line -> line.matches("/e: .*stepped down.*not renewed.*")));
        ensemble.restart(1);
    }

    @Test
    void aBlockedLogDoesNotDelayAHandover() throws Exception {
        logWritable = new CompletableFuture<>();
        StreamClient first = get("/election?path=/e");
        first.await("leading");
        StreamClient second = get("/election?path=/e");
        first.close();
        second.await("leading");
        logWritable.complete(true);
        await().until(() -> log.stream().anyMatch(line -> line.matches("/e: .*stepped down.*connection.*")));
    }

    @Test
    void aLineFollowsEveryRenewalBeforeThePreviousLeaseEnds() {
        for (int spareMillis = 20; spareMillis < 5000; spareMillis += 10) {
            Duration left = Duration.ofSeconds(5);
            while (left.toMillis() >= spareMillis) {
                left = left.minusNanos(CandidateStream.nextLineNanos(1_250_000_000, left));
            }
            assertThat(left).as("after a renewal with %d ms left", spareMillis).isPositive();
        }
    }

    @Test
    void requestsBeyondTheLimitAreRejectedUntilOneEnds() throws Exception {
        StreamClient first = get("/election?path=/e");
        first.await("leading");
        StreamClient second = get("/election?path=/e");
        get("/election?path=/f");
        StreamClient rejected = get("/election?path=/g");
        assertThat(rejected.await("failed").get("reason").asString()).contains("--max-connections");
        assertThat(rejected.next()).isNull();
        first.close();
        second.await("leading");
        get("/election?path=/g").await("leading");
    }

    @Test
    void aDelayedReadingOnlyShortensTheLease() throws Exception {
        StreamClient client = post("/election?path=/e");
        long first = client.await("leading").get("validUntil").asLong();
        client.heartbeat(Long.toString(clock() - 3_600_000));
        JsonNode update = client.next();
        while (update.get("validUntil").asLong() >= first - 1000) {
            update = client.next();
        }
        assertThat(update.get("validUntil").asLong()).isLessThan(clock());
    }

    @Test
    void aSuspendedServiceRejoinsWithItsNextHeartbeat() throws Exception {
        StreamClient client = post("/election?path=/e");
        long token = client.await("leading").get("fencingToken").asLong();
        while (!client.next().get("state").asString().equals("suspended")) {
            assertThat(client.validUntil).isLessThanOrEqualTo(clock() + TIMEOUT.toMillis() / 2);
        }
        assertThat(client.await("leading").get("fencingToken").asLong()).isGreaterThan(token);
    }

    @Test
    void aLockExcludesTheLibrarysLock_andEndsWithItsLease() throws Exception {
        StreamClient waiter;
        try (HeldLock held = other.lock("/l").acquire()) {
            StreamClient refused = get("/lock?path=/l&wait=false");
            refused.await("busy");
            assertThat(refused.next()).isNull();
            waiter = get("/lock?path=/l");
            waiter.await("waiting");
            assertThat(held.isHeld()).isTrue();
        }
        waiter.await("leading");
        assertThat(other.readWriteLock("/l").readLock().tryAcquire(Duration.ZERO))
                .isEmpty();

        ensemble.kill(1);
        assertThat(waiter.await("lost").get("reason").asString()).contains("not renewed");
        assertThat(waiter.next()).isNull();
        ensemble.restart(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GET /leader                        |                        | 404 | /election",
                "PUT /election?path=/e              |                        | 405 | POST",
                "POST /election?path=/e             |                        | 400 | chunked",
                "GET /election                      |                        | 400 | 'path'",
                "GET /election?path=e               |                        | 400 | must start with /",
                "GET /election?path=/e&path=/f      |                        | 400 | repeated",
                "GET /election?path=/e&ttl=1        |                        | 400 | 'ttl'",
                "GET /election?path=/e&layout=read  |                        | 400 | KAZOO",
                "GET /election?path=/e&priority=-1  |                        | 400 | 9999",
                "GET /election?path=/e&clock=1.5    |                        | 400 | milliseconds",
                "GET /election?path=/e&grace=5s     |                        | 400 | milliseconds",
                "GET /election?path=/%zz            |                        | 400 | zz",
                "GET /election?path=/e              | Origin: http://a.test  | 403 | Origin",
                "GET /election?path=/e              | Host: a.test           | 403 | localhost",
            })
    void anInvalidRequestIsExplained(String request, String header, String status, String fact) throws Exception {
        try (StreamClient client =
                new StreamClient(server, request + " HTTP/1.1" + (header == null ? "" : "\r\n" + header))) {
            assertThat(client.status).contains(status);
            assertThat(client.await("failed").get("reason").asString()).contains(fact);
        }
    }
}

package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.VerifyTier;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The server is replaced by one without data, or returns with its data after the client has given up its session. */
@Timeout(120)
@VerifyTier
class DataLossTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(2);

    @TempDir
    private Path directory;

    private final int port = FreePorts.next();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private ApacheServer server;
    private ElectionSession session;

    @BeforeEach
    void start() throws Exception {
        startServer("original");
    }

    @AfterEach
    void stop() {
        session.close();
        server.close();
    }

    private void startServer(String data) throws Exception {
        server = ApacheServer.start(Files.createDirectories(directory.resolve(data)), 10_000, port);
    }

    private void replaceServer(String data) throws Exception {
        server.close();
        startServer(data);
    }

    private void startSession(boolean mayRejoin) throws Exception {
        session = ElectionSession.builder(server.address())
                .clientFactory(InspectedClient::new)
                .sessionTimeout(SESSION_TIMEOUT)
                .rejoinAfterDataLoss(mayRejoin)
                .onWarning(warnings::add)
                .start();
        advanceZxid();
    }

    /** Goes beyond the zxid that an empty server reaches during a test. */
    private void advanceZxid() throws InterruptedException {
        for (int i = 0; i < 100; i++) {
            session.counter("/counter").add(1);
        }
    }

    private boolean hasProblem(Problem.Cause cause) {
        return session.problems().stream().anyMatch(problem -> problem.cause() == cause);
    }

    @Test
    void byDefault_recipesWithTokensStayOutAndSayWhy_untilTheDataIsBack() throws Exception {
        startSession(false);
        MeterRegistry registry = new SimpleMeterRegistry();
        new SessionMetrics(session).bindTo(registry);
        Candidacy candidacy = session.candidacy("/race").start();
        Leadership first = candidacy.awaitLeadership(TIMEOUT).orElseThrow();

        replaceServer("empty");

        await().until(() -> hasProblem(Problem.Cause.DATA_LOST));
        await().until(() -> warnings.stream().anyMatch(warning -> warning.contains("rejoinAfterDataLoss")));
        assertThat(candidacy.problems()).extracting(Problem::cause).containsExactly(Problem.Cause.DATA_LOST);
        assertThat(registry.get("matriarch.session.problems")
                        .tag("cause", "data_lost")
                        .gauge()
                        .value())
                .isOne();
        assertThatIllegalStateException()
                .isThrownBy(session.lock("/lock")::acquire)
                .withMessageContaining("lost their data");
        assertThatIllegalStateException()
                .isThrownBy(() -> session.semaphore("/permits", 1).tryAcquire(TIMEOUT));
        assertThat(candidacy.awaitLeadership(Duration.ofMillis(300))).isEmpty();

        replaceServer("original");

        assertThat(candidacy.awaitLeadership(TIMEOUT).orElseThrow().fencingToken())
                .isGreaterThan(first.fencingToken());
        await().until(() -> session.problems().isEmpty());
    }

    @Test
    void withTheOption_theCandidateRejoins_andFollowersReportIt() throws Exception {
        startSession(true);
        AtomicReference<Optional<Member>> followed = new AtomicReference<>(Optional.empty());
        session.follow("/race").listener(followed::set).start();
        Candidacy candidacy = session.candidacy("/race").start();
        Leadership first = candidacy.awaitLeadership(TIMEOUT).orElseThrow();
        await().until(() -> followed.get().isPresent());

        replaceServer("empty");

        await().until(() -> !first.isCurrent());
        Leadership second = candidacy.awaitLeadership(TIMEOUT).orElseThrow();
        assertThat(second.fencingToken()).isLessThan(first.fencingToken());
        await().until(() -> followed.get()
                .filter(leader -> leader.czxid() < first.fencingToken())
                .isPresent());
        await().until(() -> warnings.stream().anyMatch(warning -> warning.contains("lower fencing tokens")));
        await().until(() -> session.problems().isEmpty());
    }

    @Test
    void emptyServer_isRecognizedByATemporarySession_whichIsClosedAgain() throws Exception {
        List<ZooKeeper> clients = new CopyOnWriteArrayList<>();
        session = ElectionSession.builder(server.address())
                .clientFactory((servers, timeout, watcher) -> {
                    clients.add(new InspectedClient(servers, timeout, watcher));
                    return clients.get(clients.size() - 1);
                })
                .onWarning(warnings::add)
                .start();
        advanceZxid();

        replaceServer("empty");

        await().until(() -> warnings.stream().anyMatch(warning -> warning.contains("lost their data")));
        assertThat(clients)
                .as("the former session, the temporary one and the new one")
                .hasSize(3);
        assertThat(clients.get(1).getSessionId()).isNotZero();
        await().until(() -> !clients.get(1).getState().isAlive());
    }

    @Test
    void recipesWithoutTokens_continue_andTheSessionHasNoProblem() throws Exception {
        startSession(false);
        session.keep("/kept", "here".getBytes(UTF_8));
        session.group("/group").join(new byte[0]);

        replaceServer("empty");

        ZooKeeper observer = server.client();
        try {
            await().until(() -> observer.exists("/kept", false) != null && observer.exists("/group", false) != null);
        } finally {
            observer.close();
        }
        await().until(() -> warnings.stream().anyMatch(warning -> warning.contains("lost their data")));
        await().until(() -> session.problems().isEmpty());
    }

    @Test
    void longOutageWithoutLoss_isReportedWhileItLasts_andNotAsALoss() throws Exception {
        startSession(false);
        List<CandidacyEvent> events = new CopyOnWriteArrayList<>();
        Candidacy candidacy = session.candidacy("/race").listener(events::add).start();
        Leadership first = candidacy.awaitLeadership(TIMEOUT).orElseThrow();

        server.close();
        await().until(() -> hasProblem(Problem.Cause.UNREACHABLE));
        await().until(() -> events.stream().anyMatch(CandidacyEvent.SessionLost.class::isInstance));
        startServer("original");

        assertThat(candidacy.awaitLeadership(TIMEOUT).orElseThrow().fencingToken())
                .isGreaterThan(first.fencingToken());
        await().until(() -> session.problems().isEmpty());
        assertThat(warnings).noneMatch(warning -> warning.contains("lost their data"));
    }
}

package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A recipe that cannot work has a problem, and the problem ends with its cause or with the recipe. */
@Timeout(90)
@VerifyTier
class ProblemsTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final List<ACL> ADMIN_ONLY =
            Collections.singletonList(new ACL(ZooDefs.Perms.ADMIN, ZooDefs.Ids.ANYONE_ID_UNSAFE));

    static Stream<Named<Function<ElectionSession, AutoCloseable>>> recipes() {
        return Stream.of(
                Named.of("election", session -> session.candidacy("/closed").start()),
                Named.of("follower", session -> session.follow("/closed").start()),
                Named.of("member", session -> session.group("/closed").join(new byte[0])),
                Named.of("group watch", session -> session.group("/closed").watch(members -> {})),
                Named.of("kept znode", session -> session.keep("/closed/kept", new byte[0])),
                Named.of("content watch", session -> session.watchContent("/closed", content -> {})),
                Named.of("tree watch", session -> session.watchTree("/closed", event -> {})),
                Named.of(
                        "share",
                        session -> session.share(
                                "/closed", List.of("0"), (part, leadership) -> new CountDownLatch(1).await())));
    }

    @ParameterizedTest
    @MethodSource("recipes")
    void missingPermission_isAProblem_untilTheRecipeIsClosedOrThePermissionGranted(
            Function<ElectionSession, AutoCloseable> recipe) throws Exception {
        ZooKeeper operator = server.client();
        try {
            operator.create("/closed", new byte[0], ADMIN_ONLY, CreateMode.PERSISTENT);
            AutoCloseable first = recipe.apply(one);
            AutoCloseable second = recipe.apply(two);
            await().until(() -> !one.problems().isEmpty() && !two.problems().isEmpty());
            assertThat(one.problems())
                    .allMatch(problem -> problem.cause() == Problem.Cause.DENIED
                            && problem.message().contains("/closed"));

            first.close();
            await().until(() -> one.problems().isEmpty());
            assertThat(two.problems()).isNotEmpty();
            operator.setACL("/closed", ZooDefs.Ids.OPEN_ACL_UNSAFE, -1);
            await().until(() -> two.problems().isEmpty());
            second.close();
        } finally {
            operator.close();
        }
    }

    @Test
    void unreadableRoot_doesNotStopAShare() throws Exception {
        ZooKeeper operator = server.client();
        try {
            operator.create("/open", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            operator.setACL("/", ADMIN_ONLY, -1);
        } finally {
            operator.close();
        }

        Shares shares = one.share("/open/shares", List.of("0"), (part, leadership) -> new CountDownLatch(1).await());

        await().until(() -> !shares.parts().isEmpty() && one.problems().isEmpty());
    }

    @Test
    void taskThatIgnoresItsInterrupt_isAProblemOfItsCandidacyOnly() throws Exception {
        try (ElectionSession session = ElectionSession.builder(server.address())
                .sessionTimeout(Duration.ofSeconds(2))
                .start()) {
            CountDownLatch started = new CountDownLatch(1);
            CompletableFuture<Void> mayReturn = new CompletableFuture<>();
            Candidacy bystander = session.candidacy("/other").start();
            Candidacy stuck = session.candidacy("/race")
                    .whileLeading(leadership -> {
                        started.countDown();
                        mayReturn.join();
                    })
                    .start();
            started.await();

            stuck.resign();

            await().until(() ->
                    stuck.problems().stream().anyMatch(problem -> problem.cause() == Problem.Cause.OVERRUN));
            assertThat(bystander.problems()).noneMatch(problem -> problem.cause() == Problem.Cause.OVERRUN);
            mayReturn.complete(null);
            await().until(() -> session.problems().isEmpty());
        }
    }

    @Test
    void shortenedSessionTimeout_isAWarning_butNoProblem() throws Exception {
        List<String> warnings = new CopyOnWriteArrayList<>();
        try (Candidacy candidacy = Candidacy.builder(server.address(), "/race")
                .sessionTimeout(Duration.ofMinutes(2))
                .listener(event -> {
                    if (event instanceof CandidacyEvent.Warning warning) {
                        warnings.add(warning.message());
                    }
                })
                .start()) {
            assertThat(candidacy.awaitLeadership(TIMEOUT)).isPresent();

            await().until(() ->
                    warnings.stream().anyMatch(warning -> warning.contains("10000 ms instead of 120000 ms")));
            assertThat(candidacy.problems()).isEmpty();
        }
    }

    @Test
    void candidacyThatIsClosedWithoutAZnode_closesItsOwnClient() throws Exception {
        CompletableFuture<ZooKeeper> client = new CompletableFuture<>();
        proxy.close();
        Candidacy candidacy = Candidacy.builder(proxy.connectString(), "/race")
                .clientFactory((servers, timeout, watcher) -> {
                    client.complete(new ZooKeeper(servers, timeout, watcher));
                    return client.join();
                })
                .start();
        ZooKeeper made = client.get();

        candidacy.close();

        await().until(() -> !made.getState().isAlive());
    }
}

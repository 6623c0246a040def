package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.Leadership;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.util.FileSystemUtils;

/** Tests that an application reports an outage of all three servers, and resumes its work afterward. */
@VerifyTier
class OutageTest extends ApplicationFixture {
    private TestEnsemble servers;

    static class Job {
        @Autowired
        Journal journal;

        @ScheduledOnce(name = "tick", every = "50ms")
        public void run() {
            journal.add("session " + CurrentLeadership.get().sessionId());
        }
    }

    @BeforeEach
    void startServers() {
        servers = closeLater(
                TestEnsemble.start(3, config -> config.tickMillis(200).sessionTimeouts(1000, 60_000)));
    }

    private ConfigurableApplicationContext start(String... properties) {
        ConfigurableApplicationContext context = run(withoutServers(Guarded.class, Job.class, SessionLosses.class)
                .properties(
                        "matriarch.candidate.servers=" + servers.connectString(),
                        "matriarch.candidate.session-timeout=3s")
                .properties(properties));
        awaitWork(context);
        return context;
    }

    /** Waits until the method and the job run in the same session, and health is up. */
    private void awaitWork(ConfigurableApplicationContext context) {
        eventually(() -> {
            assertThat(context.getBean(Guarded.class).leadership().map(Leadership::sessionId))
                    .hasValueSatisfying(id -> assertThat(journal.entries()).contains("session " + id));
            assertThat(health(context)).startsWith("UP").doesNotContain("problems");
        });
    }

    private void awaitProblem(ConfigurableApplicationContext context, String cause) {
        eventually(() -> {
            assertThat(health(context)).startsWith("DOWN").contains("problems=[", "cause=" + cause, "leads=false");
            assertThat(problems(context, cause)).isPositive();
        });
        assertThat(context.getBean(ApplicationAvailability.class).getLivenessState())
                .isEqualTo(LivenessState.CORRECT);
    }

    private static double problems(ConfigurableApplicationContext context, String cause) {
        return context.getBean(MeterRegistry.class)
                .get("matriarch.session.problems")
                .tag("cause", cause)
                .gauge()
                .value();
    }

    private void restartEmpty() throws IOException {
        servers.servers().forEach(TestServer::kill);
        for (TestServer server : servers.servers()) {
            assertThat(FileSystemUtils.deleteRecursively(server.dataDir().resolve("version-2")))
                    .isTrue();
        }
        servers.servers().forEach(TestServer::start);
    }

    static class SessionLosses {
        @Autowired
        Journal journal;

        @EventListener
        void on(CandidacyEvent.SessionLost event) {
            journal.add("SessionLost");
        }
    }

    @Test
    void outageLongerThanTheSessionTimeout_isReported_andWorkResumes() {
        ConfigurableApplicationContext context = start();
        servers.servers().forEach(TestServer::kill);
        journal.await("SessionLost");
        awaitProblem(context, "unreachable");
        servers.servers().forEach(TestServer::start);
        awaitWork(context);
        assertThat(problems(context, "unreachable")).isZero();
    }

    @Test
    void connectionWarning_isLoggedOnce() {
        ConfigurableApplicationContext context = start();
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        for (String name : List.of("io.matriarch.candidate", Election.class.getName())) {
            Logger logger = (Logger) LoggerFactory.getLogger(name);
            logger.setLevel(Level.WARN);
            logger.addAppender(log);
            closeLater(() -> {
                logger.detachAppender(log);
                logger.setLevel(null);
            });
        }
        servers.servers().forEach(TestServer::kill);
        awaitProblem(context, "unreachable");
        servers.servers().forEach(TestServer::start);
        awaitWork(context);
        assertThat(log.list).map(ILoggingEvent::getMessage).isNotEmpty().doesNotHaveDuplicates();
    }

    @Test
    void emptyServers_keepTheInstanceOut_andHealthDown() throws IOException {
        ConfigurableApplicationContext context = start();
        restartEmpty();
        awaitProblem(context, "data_lost");
        assertThat(health(context)).contains("matriarch.candidate.rejoin-after-data-loss");
        assertThat(context.getBean(Guarded.class).leadership()).isEmpty();
        assertThat(journal.entries().stream()
                        .filter(entry -> entry.startsWith("session"))
                        .distinct())
                .hasSize(1);
    }

    @Test
    void emptyServers_areRejoined_withTheProperty() throws IOException {
        ConfigurableApplicationContext context = start("matriarch.candidate.rejoin-after-data-loss=true");
        restartEmpty();
        journal.await("SessionLost");
        awaitWork(context);
    }
}

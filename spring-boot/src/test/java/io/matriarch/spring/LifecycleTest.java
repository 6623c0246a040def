package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.junit.VerifyTier;
import jakarta.annotation.PreDestroy;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.MapPropertySource;

/** Tests when an application joins and leaves its election, and which events it receives. */
@VerifyTier
class LifecycleTest extends ApplicationFixture {
    /** Initializes for as long as the test wants, after the session has connected. */
    static class Slow {
        Slow(Candidacy candidacy, ElectionSession session, Journal journal) throws InterruptedException {
            session.counter(candidacy.path() + "-counter").add(1);
            journal.add("initializing");
            journal.hang();
        }
    }

    static class SlowRunner implements ApplicationRunner {
        @Autowired
        Journal journal;

        @Override
        public void run(ApplicationArguments arguments) {
            journal.add("initializing");
            journal.hang();
        }
    }

    @Test
    void runsOnTheExpectedSpringBootVersion() {
        assertThat(SpringBootVersion.getVersion())
                .isEqualTo(System.getProperty("expected.spring-boot", SpringBootVersion.getVersion()));
    }

    @ParameterizedTest
    @ValueSource(classes = {Slow.class, SlowRunner.class})
    void joinsOnlyWhenReady_andReceivesLeading(Class<?> slow) throws Exception {
        CompletableFuture<Void> startup = inThread(() -> run(application(slow, Listener.class)));
        journal.await("initializing");
        try (Candidacy other = Candidacy.builder(ensemble.connectString(), path).start()) {
            assertThat(awaitLeadership(other).term()).as("first znode ever").isZero();
        }
        journal.release();
        startup.get();
        journal.await("Leading");
    }

    static class WaitsInConstructor {
        WaitsInConstructor(Candidacy candidacy) throws InterruptedException {
            awaitLeadership(candidacy);
        }
    }

    @Test
    void joinEarly_leadsDuringStartup_andStillReceivesLeading() {
        run(application(WaitsInConstructor.class, Listener.class).properties("matriarch.candidate.join-early=true"));
        journal.await("Leading");
    }

    static class Fails {
        Fails(WaitsInConstructor leading) {
            throw new IllegalStateException("no database");
        }
    }

    @Test
    void failedStartup_releasesLeadership() throws Exception {
        assertThat(startupFailure(application(WaitsInConstructor.class, Fails.class)
                        .properties("matriarch.candidate.join-early=true", "matriarch.candidate.session-timeout=60s")))
                .contains("no database");
        awaitLeadership(rival(path));
    }

    static class WaitingRunner implements ApplicationRunner {
        @Autowired
        Candidacy candidacy;

        @Override
        public void run(ApplicationArguments arguments) throws InterruptedException {
            awaitLeadership(candidacy);
        }
    }

    @Test
    void runnerThatWaitsForLeadership_isNotDeadlocked() {
        run(application(WaitingRunner.class, Listener.class));
        journal.await("Leading");
    }

    @Test
    void contextWithoutSpringApplication_joinsAfterRefresh() {
        AnnotationConfigApplicationContext context = closeLater(new AnnotationConfigApplicationContext());
        Map<String, Object> properties =
                Map.of("matriarch.candidate.servers", ensemble.connectString(), "spring.application.name", "billing");
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        context.getBeanFactory().registerSingleton("journal", journal);
        context.register(CandidateAutoConfiguration.class, Listener.class);
        context.refresh();
        journal.await("Leading");
        assertThat(context.getBean(Candidacy.class).path()).isEqualTo("/services/billing");
    }

    static class Resource {
        @Autowired
        Journal journal;

        @Autowired
        Candidacy candidacy;

        @EventListener
        void on(ContextClosedEvent event) {
            journal.add("closing");
        }

        @PreDestroy
        void destroy() {
            journal.add("destroyed");
        }
    }

    @Test
    void stepsDownBeforeOtherBeansStop() throws Exception {
        ConfigurableApplicationContext context = runLeader(application(Listener.class, Resource.class));
        context.close();
        assertThat(journal.entries()).containsExactly("Leading", "SteppedDown", "closing", "destroyed");
    }

    /** Stays in each event that ends a candidacy until the closing thread waits, or has finished without waiting. */
    static class SlowListener {
        @Autowired
        Journal journal;

        volatile Thread closer;
        volatile boolean hasClosed;

        @EventListener({CandidacyEvent.SteppedDown.class, String.class})
        void on(Object event) {
            journal.add("entered");
            ApplicationFixture.eventually(
                    () -> assertThat(hasClosed || isWaitingInTheStarter()).isTrue());
            journal.add("returned");
        }

        private boolean isWaitingInTheStarter() {
            return closer != null
                    && closer.getState() == Thread.State.TIMED_WAITING
                    && Arrays.stream(closer.getStackTrace())
                            .anyMatch(frame -> frame.getClassName().equals(CandidateLifecycle.class.getName()));
        }

        void close(ConfigurableApplicationContext context) {
            closer = Thread.currentThread();
            context.close();
            hasClosed = true;
        }
    }

    @Test
    void guardedMethodThatClosesTheApplication_stepsDownBeforeOtherBeansStop() throws Exception {
        ConfigurableApplicationContext context =
                runLeader(application(Guarded.class, SlowListener.class, Resource.class));
        SlowListener listener = context.getBean(SlowListener.class);

        context.getBean(Guarded.class).run(() -> listener.close(context));

        assertThat(journal.entries()).containsExactly("entered", "returned", "closing", "destroyed");
    }

    /** Delays the event {@code Leading} until the application closes. */
    static class SlowOnConnected {
        @Autowired
        SlowListener listener;

        @EventListener
        void on(CandidacyEvent.Connected event) {
            ApplicationFixture.eventually(
                    () -> assertThat(listener.isWaitingInTheStarter()).isTrue());
        }
    }

    @Test
    void guardedMethodThatClosesTheApplication_stepsDownFirstEvenIfLeadingIsStillQueued() throws Exception {
        ConfigurableApplicationContext context =
                runLeader(application(Guarded.class, SlowListener.class, SlowOnConnected.class, Resource.class));
        SlowListener listener = context.getBean(SlowListener.class);

        context.getBean(Guarded.class).run(() -> listener.close(context));

        assertThat(journal.entries()).containsExactly("entered", "returned", "closing", "destroyed");
    }

    static class HangsOnSteppedDown {
        @Autowired
        Journal journal;

        @EventListener
        void on(CandidacyEvent.SteppedDown event) {
            journal.hang();
        }
    }

    @Test
    void listenerThatHangs_delaysAGuardedShutdownOnlyUntilTheTimeout() throws Exception {
        ConfigurableApplicationContext context =
                runLeader(application(Guarded.class, HangsOnSteppedDown.class, Resource.class)
                        .properties("matriarch.candidate.shutdown-timeout=200ms"));
        Guarded guarded = context.getBean(Guarded.class);

        CompletableFuture<Void> closed = inThread(() -> guarded.run(context::close));

        journal.await("destroyed");
        closed.join();
    }

    @Test
    void eventInProgress_endsBeforeOtherBeansStop() {
        ConfigurableApplicationContext context = runWithoutServers(SlowListener.class);
        EventForwarder events = context.getBean(EventForwarder.class);
        CompletableFuture<Void> published = inThread(() -> events.publish("an event"));
        journal.await("entered");

        context.getBean(SlowListener.class).close(context);

        assertThat(journal.entries()).containsExactly("entered", "returned");
        published.join();
    }

    private ConfigurableApplicationContext runWithoutServers(Class<?> bean) {
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.getBeanFactory().registerSingleton("journal", journal);
        context.register(CandidateAutoConfiguration.class, bean);
        context.refresh();
        return context;
    }

    @Test
    void stoppedContext_leavesTheElection_andRejoinsWhenStarted() throws Exception {
        ConfigurableApplicationContext context = runLeader(application(Listener.class));
        Candidacy rival = rival(path);
        context.stop();
        awaitLeadership(rival);
        context.start();
        rival.close();
        awaitLeadership(context.getBean(Candidacy.class));
    }

    static class ThrowsFirst {
        @Order(0)
        @EventListener
        void on(CandidacyEvent.SteppedDown event) {
            throw new AssertionError("listener bug");
        }
    }

    @Test
    void listenerThatThrows_doesNotHideSteppedDownFromOthers() throws Exception {
        runLeader(application(ThrowsFirst.class, Listener.class)).close();
        assertThat(journal.entries()).containsExactly("Leading", "SteppedDown");
    }

    static class CannotLead {
        @Order(0)
        @EventListener
        void on(CandidacyEvent.Leading event) {
            throw new IllegalStateException("cannot start the work");
        }
    }

    @Test
    void listenerThatThrowsOnLeading_resigns() throws Exception {
        run(application(CannotLead.class, Listener.class));
        journal.await("SteppedDown");
        awaitLeadership(rival(path));
    }

    static class FailsOnItsThread {
        @Autowired
        Journal journal;

        @EventListener
        void on(CandidacyEvent.Leading event) {
            Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> journal.add("uncaught"));
            throw new IllegalStateException("cannot start the work");
        }

        @EventListener
        void on(CandidacyEvent.Warning event) {
            journal.add(event.message());
        }
    }

    @Test
    void listenerThatThrowsOnLeading_isAWarning_andNoUncaughtException() {
        run(application(FailsOnItsThread.class, Listener.class));
        journal.await("SteppedDown");
        eventually(() -> assertThat(journal.entries()).anyMatch(entry -> entry.contains("cannot start the work")));
        assertThat(journal.entries()).doesNotContain("uncaught");
    }

    static class ClosesOnSteppedDown {
        @Autowired
        ConfigurableApplicationContext context;

        @Autowired
        Journal journal;

        @EventListener
        void on(CandidacyEvent.SteppedDown event) {
            context.close();
            journal.add("closed");
        }
    }

    @Test
    void listenerThatClosesTheApplication_doesNotWaitForItself() throws Exception {
        runLeader(application(ClosesOnSteppedDown.class).properties("matriarch.candidate.shutdown-timeout=1h"))
                .getBean(Candidacy.class)
                .resign();
        journal.await("closed");
    }

    @Test
    void unreachableServers_delayNeitherStartupNorShutdown_andHealthIsDown() {
        ensemble.server(1).clientLink().cut();
        ConfigurableApplicationContext context =
                run(application(Guarded.class).properties("matriarch.candidate.shutdown-timeout=1h"));
        assertThat(context.getBean(Guarded.class).leadership()).isEmpty();
        assertThat(health(context)).startsWith("DOWN");
        context.close();
    }
}

package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.junit.VerifyTier;
import jakarta.annotation.PreDestroy;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests the listeners and callbacks that Spring calls while the instance does not lead. */
@VerifyTier
class ListenerGuardTest extends ApplicationFixture {
    abstract static class Recording {
        @Autowired
        Journal journal;
    }

    @LeaderOnly(returnIfSkipped = true)
    static class ByParameter extends Recording {
        @EventListener
        void on(CandidacyEvent.SteppedDown event) {
            stop();
        }

        public void stop() {
            journal.add("stopped");
        }
    }

    @LeaderOnly
    static class ByAttribute extends Recording {
        @EventListener({CandidacyEvent.Leading.class, CandidacyEvent.SteppedDown.class})
        void changed() {
            journal.add(Call.current() == null ? "stopped" : "leading");
        }
    }

    @LeaderOnly
    static class BySupertype extends Recording {
        @EventListener
        void on(CandidacyEvent event) {
            journal.add(event instanceof CandidacyEvent.SteppedDown ? "stopped" : "other");
        }
    }

    @LeaderOnly
    static class ByInterface extends Recording
            implements ApplicationListener<PayloadApplicationEvent<CandidacyEvent.SteppedDown>> {
        @Override
        public void onApplicationEvent(PayloadApplicationEvent<CandidacyEvent.SteppedDown> event) {
            journal.add("stopped");
        }
    }

    static class OnTheMethod extends Recording {
        @LeaderOnly
        @EventListener
        void on(CandidacyEvent.SteppedDown event) {
            journal.add("stopped");
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {ByParameter.class, ByAttribute.class, BySupertype.class, ByInterface.class, OnTheMethod.class})
    void steppedDown_reachesAGuardedListener_beforeTheNextLeaderStarts(Class<?> listener) throws Exception {
        ConfigurableApplicationContext context = runLeader(application(listener));
        rival(path);
        context.getBean(Candidacy.class).resign();
        journal.await("rival leads");
        assertThat(journal.entries()).containsSubsequence("stopped", "rival leads");
        assertThat(warnings()).noneMatch(warning -> warning.contains("@LeaderOnly"));
    }

    @LeaderOnly
    static class Everything extends Recording {
        @EventListener
        void on(Object event) {
            journal.add(event.getClass().getSimpleName());
        }

        @PreDestroy
        void release() {
            journal.add("released");
        }
    }

    @Test
    void annotatedClassOnAFollower_receivesShutdown_butNoApplicationEvents() {
        rival(path);
        ConfigurableApplicationContext context = run(application(Everything.class));
        journal.await("Waiting");
        context.publishEvent("an order");
        context.close();
        assertThat(journal.entries())
                .contains("Entered", "ContextClosedEvent", "released")
                .doesNotContain("String", "ApplicationReadyEvent");
    }

    @LeaderOnly
    static class Overruns extends Recording {
        @EventListener
        void on(OverrunEvent event) {
            journal.add("overrun");
        }
    }

    @Test
    void overrun_reachesAGuardedListener() throws Exception {
        ConfigurableApplicationContext context = runLeader(
                application(Guarded.class, Overruns.class).properties("matriarch.candidate.session-timeout=2s"));
        CompletableFuture<Void> _ = hangIn(context);
        context.getBean(Candidacy.class).resign();
        journal.await("overrun");
    }

    static class OnClose {
        @LeaderOnly
        @EventListener
        void work(ContextClosedEvent event) {}
    }

    @LeaderOnly("reports")
    static class LeadingOfAnotherElection {
        @EventListener
        void work(CandidacyEvent.Leading event) {}
    }

    static class GuardedStop implements SmartLifecycle {
        @Override
        public void start() {}

        @Override
        @LeaderOnly
        public void stop() {}

        @Override
        public boolean isRunning() {
            return false;
        }
    }

    static class GuardedDestroy implements DisposableBean {
        @Override
        @LeaderOnly
        public void destroy() {}
    }

    static class DelegatingRunner implements CommandLineRunner {
        @Autowired
        Guarded guarded;

        @Override
        public void run(String... arguments) {
            guarded.run(() -> {});
        }
    }

    static Stream<Arguments> ineffectiveMethods() {
        return Stream.of(
                Arguments.of(OnClose.class, "OnClose.work()", "ContextClosedEvent"),
                Arguments.of(LeadingOfAnotherElection.class, "LeadingOfAnotherElection.work()", "'reports'"),
                Arguments.of(DelegatingRunner.class, "Guarded.run()", "during startup"));
    }

    @ParameterizedTest
    @MethodSource("ineffectiveMethods")
    void methodThatCannotRunAsAnnotated_isReportedAtStartup(Class<?> bean, String method, String reason) {
        run(application(bean, Guarded.class));
        assertThat(warnings()).singleElement().asString().contains(method, reason);
    }

    static class DelegatesItsStop {
        @Autowired
        Guarded guarded;

        @EventListener
        void on(CandidacyEvent.SteppedDown event) {
            guarded.run(() -> {});
        }
    }

    @Test
    void guardedCallFromASteppedDownListener_isReported_unlikeAnOrdinarySkip() throws Exception {
        Candidacy rival = rival(path);
        ConfigurableApplicationContext context = run(application(DelegatesItsStop.class, Guarded.class));
        context.getBean(Guarded.class).run(() -> {});
        assertThat(warnings()).isEmpty();
        rival.close();
        awaitLeadership(context.getBean(Candidacy.class));
        context.close();
        assertThat(warnings()).singleElement().asString().contains("Guarded.run()", "SteppedDown");
    }

    @ParameterizedTest
    @ValueSource(classes = {GuardedStop.class, GuardedDestroy.class})
    void guardedLifecycleMethod_failsStartup(Class<?> bean) {
        assertThat(startupFailure(application(bean))).contains(bean.getName(), "lifecycle callbacks", "SteppedDown");
    }

    @LeaderOnly
    static class WholeLifecycle extends GuardedStop {}

    @Test
    void annotatedLifecycleClass_failsStartup_becauseNothingWouldStopItsWork() {
        assertThat(startupFailure(application(WholeLifecycle.class))).contains("Lifecycle bean", "SteppedDown");
    }

    @Test
    void parameterlessListener_hasTheLeadershipOnLeading() throws Exception {
        runLeader(application(ByAttribute.class));
        eventually(() -> assertThat(journal.entries()).containsExactly("leading"));
    }

    @LeaderOnly(returnIfSkipped = true)
    static class Flushes extends Recording {
        @Scheduled(cron = "@yearly")
        @EventListener(ContextClosedEvent.class)
        public void flush() {
            journal.add("flush");
        }

        @EventListener({String.class, ContextClosedEvent.class})
        public void several() {
            journal.add("several");
        }

        @EventListener
        public void on(ContextClosedEvent event) {
            journal.add("on");
        }
    }

    static class Relay {
        @Autowired
        Flushes flushes;

        @EventListener
        void on(ContextClosedEvent event) {
            flushes.flush();
            flushes.on(event);
        }
    }

    @Test
    void stopListenerOnAFollower_runsOnlyWhenSpringDeliversTheStopEvent() {
        rival(path);
        journal.await("rival leads");
        ConfigurableApplicationContext context = run(application(Flushes.class, Relay.class));
        tick(context);
        context.publishEvent("an order");
        context.getBean(Flushes.class).flush();
        context.getBean(Flushes.class).on(new ContextClosedEvent(context));
        assertThat(journal.entries()).containsExactly("rival leads");
        context.close();
        assertThat(journal.entries()).containsExactlyInAnyOrder("rival leads", "flush", "several", "on");
        assertThat(warnings()).isEmpty();
    }

    @Async
    @LeaderOnly
    static class StopsAsynchronously extends Recording {
        @EventListener(CandidacyEvent.SteppedDown.class)
        public void stop() {
            journal.add(Call.current() == null ? "stopped" : "called");
        }

        @EventListener
        public void on(CandidacyEvent.SteppedDown event) {
            journal.add("on " + Thread.currentThread().getName());
        }
    }

    @Test
    void asyncStopListener_isGuardedForDirectCalls_andReceivesItsEvent() throws Exception {
        ConfigurableApplicationContext context = runLeader(application(Workers.class, StopsAsynchronously.class));
        context.getBean(StopsAsynchronously.class).stop();
        Workers.awaitCompleted(context, 1);
        context.getBean(Candidacy.class).resign();
        Workers.awaitCompleted(context, 3);
        assertThat(journal.entries()).containsExactlyInAnyOrder("called", "stopped", "on worker");
    }
}

package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyEvent;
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

/** Tests the listeners and callbacks that Spring calls while the instance does not lead. */
class ListenerGuardTest extends ApplicationFixture {
    abstract static class Recording {
        @Autowired
        Journal journal;
    }

    @LeaderOnly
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
            journal.add(journal.entries().contains("changed") ? "stopped" : "changed");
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
        CompletableFuture<Void> unused = hangIn(context);
        context.getBean(Candidacy.class).resign();
        journal.await("overrun");
    }

    static class OnClose {
        @LeaderOnly
        @EventListener
        void work(ContextClosedEvent event) {}
    }

    @LeaderOnly
    static class CannotTellEventsApart {
        @EventListener({String.class, CandidacyEvent.SteppedDown.class})
        void work() {}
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
                Arguments.of(CannotTellEventsApart.class, "CannotTellEventsApart.work()", "SteppedDown"),
                Arguments.of(LeadingOfAnotherElection.class, "LeadingOfAnotherElection.work()", "'reports'"),
                Arguments.of(GuardedStop.class, "GuardedStop.stop()", "Lifecycle"),
                Arguments.of(GuardedDestroy.class, "GuardedDestroy.destroy()", "every instance"),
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

    @LeaderOnly
    static class WholeLifecycle extends GuardedStop {}

    @Test
    void annotatedLifecycleClass_failsStartup_becauseNothingWouldStopItsWork() {
        assertThat(startupFailure(application(WholeLifecycle.class))).contains("Lifecycle bean", "SteppedDown");
    }
}

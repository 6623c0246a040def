package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Leadership;
import io.matriarch.junit.Smoke;
import io.matriarch.junit.VerifyTier;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests where guarded methods run, and what happens to them when leadership ends. */
@VerifyTier
class LeaderOnlyTest extends ApplicationFixture {
    @Test
    @Smoke
    void runsOnTheLeaderOnly_withItsFencingToken() throws Exception {
        Candidacy rival = rival(path);
        awaitLeadership(rival);
        ConfigurableApplicationContext context = run(application(Guarded.class));
        Guarded guarded = context.getBean(Guarded.class);
        assertThat(guarded.leadership()).isEmpty();

        rival.close();
        Leadership leadership = awaitLeadership(context.getBean(Candidacy.class));
        assertThat(guarded.leadership()).contains(leadership);
        assertThatThrownBy(CurrentLeadership::get).isInstanceOf(IllegalStateException.class);

        MeterRegistry meters = context.getBean(MeterRegistry.class);
        assertThat(meters.get("matriarch.candidacy.leading")
                        .tag("path", path)
                        .gauge()
                        .value())
                .isEqualTo(1);
        assertThat(meters.get("matriarch.candidacy.calls").functionCounters())
                .extracting(counter -> counter.getId().getTag("outcome") + "=" + (long) counter.count())
                .containsExactlyInAnyOrder("run=1", "skipped=1");
        eventually(() -> assertThat(health(context))
                .startsWith("UP")
                .contains("leads=true", "fencingToken=", "fencingTokenText="));
    }

    @Test
    void exception_reachesTheCaller_andDoesNotBlockHandover() throws Exception {
        ConfigurableApplicationContext context = runLeader(application(Guarded.class));
        assertThatThrownBy(() -> context.getBean(Guarded.class).run(() -> {
                    throw new StackOverflowError("bug");
                }))
                .isInstanceOf(StackOverflowError.class);
        Candidacy rival = rival(path);
        context.getBean(Candidacy.class).resign();
        awaitLeadership(rival);
    }

    static class Overruns {
        @Autowired
        Journal journal;

        @EventListener
        void on(OverrunEvent event) {
            journal.add("overrun " + event.path());
        }
    }

    @Test
    void resign_interruptsTheMethod_andHandsOverAfterItEnded() throws Exception {
        ConfigurableApplicationContext context = runLeader(
                application(Guarded.class, Overruns.class).properties("matriarch.candidate.session-timeout=4s"));
        CompletableFuture<Void> _ = hangIn(context);
        rival(path);
        context.getBean(Candidacy.class).resign();
        journal.await("overrun " + path);
        assertThat(context.getBean(Guarded.class).leadership()).isEmpty();
        journal.release();
        journal.await("rival leads");
        assertThat(journal.entries())
                .containsExactly("started", "interrupted", "overrun " + path, "ended", "rival leads");
    }

    @Test
    void shutdown_interruptsTheMethod_andWaitsForIt() throws Exception {
        ConfigurableApplicationContext context = runLeader(application(Guarded.class));
        Leadership leadership = awaitLeadership(context.getBean(Candidacy.class));
        CompletableFuture<Void> _ = hangIn(context);
        rival(path);
        CompletableFuture<Void> shutdown = inThread(context::close);
        journal.await("interrupted");
        assertStillHeld(leadership);
        assertThat(shutdown).isNotDone();
        journal.release();
        journal.await("rival leads");
        assertThat(journal.entries()).containsExactly("started", "interrupted", "ended", "rival leads");
        shutdown.get();
    }

    @Test
    void methodThatOutlivesTheShutdownTimeout_keepsTheZnode() throws Exception {
        ConfigurableApplicationContext context =
                runLeader(application(Guarded.class).properties("matriarch.candidate.shutdown-timeout=0s"));
        Leadership leadership = awaitLeadership(context.getBean(Candidacy.class));
        ElectionSession session = context.getBean(ElectionSession.class);
        CompletableFuture<Void> _ = hangIn(context);
        rival(path);
        context.close();
        journal.await("interrupted");
        assertStillHeld(leadership);
        journal.release();
        journal.await("rival leads");
        eventually(
                () -> assertThatThrownBy(() -> session.candidacy(path).start()).hasMessageContaining("closed"));
    }

    @Test
    void sessionExpiry_interruptsTheMethod_andTheInstanceLeadsAgain() throws Exception {
        ConfigurableApplicationContext context = runLeader(application(Guarded.class));
        Leadership first = awaitLeadership(context.getBean(Candidacy.class));
        CompletableFuture<Void> call = hangIn(context);
        ensemble.expire(first.sessionId());
        journal.await("interrupted");
        journal.release();
        call.get();
        eventually(() -> assertThat(context.getBean(Guarded.class).leadership())
                .hasValueSatisfying(next -> assertThat(next.fencingToken()).isGreaterThan(first.fencingToken())));
    }

    static class WorksInListener {
        @Autowired
        Journal journal;

        @LeaderOnly
        @EventListener
        public void on(CandidacyEvent.Leading event) {
            journal.add("started");
            journal.hang();
        }
    }

    @Test
    void lapsedLease_interruptsTheMethod_evenIfTheListenerThreadIsBlocked() {
        run(application(WorksInListener.class).properties("matriarch.candidate.session-timeout=3s"));
        journal.await("started");
        ensemble.server(1).clientLink().silence();
        journal.await("interrupted");
    }

    @Test
    void interrupt_survivesANestedCall_butDoesNotReachTheCaller() throws Exception {
        ConfigurableApplicationContext context = runLeader(application(Guarded.class, Listener.class));
        Guarded guarded = context.getBean(Guarded.class);
        Candidacy candidacy = context.getBean(Candidacy.class);
        AtomicBoolean wasOuterInterrupted = new AtomicBoolean();
        guarded.run(() -> {
            guarded.run(() -> {
                candidacy.resign();
                // Await would fail on the interrupt that this thread is about to receive.
                while (!journal.entries().contains("SteppedDown")) {
                    Thread.onSpinWait();
                }
            });
            wasOuterInterrupted.set(Thread.currentThread().isInterrupted());
        });
        assertThat(Thread.interrupted()).isFalse();
        assertThat(wasOuterInterrupted).isTrue();
    }

    interface Billing {
        void bill();
    }

    static class WithInterface implements Billing {
        @Autowired
        Journal journal;

        @Override
        public void bill() {}

        @LeaderOnly
        @Scheduled(fixedRate = 10)
        void tick() {
            journal.add("tick");
        }
    }

    @Test
    void scheduledMethodOfABeanWithAnInterface_isGuarded() throws Exception {
        Candidacy rival = rival(path);
        ConfigurableApplicationContext context =
                run(application(WithInterface.class).properties("spring.aop.proxy-target-class=false"));
        MeterRegistry meters = context.getBean(MeterRegistry.class);
        eventually(() -> assertThat(meters.get("matriarch.candidacy.calls")
                        .tag("outcome", "skipped")
                        .functionCounter()
                        .count())
                .isGreaterThan(3));
        assertThat(journal.entries()).doesNotContain("tick");
        rival.close();
        journal.await("tick");
        assertThat(context.getBean(WithInterface.class)).isSameAs(context.getBean(Billing.class));
    }

    record FinalBilling(Journal journal) implements Billing {
        @Override
        @LeaderOnly(returnIfSkipped = true)
        public void bill() {
            journal.add("billed");
        }
    }

    @LeaderOnly(returnIfSkipped = true)
    static class WholeClass implements Billing {
        @Autowired
        Journal journal;

        @Override
        public void bill() {
            journal.add(entry());
        }

        private String entry() {
            return "billed";
        }

        @Override
        public String toString() {
            return "not guarded";
        }
    }

    static class Proxies {
        @Bean
        Billing jdkProxy(Journal journal) {
            return (Billing) new ProxyFactory(new FinalBilling(journal)).getProxy();
        }

        @Bean
        Billing frozenProxy(Journal journal) {
            ProxyFactory factory = new ProxyFactory(new FinalBilling(journal));
            factory.setFrozen(true);
            return (Billing) factory.getProxy();
        }
    }

    @Test
    void finalClasses_annotatedClasses_andExistingProxies_areGuarded() throws Exception {
        Candidacy rival = rival(path);
        ConfigurableApplicationContext context = run(application(FinalBilling.class, WholeClass.class, Proxies.class));
        context.getBeansOfType(Billing.class).values().forEach(Billing::bill);
        assertThat(journal.entries()).doesNotContain("billed");
        assertThat(context.getBean(WholeClass.class)).hasToString("not guarded");
        rival.close();
        awaitLeadership(context.getBean(Candidacy.class));
        context.getBeansOfType(Billing.class).values().forEach(Billing::bill);
        assertThat(journal.entries()).filteredOn("billed"::equals).hasSize(4);
    }

    @EnableAsync
    static class AsyncEnabled {}

    static class Asynchronous {
        @Async
        @LeaderOnly(returnIfSkipped = true)
        public void run(Runnable code) {
            code.run();
        }
    }

    @Test
    void asyncMethod_isGuardedOnItsWorkerThread() throws Exception {
        ConfigurableApplicationContext context = runLeader(application(AsyncEnabled.class, Asynchronous.class));
        context.getBean(Asynchronous.class).run(() -> {
            journal.add("started");
            journal.hang();
        });
        journal.await("started");
        context.getBean(Candidacy.class).resign();
        journal.await("interrupted");
    }

    static class Named {
        @LeaderOnly("reports")
        public Optional<String> report() {
            return Optional.of(CurrentLeadership.get().path());
        }

        @LeaderOnly("${matriarch.candidate.path}-cleanup")
        public Optional<String> cleanUp() {
            return Optional.of(CurrentLeadership.get().path());
        }
    }

    @Test
    void namedElections_haveTheirOwnLeaders_alsoWithLazyInitialization() throws Exception {
        rival(path);
        Candidacy reports = rival(path + "-elections/reports");
        ConfigurableApplicationContext context =
                run(application(Named.class, Listener.class).properties("spring.main.lazy-initialization=true"));
        Named named = context.getBean(Named.class);
        eventually(() -> assertThat(named.cleanUp().orElse("")).startsWith(path + "-cleanup/"));
        assertThat(named.report()).isEmpty();
        reports.close();
        eventually(() -> assertThat(named.report().orElse("")).startsWith(path + "-elections/reports/"));
        assertThat(journal.entries()).as("events are the default election's").doesNotContain("Leading");
        assertThat(context.getBean(MeterRegistry.class)
                        .get("matriarch.candidacy.leading")
                        .gauges())
                .hasSize(3);
    }

    static class SecondElection {
        @Bean
        Candidacy reports(ElectionSession session, CandidateProperties properties) {
            return session.candidacy(properties.path() + "-reports").start();
        }
    }

    @Test
    void candidacyBeanForAnotherPath_doesNotGuardMethods() throws Exception {
        Candidacy rival = rival(path);
        ConfigurableApplicationContext context = runLeader(application(SecondElection.class, Guarded.class));
        assertThat(context.getBean(Candidacy.class).path()).isEqualTo(path + "-reports");
        assertThat(context.getBean(Guarded.class).leadership()).isEmpty();
        eventually(() -> assertThat(health(context)).startsWith("UP").contains("leads=false"));
        rival.close();
        eventually(() -> assertThat(context.getBean(Guarded.class).leadership()).isPresent());
    }

    static class SamePath {
        @Bean
        Candidacy preferred(ElectionSession session, CandidateProperties properties) {
            return session.candidacy(properties.path()).priority(5).start();
        }
    }

    static class SameName {
        @Bean
        Candidacy candidacy(ElectionSession session, CandidateProperties properties) {
            return session.candidacy(properties.path() + "-own").start();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {SamePath.class, SameName.class})
    void replacedCandidacy_guardsMethods_andTheyNeverOverlap(Class<?> replacement) throws Exception {
        ConfigurableApplicationContext first = runLeader(application(replacement, Guarded.class));
        Candidacy own = first.getBean(Candidacy.class);
        eventually(() -> assertThat(first.getBean(Guarded.class).leadership())
                .isPresent()
                .isEqualTo(own.leadership()));
        assertThat(health(first)).startsWith("UP").contains("leads=true");
        CompletableFuture<Void> _ = hangIn(first);

        ConfigurableApplicationContext second = run(application(replacement, Guarded.class));
        own.close();
        awaitLeadership(second.getBean(Candidacy.class));
        journal.await("interrupted");
        assertThat(second.getBean(Guarded.class).leadership()).isEmpty();
        journal.release();
        eventually(() -> assertThat(second.getBean(Guarded.class).leadership()).isPresent());
    }
}

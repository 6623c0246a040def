package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Candidacy;
import io.matriarch.junit.VerifyTier;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.scheduling.annotation.Async;

/** Tests guarded runners and startup listeners, which Spring calls before the instance can lead. */
@VerifyTier
class StartupCallsTest extends ApplicationFixture {
    private static final List<String> ALL_FORMS =
            List.of("singletons", "refreshed", "started", "runner", "ready", "ACCEPTING_TRAFFIC");

    @LeaderOnly(returnIfSkipped = true)
    static class AllForms
            implements SmartInitializingSingleton,
                    ApplicationListener<ApplicationStartedEvent>,
                    ApplicationRunner,
                    Ordered {
        @Autowired
        Journal journal;

        @Override
        public void afterSingletonsInstantiated() {
            journal.add("singletons");
        }

        @EventListener
        void on(ContextRefreshedEvent event) {
            journal.add("refreshed");
        }

        @Override
        public void onApplicationEvent(ApplicationStartedEvent event) {
            journal.add("started");
        }

        @Override
        public void run(ApplicationArguments arguments) {
            journal.add(CurrentLeadership.get().isCurrent() ? "runner" : "runner without leadership");
        }

        @EventListener(ApplicationReadyEvent.class)
        public void ready() {
            journal.add("ready");
        }

        @EventListener
        void on(AvailabilityChangeEvent<ReadinessState> event) {
            journal.add(event.getState().name());
        }

        @Override
        public int getOrder() {
            return 0;
        }
    }

    @Test
    void startupMethods_runInOrderAtTheFirstLeadership_andNotAgain() throws Exception {
        Candidacy rival = rival(path);
        journal.await("rival leads");
        ConfigurableApplicationContext context = run(application(AllForms.class));
        context.getBean(AllForms.class).ready(); // an ordinary call
        assertThat(journal.entries()).containsExactly("rival leads");
        assertThat(nonDaemonThreads()).contains("matriarch-startup");

        rival.close();
        eventually(() -> assertThat(nonDaemonThreads()).doesNotContain("matriarch-startup"));
        Candidacy own = context.getBean(Candidacy.class);
        long firstToken = awaitLeadership(own).fencingToken();
        own.resign();
        eventually(() -> assertThat(own.leadership()).get().matches(next -> next.fencingToken() > firstToken));
        context.close();
        assertThat(journal.entries().subList(1, journal.entries().size())).isEqualTo(ALL_FORMS);
        assertThat(warnings()).isEmpty();
    }

    static class Runner implements CommandLineRunner {
        @Autowired
        Journal journal;

        @Override
        @LeaderOnly("${election:/startup}")
        public void run(String... arguments) {
            journal.add("run " + List.of(arguments));
        }
    }

    @Test
    void eachInstance_runsItsRunnerWhenItFirstLeads() {
        ConfigurableApplicationContext first =
                closeLater(application(Runner.class).run("old"));
        journal.await("run [old]");
        closeLater(application(Runner.class).run("new"));
        assertThat(journal.entries()).containsExactly("run [old]");
        first.close();
        journal.await("run [new]");
    }

    static class FailingRunner implements CommandLineRunner {
        @Autowired
        Journal journal;

        @Override
        @LeaderOnly
        public void run(String... arguments) {
            journal.add("run");
            throw new IllegalStateException("no database");
        }

        @LeaderOnly
        @EventListener
        void on(ApplicationReadyEvent event) {
            journal.add("ready");
        }
    }

    @Test
    void failure_isLogged_andLaterMethodsRun() {
        run(application(FailingRunner.class));
        journal.await("ready");
        assertThat(journal.entries()).containsExactly("run", "ready");
        assertThat(warnings()).singleElement().asString().contains("FailingRunner.run()", "no database");
    }

    static class InterruptedRunner implements CommandLineRunner {
        @Autowired
        Journal journal;

        @Override
        @LeaderOnly
        public void run(String... arguments) {
            journal.add("run");
            journal.hang();
        }
    }

    @Test
    void interruptedRunner_runsAgainAtTheNextLeadership() {
        ConfigurableApplicationContext context = run(application(InterruptedRunner.class));
        journal.await("run");
        context.getBean(Candidacy.class).resign();
        journal.await("interrupted");
        journal.release();
        eventually(() -> assertThat(journal.entries()).containsExactly("run", "interrupted", "run"));
    }

    @Test
    void shutdownBeforeAnyLeadership_reportsTheMethod_andLetsTheJvmExit() {
        ensemble.server(1).clientLink().cut();
        run(application(Runner.class)).close();
        assertThat(warnings()).anyMatch(warning -> warning.contains("Runner.run()"));
        eventually(() -> assertThat(nonDaemonThreads()).doesNotContain("matriarch-startup"));
    }

    @Test
    void unguardedRunner_runsDuringStartup() {
        run(withoutServers(Runner.class).properties("matriarch.candidate.unguarded=true"));
        assertThat(journal.entries()).containsExactly("run []");
    }

    static class Loops {
        @Autowired
        Journal journal;

        @Async
        @LeaderOnly
        @EventListener(ApplicationReadyEvent.class)
        void orders() throws InterruptedException {
            loop();
        }

        @Async
        @LeaderOnly
        @EventListener
        void invoices(ApplicationReadyEvent event) throws InterruptedException {
            loop();
        }

        private void loop() throws InterruptedException {
            journal.add(CurrentLeadership.get().isCurrent() + " on "
                    + Thread.currentThread().getName());
            new CountDownLatch(1).await();
        }
    }

    @Test
    void asyncStartupMethods_runTogetherOnTheWorkers_andAgainAfterAnInterrupt() {
        ConfigurableApplicationContext context = run(application(Workers.class, Loops.class));
        eventually(() -> assertThat(journal.entries()).hasSize(2).containsOnly("true on worker"));
        context.getBean(Candidacy.class).resign();
        eventually(() -> assertThat(journal.entries()).hasSize(4).containsOnly("true on worker"));
    }

    /** Wraps runners in a second proxy. */
    static class Wrapper implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (!(bean instanceof Runner)) {
                return bean;
            }
            Runner target = (Runner) Objects.requireNonNull(AopProxyUtils.getSingletonTarget(bean));
            ProxyFactory factory = new ProxyFactory();
            factory.setTarget(bean);
            factory.addInterface(CommandLineRunner.class);
            factory.addAdvice((MethodInterceptor) invocation -> {
                target.journal.add("advice on " + Thread.currentThread().getName());
                return invocation.proceed();
            });
            return factory.getProxy();
        }
    }

    @Test
    void deferredCall_passesThroughAnOuterProxy() {
        run(application(Wrapper.class, Runner.class));
        journal.await("run []");
        assertThat(journal.entries()).endsWith("advice on matriarch-startup", "run []");
    }

    static class ClosingRunner implements CommandLineRunner {
        @Autowired
        ConfigurableApplicationContext context;

        @Autowired
        Journal journal;

        @Override
        @LeaderOnly
        public void run(String... arguments) {
            SpringApplication.exit(context);
            Objects.requireNonNull(Call.current()).interrupt(); // shutdown does this, at a time that varies
            journal.add("exited");
        }
    }

    @Test
    void runnerThatClosesTheApplication_isNotReportedAsInterrupted() {
        Candidacy rival = rival(path);
        journal.await("rival leads");
        run(application(ClosingRunner.class));
        rival.close();
        journal.await("exited");
        eventually(() -> assertThat(nonDaemonThreads()).doesNotContain("matriarch-startup"));
        assertThat(warnings()).isEmpty();
    }
}

package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.matriarch.candidate.Candidacy;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;

/** Tests that advice which repeats a call cannot enter the method after the lease has ended, wherever the advice is. */
@VerifyTier
class AdviceTest extends ApplicationFixture {
    enum Position {
        BEFORE_THE_STARTER,
        INNER_PROXY,
        OTHER_THREAD,
        APPENDED,
        PREPENDED,
        FROZEN
    }

    static class Export {
        @Autowired
        Journal journal;

        public void export() {
            journal.add("entered");
            journal.hang();
        }
    }

    static class GuardedExport extends Export {
        @LeaderOnly(returnIfSkipped = true)
        @Override
        public void export() {
            super.export();
        }
    }

    static class ExportJob extends Export {
        @ScheduledOnce(name = "export", every = "50ms")
        @Override
        public void export() {
            super.export();
        }
    }

    /** Adds advice that calls the method twice. */
    static class Repeater implements BeanPostProcessor, Ordered {
        @Autowired
        Journal journal;

        @Value("${position}")
        Position position;

        @Override
        public int getOrder() {
            return position == Position.APPENDED || position == Position.PREPENDED ? LOWEST_PRECEDENCE : 0;
        }

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (!(bean instanceof Export)) {
                return bean;
            }
            MethodInterceptor advice = call ->
                    call.getMethod().getName().equals("export") ? repeat((ProxyMethodInvocation) call) : call.proceed();
            if (bean instanceof Advised proxy) {
                proxy.addAdvice(position == Position.PREPENDED ? 0 : proxy.getAdvisorCount(), advice);
                return bean;
            }
            ProxyFactory factory = new ProxyFactory(bean);
            factory.addAdvice(advice);
            factory.setFrozen(position == Position.FROZEN);
            if (position == Position.INNER_PROXY) {
                factory = new ProxyFactory(factory.getProxy());
                factory.setProxyTargetClass(true);
            }
            return factory.getProxy();
        }

        private Object repeat(ProxyMethodInvocation call) {
            Runnable attempt = () -> journal.add("failure: " + catchThrowable(call.invocableClone()::proceed));
            attempt.run();
            if (position == Position.OTHER_THREAD) {
                inThread(attempt).join();
            } else {
                attempt.run();
            }
            journal.add("done");
            return null;
        }
    }

    private void assertNotEnteredAgain() {
        journal.await("interrupted");
        journal.release();
        journal.await("done");
        assertThat(journal.entries()).containsOnlyOnce("entered");
    }

    @ParameterizedTest
    @EnumSource(names = "FROZEN", mode = EnumSource.Mode.EXCLUDE)
    void leaderOnlyMethod(Position position) throws Exception {
        ConfigurableApplicationContext context =
                runLeader(application(GuardedExport.class, Repeater.class).properties("position=" + position));
        CompletableFuture<Void> call = inThread(() -> {
            context.getBean(Export.class).export();
            assertThat(Thread.interrupted()).isFalse();
        });
        journal.await("entered");
        context.getBean(Candidacy.class).resign(Duration.ofHours(1));
        assertNotEnteredAgain();
        call.join();
    }

    @ParameterizedTest
    @EnumSource(names = {"INNER_PROXY", "OTHER_THREAD"})
    void job(Position position) {
        ConfigurableApplicationContext context = run(application(ExportJob.class, Repeater.class)
                .properties("position=" + position, "matriarch.candidate.shutdown-timeout=0s"));
        journal.await("entered");
        CompletableFuture<Void> stopped = inThread(context::stop);
        assertNotEnteredAgain();
        stopped.join();
    }

    @Test
    void adviceOfAFrozenProxy_failsStartup() {
        assertThat(startupFailure(
                        application(GuardedExport.class, Repeater.class).properties("position=FROZEN")))
                .contains("export()", "frozen");
    }
}

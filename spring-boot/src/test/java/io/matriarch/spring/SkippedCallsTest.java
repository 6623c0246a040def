package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.matriarch.junit.VerifyTier;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.adapter.MessageListenerAdapter;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.event.TransactionalEventListenerFactory;
import org.springframework.web.bind.annotation.PostMapping;

/** Tests that guarded work is never left out unnoticed: the method says what a follower does, or the application does not start. */
@VerifyTier
class SkippedCallsTest extends ApplicationFixture {
    static class Undeclared {
        @LeaderOnly
        public void work() {}
    }

    @Scope("prototype")
    static class UndeclaredPrototype extends Undeclared {}

    @LeaderOnly("reports")
    static class UndeclaredClass {
        public void work() {}
    }

    @LeaderOnly
    @Retention(RetentionPolicy.RUNTIME)
    @interface OnLeader {}

    interface Service {
        @OnLeader
        void work();
    }

    static class UndeclaredInterface implements Service {
        @Override
        public void work() {}
    }

    static class DeclaresBoth {
        @LeaderOnly(throwIfSkipped = true, returnIfSkipped = true)
        public void work() {}
    }

    static class HandlerThatReturns {
        @LeaderOnly(returnIfSkipped = true)
        @PostMapping("/work")
        public void work() {}
    }

    static class AsyncListener {
        @Async
        @LeaderOnly
        @KafkaListener(topics = "orders")
        public void work(String order) {}
    }

    @Async
    static class AsyncListenerClass implements MessageListener {
        @Override
        @LeaderOnly
        public void onMessage(Message message) {}
    }

    static class TwoBrokers {
        @LeaderOnly
        @KafkaListener(topics = "orders")
        @RabbitListener(queues = "orders")
        public void work(String order) {}
    }

    @LeaderOnly
    static class Resource implements AutoCloseable {
        @Autowired
        Journal journal;

        public void open() {
            journal.add("open");
        }

        public void flush() {
            journal.add("flush");
        }

        @Scheduled(cron = "@yearly")
        public void work() {}

        @Override
        public void close() {
            journal.add("close");
        }
    }

    static class Resources {
        @Bean(initMethod = "open", destroyMethod = "flush")
        static AutoCloseable resource() {
            return new Resource();
        }
    }

    @Test
    void lifecycleCallbacksOfAnAnnotatedClass_needNoDeclaration_andRunOnAFollower() {
        rival(path);
        run(application(Resources.class)).close();
        assertThat(journal.entries()).contains("open", "flush");
    }

    @LeaderOnly
    static class ProtectedHelper {
        protected void helper() {}
    }

    @Test
    void helperOfAnAnnotatedClass_isRefused_withTheAdviceToMakeItPrivate() {
        assertThat(startupFailure(application(ProtectedHelper.class))).contains("helper()", "private");
    }

    static class Timer {
        @LeaderOnly
        @Scheduled(cron = "@yearly")
        public void work() {}
    }

    static class Jms {
        @LeaderOnly
        @JmsListener(destination = "orders")
        public void work(String order) {}
    }

    static class RegistersItsProxy implements SchedulingConfigurer {
        @Lazy
        @Autowired
        RegistersItsProxy self;

        @Override
        public void configureTasks(ScheduledTaskRegistrar tasks) {
            tasks.addCronTask(self::work, "@yearly");
        }

        @LeaderOnly(returnIfSkipped = true)
        public void work() {}
    }

    static Stream<Arguments> refusedBeans() {
        return Stream.of(
                arguments(Undeclared.class, "Undeclared.work()", "@LeaderOnly(throwIfSkipped = true)"),
                arguments(UndeclaredPrototype.class, "Undeclared.work()", "@LeaderOnly(returnIfSkipped = true)"),
                arguments(UndeclaredClass.class, "work()", "@LeaderOnly(value = \"reports\", returnIfSkipped = true)"),
                arguments(UndeclaredInterface.class, "work()", "@LeaderOnly(returnIfSkipped = true)"),
                arguments(DeclaresBoth.class, "work()", "Remove one"),
                arguments(HandlerThatReturns.class, "work()", "Remove returnIfSkipped"),
                arguments(AsyncListener.class, "work()", "Remove @Async"),
                arguments(AsyncListenerClass.class, "onMessage()", "Remove @Async"),
                arguments(TwoBrokers.class, "work()", "one method for each"),
                arguments(Jms.class, "Jms.work()", "@EnableJms"),
                arguments(Timer.class, "Timer.work()", "@EnableScheduling"),
                arguments(RegistersItsProxy.class, "work()", "@EnableScheduling"));
    }

    @ImportAutoConfiguration(CandidateAutoConfiguration.class)
    static class NothingEnabled {}

    private SpringApplicationBuilder withoutScheduling(Class<?>... beans) {
        return builder(NothingEnabled.class)
                .sources(beans)
                .properties(
                        "matriarch.candidate.path=" + path, "matriarch.candidate.servers=" + ensemble.connectString());
    }

    @ParameterizedTest
    @MethodSource("refusedBeans")
    void startupFails_withTheMethodAndTheFix(Class<?> bean, String method, String fix) {
        assertThat(startupFailure(withoutScheduling(bean))).contains(method, fix);
    }

    @Test
    void unguardedTest_mayLeaveSchedulingOff_andItStaysOff() {
        ConfigurableApplicationContext context =
                run(withoutScheduling(Timer.class).properties("matriarch.candidate.unguarded=true"));
        assertThat(context.getBeansOfType(ScheduledAnnotationBeanPostProcessor.class))
                .isEmpty();
    }

    @LeaderOnly
    static class Entries implements CommandLineRunner {
        @Autowired
        Journal journal;

        @Autowired
        void inject(Journal unused) {}

        @Scheduled(cron = "@yearly")
        public void timer() {
            journal.add("timer");
        }

        @EventListener
        public void listener(String order) {
            journal.add("listener");
        }

        @TransactionalEventListener(fallbackExecution = true)
        public void afterCommit(String order) {
            journal.add("afterCommit");
        }

        @Override
        public void run(String... arguments) {
            journal.add("runner");
        }

        @PostMapping("/handler")
        public void handler() {
            journal.add("handler");
        }

        @LeaderOnly(returnIfSkipped = true)
        @Scheduled(cron = "@yearly")
        public void declaredTimer() {
            journal.add("declaredTimer");
        }

        @Async
        @LeaderOnly(throwIfSkipped = true)
        public void asynchronous() {
            journal.add("asynchronous");
        }

        public Optional<String> result() {
            return Optional.of("result");
        }
    }

    @Test
    void follower_skipsWhatSpringDelivers_andThrowsIfOtherCodeCallsTheSameMethod() {
        rival(path);
        ConfigurableApplicationContext context =
                run(application(Workers.class, TransactionalEventListenerFactory.class, Entries.class));
        Entries entries = context.getBean(Entries.class);

        tick(context);
        context.publishEvent("an order");
        entries.declaredTimer();
        assertThat(entries.result()).isEmpty();

        List<Runnable> calls = List.of(
                entries::timer,
                () -> entries.listener("an order"),
                () -> entries.afterCommit("an order"),
                entries::run,
                entries::asynchronous);
        assertThat(calls).allSatisfy(call -> assertThatThrownBy(call::run).isInstanceOf(NotLeaderException.class));
        assertThatThrownBy(entries::handler).hasCauseInstanceOf(NotLeaderException.class);
        assertThat(journal.entries()).isSubsetOf("rival leads");
    }

    @Test
    void timerOfTheApplicationsOwnProcessor_isSkipped() {
        rival(path);
        ConfigurableApplicationContext context =
                run(withoutScheduling(ScheduledAnnotationBeanPostProcessor.class, Entries.class));
        tick(context);
        assertThat(journal.entries()).isSubsetOf("rival leads");
    }

    static class Adapted {
        @LeaderOnly
        public void handleMessage(String order) {}
    }

    static class Adapter {
        @Bean
        DefaultMessageListenerContainer container(Adapted listener) {
            DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
            container.setConnectionFactory(new ActiveMQConnectionFactory("vm://absent?create=false"));
            container.setDestinationName("orders");
            container.setMessageListener(new MessageListenerAdapter(listener));
            return container;
        }
    }

    @Test
    void listenerBehindAnAdapter_needsNoDeclaration() {
        rival(path);
        Adapted listener = run(application(Adapted.class, Adapter.class)).getBean(Adapted.class);
        assertThatThrownBy(() -> listener.handleMessage("an order")).isInstanceOf(NotLeaderException.class);
    }

    @Async
    static class AsyncAdapted extends Adapted {}

    @Test
    void asyncListenerBehindAnAdapter_failsStartup() {
        assertThat(startupFailure(application(AsyncAdapted.class, Adapter.class)))
                .contains("handleMessage()", "Remove @Async");
    }
}

package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.PostConstruct;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aop.framework.AopContext;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.convert.converter.Converter;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests which calls through {@code this} are refused. Each class in {@link Bypasses} and {@link Healthy} is one case. */
@SuppressWarnings({"FutureReturnValueIgnored", "UnusedMethod", "UnnecessaryLambda"})
class SelfInvocationsTest {
    abstract static class Base {
        TaskScheduler scheduler;
        Executor executor;
        Base self;

        @LeaderOnly(returnIfSkipped = true)
        public void work() {}

        @LeaderOnly(returnIfSkipped = true)
        public void work(long number, Object item, double share) {}
    }

    interface Bypasses {
        class MethodReference extends Base implements SchedulingConfigurer {
            @Override
            public void configureTasks(ScheduledTaskRegistrar tasks) {
                tasks.addCronTask(this::work, "* * * * * *");
            }
        }

        class LambdaInACallback extends Base {
            @PostConstruct
            private void start() {
                scheduler.scheduleAtFixedRate(() -> work(), Duration.ofSeconds(1));
            }
        }

        class AnonymousClassInTheConstructor extends Base {
            AnonymousClassInTheConstructor(Timer timer) {
                timer.schedule(
                        new TimerTask() {
                            @Override
                            public void run() {
                                List.of(1).forEach(item -> work());
                            }
                        },
                        1);
            }
        }

        class SeparateClass extends Base {
            public void start() {
                executor.execute(new Task(this));
            }
        }

        class BeanAsTheTask extends Base implements Runnable {
            public void start() {
                scheduler.schedule(this, Instant.EPOCH);
            }

            @Override
            public void run() {
                helper();
            }

            private void helper() {
                work();
            }
        }

        class GuardedBeanAsTheTask implements Runnable {
            public void start(Executor executor) {
                executor.execute(this);
            }

            @Override
            @LeaderOnly(returnIfSkipped = true)
            public void run() {}
        }

        class TaskInAField extends Base {
            private final Runnable task = this::work;

            public void start() {
                executor.execute(task);
            }
        }

        class TaskAsABean extends Base {
            @Bean
            Runnable task() {
                return this::work;
            }
        }

        class ScheduledByAGuardedMethod extends Base {
            @LeaderOnly(returnIfSkipped = true)
            public void start() {
                later(task());
            }

            private Runnable task() {
                return this::work;
            }

            private void later(Runnable task) {
                scheduler.schedule(() -> task.run(), Instant.EPOCH);
            }
        }

        class ReschedulesItself extends Base {
            @LeaderOnly(returnIfSkipped = true)
            public void poll() {
                scheduler.schedule(this::poll, Instant.EPOCH);
            }
        }

        class WrappedByAGuardedMethod extends Base {
            @LeaderOnly(returnIfSkipped = true)
            public void start(ScheduledTaskRegistrar tasks) {
                tasks.addCronTask(new CronTask(this::work, "@daily"));
            }
        }

        class FutureOfAGuardedMethod extends Base {
            @LeaderOnly(returnIfSkipped = true)
            public void start() {
                CompletableFuture.runAsync(this::work);
            }
        }

        class ThreadOfAGuardedMethod extends Base {
            @LeaderOnly(returnIfSkipped = true)
            public void start() {
                new Thread() {
                    @Override
                    public void run() {
                        work();
                    }
                }.start();
            }
        }

        class MessageListener extends Base {
            @JmsListener(destination = "orders")
            void on(String order) {
                self.work();
                long[] numbers = {1, 2};
                work(numbers[0]++ << 2, order.isEmpty() ? self : order, (double) numbers.length / 3);
            }
        }

        class AnotherElection extends Base {
            @LeaderOnly("reports")
            @Scheduled(cron = "@daily")
            public void report() {
                work();
            }
        }

        class Job extends Base {
            @ScheduledOnce(name = "job", cron = "@daily")
            public void run() {
                work();
            }
        }

        class LocalVariableInAHandler extends Base {
            public void call(int kind) {
                Base same = this;
                try {
                    self.work();
                } catch (IllegalStateException e) {
                    switch (kind) {
                        case 1 -> same.work();
                        default -> throw e;
                    }
                }
            }
        }

        @LeaderOnly
        class PrivateTaskOfAnAnnotatedClass {
            TaskScheduler scheduler;

            @PostConstruct
            void start() {
                scheduler.schedule(this::work, Instant.EPOCH);
            }

            private void work() {}
        }

        class ComposesItself extends Healthy.GuardedConsumer {
            @Bean
            Consumer<String> both() {
                return andThen(item -> {});
            }
        }

        class TaskOfOneBranch extends Base {
            public void start(boolean isOn) {
                Runnable task;
                if (isOn) {
                    task = this::work;
                } else {
                    task = () -> {};
                }
                executor.execute(task);
            }
        }

        class TaskOfAnEarlierIteration extends Base {
            public void start(int count) {
                Runnable task = () -> {};
                for (int i = 0; i < count; i++) {
                    executor.execute(task);
                    task = this::work;
                }
            }
        }

        class TaskOfAFailedAttempt extends Base {
            public void start() {
                Runnable task = () -> {};
                try {
                    task = this::work;
                    self.work();
                    task = self::work;
                } catch (IllegalStateException e) {
                    executor.execute(task);
                }
            }
        }

        class TaskInAnInheritedField extends SchedulesItsField {
            TaskInAnInheritedField() {
                task = this::work;
            }
        }

        class TaskThatAFrameworkSets extends Base {
            private Runnable task;

            protected void configure() {
                task = this::work;
            }

            public void start() {
                executor.execute(task);
            }
        }

        class TaskInACollection extends Base {
            @LeaderOnly(returnIfSkipped = true)
            public void start(List<String> items) {
                for (Runnable task : List.<Runnable>of(this::work)) {
                    executor.execute(task);
                }
            }
        }

        class TaskInAnArray extends Base {
            @LeaderOnly(returnIfSkipped = true)
            public void start(List<String> items) {
                Runnable[] tasks = {this::work};
                executor.execute(tasks[0]);
            }
        }

        class TaskInAStaticField extends Base {
            static Runnable task;

            @LeaderOnly(returnIfSkipped = true)
            public void start(List<String> items) {
                task = this::work;
                executor.execute(task);
            }
        }

        class TaskFromAStream extends Base {
            @LeaderOnly(returnIfSkipped = true)
            public void start(List<String> items) {
                items.stream().<Runnable>map(item -> this::work).forEach(executor::execute);
            }
        }

        class TaskThatALambdaSchedules extends Base {
            @LeaderOnly(returnIfSkipped = true)
            public void start(List<String> items) {
                Runnable task = this::work;
                items.forEach(item -> executor.execute(task));
            }
        }

        class ComposedTask extends Base {
            @LeaderOnly(returnIfSkipped = true)
            public void start(List<String> items) {
                Consumer<String> first = item -> work();
                Consumer<String> both = first.andThen(item -> {});
                executor.execute(() -> both.accept(""));
            }
        }

        class GenericInterface implements Consumer<String> {
            public void call() {
                Consumer<String> same = this;
                same.accept("");
            }

            @Override
            @LeaderOnly(returnIfSkipped = true)
            public void accept(String item) {}
        }
    }

    abstract static class SchedulesItsField extends Base {
        protected Runnable task;

        public void start() {
            executor.execute(task);
        }
    }

    static final class Task implements Runnable {
        private final Base bean;

        Task(Base bean) {
            this.bean = Objects.requireNonNull(bean);
        }

        String name() {
            return "task";
        }

        @Override
        public void run() {
            bean.work();
        }
    }

    interface Healthy {
        class RegistersItsProxy extends Base implements SchedulingConfigurer {
            ObjectProvider<Base> provider;

            @Override
            public void configureTasks(ScheduledTaskRegistrar tasks) {
                tasks.addCronTask(self::work, "@daily");
                tasks.addCronTask(() -> provider.getObject().work(1, this, 2), "@daily");
                tasks.addCronTask(new Task(self), "@daily");
                ((Base) AopContext.currentProxy()).work();
                (self == null ? this : self).work();
            }
        }

        class SameElection extends Base {
            @LeaderOnly
            @Scheduled(cron = "@daily")
            public void all() {
                work();
                List.of(1).forEach(item -> work(1, item, 2));
                Runnable step = this::work;
                locked(step);
                new Task(this).run();
                executor.execute(this::log);
                executor.execute(self::work);
            }

            private synchronized void locked(Runnable step) {
                step.run();
            }

            private void log() {}
        }

        class TemplateMethod extends Base {
            @LeaderOnly
            @Scheduled(cron = "@daily")
            public void all() {
                step(3);
            }

            protected void step(int remaining) {
                work();
                if (remaining > 0) {
                    List.of(1).forEach(item -> step(remaining - 1));
                }
            }
        }

        class FieldsThatOnlyGuardedCodeUses extends Base {
            private final Runnable step = this::work;
            private final Task task = new Task(this);

            @LeaderOnly
            @Scheduled(cron = "@daily")
            public void all() {
                step.run();
                task.run();
            }

            public String status() {
                return task.name();
            }
        }

        class GuardedConsumer implements Consumer<String> {
            @Override
            @LeaderOnly(throwIfSkipped = true)
            public void accept(String item) {}
        }

        class PassesItselfAsACallback extends GuardedConsumer {
            @LeaderOnly(returnIfSkipped = true)
            public void all(List<String> items) {
                items.forEach(this);
            }
        }

        class GuardedFunction implements Function<String, Optional<String>> {
            @Override
            @LeaderOnly
            public Optional<String> apply(String item) {
                return Optional.of(item);
            }
        }

        class GuardedConverter implements Converter<String, Optional<String>> {
            @Override
            @LeaderOnly
            public Optional<String> convert(String item) {
                return Optional.of(item);
            }
        }

        @LeaderOnly(returnIfSkipped = true)
        class AnnotatedClassThatSchedules extends Base {
            @PostConstruct
            void start() {
                log();
                scheduler.schedule(() -> self.work(), Instant.EPOCH);
            }

            public void fork() {
                executor.execute(this::log);
            }

            private void log() {}
        }

        class CallbacksOfAGuardedMethod extends Base {
            TransactionTemplate transactions;

            @LeaderOnly
            public Optional<String> process(String item) {
                return Optional.of(item);
            }

            @LeaderOnly(returnIfSkipped = true)
            public void start(List<String> items) {
                items.forEach(this::process);
                transactions.executeWithoutResult(status -> work());
                List<Optional<String>> results =
                        items.stream().map(this::process).toList();
                executor.execute(() -> assertThat(results).isNotNull());
                assertThat(transactions.<Object>execute(status -> process(""))).isNotNull();
                Consumer<String> first = this::process;
                items.forEach(first.andThen(item -> work()));
            }
        }

        class ReusedVariables extends Base {
            @LeaderOnly(returnIfSkipped = true)
            public void start(List<String> items) {
                for (String item : items) {
                    Runnable step = () -> work(1, item, 2);
                    step.run();
                }
                for (String item : items) {
                    Runnable task = () -> self.work(1, item, 2);
                    executor.execute(task);
                }
                Runnable task = this::work;
                task.run();
                task = self::work;
                executor.execute(task);
            }
        }

        class RecursiveLambdas extends Base {
            public Supplier<Object> next() {
                return this::next;
            }

            public void nest(int depth) {
                Runnable task = this::next;
                for (int i = 0; i < depth; i++) {
                    Runnable inner = task;
                    task = () -> inner.run();
                }
                executor.execute(task);
            }
        }

        class CallsSuper extends Base {
            @Override
            public void work() {
                super.work();
            }
        }

        class OtherInstance extends Base {
            public void call(OtherInstance other) {
                other.work(1, this, 2);
            }
        }

        @LeaderOnly
        class AnnotatedClassWithASetter {
            @Autowired
            void setExecutor(Executor executor) {}

            @Scheduled(cron = "@daily")
            public void work() {}
        }
    }

    static class Sync extends Base {}

    static class Factories {
        private final Executor executor = task -> {};

        @Bean
        Sync scheduled() {
            Sync sync = new Sync();
            executor.execute(sync::work);
            return sync;
        }

        @Bean
        Sync configured() {
            Sync sync = new Sync();
            sync.executor = executor;
            return sync;
        }

        @Bean
        Batch sized() {
            Batch batch = new Batch();
            batch.setSize(3);
            return batch;
        }

        @Bean
        Batch started() {
            Batch batch = new Batch();
            batch.setUpSchema();
            return batch;
        }
    }

    @LeaderOnly(returnIfSkipped = true)
    static class Batch {
        public void setSize(int size) {}

        public void setUpSchema() {}
    }

    @Test
    void beanMethod_mayCallOnlyTheSettersOfAnAnnotatedClass() {
        try (var context = new AnnotationConfigApplicationContext(Factories.class)) {
            Function<String, AnnotatedMethods> check = name -> AnnotatedMethods.of(
                    BeanClass.of(Batch.class, context.getBeanFactory().getMergedBeanDefinition(name)));

            assertThat(check.apply("sized").guarded()).isNotEmpty();
            assertThatThrownBy(() -> check.apply("started")).hasMessageContainingAll(".started()", "constructor");
        }
    }

    @Test
    void beanMethod_isRefused_onlyIfItSchedulesTheNewObject() {
        try (var context = new AnnotationConfigApplicationContext(Factories.class)) {
            Function<String, AnnotatedMethods> check = name -> AnnotatedMethods.of(
                    BeanClass.of(Sync.class, context.getBeanFactory().getMergedBeanDefinition(name)));

            assertThatThrownBy(() -> check.apply("scheduled"))
                    .hasMessageContainingAll(Factories.class.getName() + ".scheduled()", "inject Sync");
            assertThat(check.apply("configured").guarded()).isNotEmpty();
        }
    }

    static Stream<Class<?>> bypasses() {
        return Stream.of(Bypasses.class.getDeclaredClasses());
    }

    static Stream<Class<?>> healthy() {
        return Stream.of(Healthy.class.getDeclaredClasses());
    }

    @ParameterizedTest
    @MethodSource("bypasses")
    void bypass_isRefused_withItsCallerAndTheFix(Class<?> bean) {
        assertThatThrownBy(() -> AnnotatedMethods.of(BeanClass.of(bean, null)))
                .hasMessageContainingAll(
                        bean.getName(), "'this'", "@Lazy @Autowired " + bean.getSimpleName() + " self;");
    }

    @ParameterizedTest
    @MethodSource("healthy")
    void healthyCode_isAccepted(Class<?> bean) {
        assertThat(AnnotatedMethods.of(BeanClass.of(bean, null)).guarded()).isNotEmpty();
    }
}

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
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aop.framework.AopContext;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.core.convert.converter.Converter;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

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

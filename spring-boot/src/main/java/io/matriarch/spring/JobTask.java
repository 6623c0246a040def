package io.matriarch.spring;

import io.matriarch.candidate.Schedule;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/** A job's schedule in the form of a Spring task, from which the actuator reads the last and the next execution. No timer runs it. */
final class JobTask {
    private static final ThreadLocal<@Nullable Runnable> RUN = new ThreadLocal<>();

    private final JobSchedule attributes;
    private final Schedule schedule;
    private final Optional<Duration> timeLimit;
    private final ScheduledTask scheduled;

    JobTask(Method method, JobSchedule attributes) {
        this.attributes = attributes;
        this.schedule = attributes.parse();
        this.timeLimit = attributes.parseTimeLimit();
        // Only a registrar can create a ScheduledTask. Without a scheduler, it starts nothing.
        ScheduledTaskRegistrar registrar = new ScheduledTaskRegistrar();
        Runnable target = new CurrentRun(method);
        this.scheduled = Objects.requireNonNull(
                attributes.cron().isEmpty()
                        ? registrar.scheduleFixedRateTask(new FixedRateTask(target, attributes.period(), Duration.ZERO))
                        : registrar.scheduleCronTask(new CronTask(target, attributes.cron())));
        new DirectFieldAccessor(scheduled).setPropertyValue("future", new NextRun(schedule));
    }

    JobSchedule attributes() {
        return attributes;
    }

    Schedule schedule() {
        return schedule;
    }

    Optional<Duration> timeLimit() {
        return timeLimit;
    }

    ScheduledTask scheduled() {
        return scheduled;
    }

    /** Runs the code through Spring's task, which records its time and outcome. */
    void track(Runnable run) {
        RUN.set(run);
        try {
            scheduled.getTask().getRunnable().run();
        } finally {
            RUN.remove();
        }
    }

    private record CurrentRun(Method method) implements Runnable {
        @Override
        public void run() {
            Runnable run = RUN.get();
            if (run == null) {
                throw new IllegalStateException(
                        "Cannot run the task " + this + " directly: only its job starts a @ScheduledOnce method");
            }
            run.run();
        }

        @Override
        public String toString() {
            return method.getDeclaringClass().getName() + "." + method.getName();
        }
    }

    private static final class NextRun extends CompletableFuture<Object> implements ScheduledFuture<Object> {
        private final Schedule schedule;

        NextRun(Schedule schedule) {
            this.schedule = schedule;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            Instant now = Instant.now();
            return unit.convert(Duration.between(now, schedule.next(now)));
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }

        @Override
        public boolean cancel(boolean mayInterruptIfRunning) {
            return false;
        }
    }
}

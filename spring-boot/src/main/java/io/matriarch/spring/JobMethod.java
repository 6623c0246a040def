package io.matriarch.spring;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Schedule;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ReflectionUtils;

/** A {@link ScheduledOnce} method of a bean, with its resolved attributes and its run statistics. */
final class JobMethod {
    private final Object bean;
    private final Method method;
    private final String name;
    private final Schedule schedule;
    private final ScheduledOnce annotation;
    private final Runs succeeded = new Runs(new LongAdder(), new LongAdder());
    private final Runs failed = new Runs(new LongAdder(), new LongAdder());

    /** The number and total duration of runs on this instance. */
    record Runs(LongAdder count, LongAdder totalNanos) {}

    private JobMethod(Object bean, Method method, String name, Schedule schedule, ScheduledOnce annotation) {
        this.bean = bean;
        this.method = method;
        this.name = name;
        this.schedule = schedule;
        this.annotation = annotation;
    }

    /**
     * Returns the job, or empty if it is disabled.
     *
     * @param bean the bean or its proxy, so that advice such as {@code @Transactional} applies
     * @throws IllegalArgumentException if an attribute is invalid
     * @throws IllegalStateException if the proxy does not expose the method
     */
    static Optional<JobMethod> of(Object bean, Method method, ScheduledOnce annotation, UnaryOperator<String> resolve) {
        String name = ZnodePaths.checkName(resolve.apply(annotation.name()));
        String cron = resolve.apply(annotation.cron());
        String every = resolve.apply(annotation.every());
        if (cron.isEmpty() == every.isEmpty()) {
            throw new IllegalArgumentException("set exactly one of 'cron' and 'every'");
        }
        if (cron.equals(Scheduled.CRON_DISABLED)) {
            return Optional.empty();
        }
        Schedule schedule = cron.isEmpty()
                ? Schedule.every(DurationStyle.detectAndParse(every))
                : CronSchedule.parse(cron, zone(resolve.apply(annotation.zone())));
        Method invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
        ReflectionUtils.makeAccessible(invocable);
        return Optional.of(new JobMethod(bean, invocable, name, schedule, annotation));
    }

    private static ZoneId zone(String id) {
        try {
            return id.isEmpty() ? ZoneId.systemDefault() : ZoneId.of(id);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("invalid zone '" + id + "': expected an ID such as Europe/Berlin", e);
        }
    }

    String name() {
        return name;
    }

    Schedule schedule() {
        return schedule;
    }

    ScheduledOnce annotation() {
        return annotation;
    }

    Runs succeeded() {
        return succeeded;
    }

    Runs failed() {
        return failed;
    }

    /** A run that outlasts its leadership counts as failed even if it returns, because it may have been cut short. */
    void invoke(Instant due, Leadership leadership) throws Exception {
        long startNanos = System.nanoTime();
        Runs outcome = failed;
        try {
            method.invoke(bean, method.getParameterCount() == 0 ? new Object[0] : new Object[] {due});
            outcome = leadership.isCurrent() ? succeeded : failed;
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowException(e.getTargetException());
        } finally {
            outcome.totalNanos().add(System.nanoTime() - startNanos);
            outcome.count().increment();
        }
    }

    @Override
    public String toString() {
        return AnnotatedMethods.describe(method);
    }
}

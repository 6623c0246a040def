package io.matriarch.spring;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.ScheduledJob;
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.support.DefaultScheduledTaskObservationConvention;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.scheduling.support.ScheduledTaskObservationDocumentation;
import org.springframework.util.ReflectionUtils;

/** A {@link ScheduledOnce} method of a bean, with its run statistics. A refresh of the bean can change its schedule. */
final class JobMethod {
    private final ConfigurableListableBeanFactory beans;
    private final String beanName;
    private final Method method;
    private final String name;
    private final ScheduledOnce annotation;
    private final Runs succeeded = new Runs(new LongAdder(), new LongAdder());
    private final Runs failed = new Runs(new LongAdder(), new LongAdder());
    private volatile Supplier<Object> bean;
    private volatile Runnable subscriber = () -> {};

    /** Null while the job is disabled. */
    private volatile @Nullable JobTask task;

    private volatile @Nullable Call currentRun;

    /** The job with the current schedule, and the counts of those before it. Guarded by {@link #countLock}. */
    private @Nullable ScheduledJob counted;

    private long earlierDroppedTimes;
    private long earlierAbandonedRuns;
    private final Object countLock = new Object();

    /** The number and total duration of runs on this instance. */
    record Runs(LongAdder count, LongAdder totalNanos) {}

    JobMethod(
            ConfigurableListableBeanFactory beans,
            String beanName,
            Method method,
            String name,
            ScheduledOnce annotation) {
        this.beans = beans;
        this.beanName = beanName;
        this.method = method;
        this.name = name;
        this.annotation = annotation;
        // A scoped proxy creates the bean again after a refresh, and keeps a refresh from destroying it during a run.
        String exposed =
                ScopedProxyUtils.isScopedTarget(beanName) ? ScopedProxyUtils.getOriginalBeanName(beanName) : beanName;
        this.bean = () -> beans.getBean(exposed);
    }

    boolean isDeclaredBy(String otherBean, Method otherMethod) {
        return beanName.equals(otherBean) && method.equals(otherMethod);
    }

    /** Calls this bean or proxy, instead of looking up the bean for each run. */
    void bindTo(Object singleton) {
        bean = () -> singleton;
    }

    void reschedule(JobSchedule schedule) {
        if (task().filter(old -> old.attributes().equals(schedule)).isEmpty()) {
            task = new JobTask(method, schedule);
            subscriber.run();
        }
    }

    void disable() {
        task = null;
        subscriber.run();
    }

    void onChange(Runnable action) {
        subscriber = action;
    }

    String name() {
        return name;
    }

    Optional<JobTask> task() {
        return Optional.ofNullable(task);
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

    void countFor(ScheduledJob job) {
        synchronized (countLock) {
            earlierDroppedTimes = droppedTimes();
            earlierAbandonedRuns = abandonedRuns();
            counted = job;
        }
    }

    long droppedTimes() {
        synchronized (countLock) {
            return earlierDroppedTimes + (counted == null ? 0 : counted.droppedTimes());
        }
    }

    /** The runs of other instances that this one has found abandoned. An instance that dies cannot count its own. */
    long abandonedRuns() {
        synchronized (countLock) {
            return earlierAbandonedRuns + (counted == null ? 0 : counted.abandonedRuns());
        }
    }

    /** Whether a run has called {@code System.exit}, and so never returns. */
    boolean isExiting() {
        Call run = currentRun;
        return run != null && run.isExiting();
    }

    /** Runs directly before the method, each time that advice proceeds, on any thread. */
    @Nullable
    Object recheck(MethodInvocation invocation) throws Throwable {
        Call run = currentRun;
        if (run != null) {
            run.requireLease(method);
        }
        return invocation.proceed();
    }

    /** A run that outlasts its leadership counts as failed even if it returns, because it may have been cut short. */
    void invoke(JobTask started, Instant due, Leadership leadership) throws Exception {
        synchronized (this) { // after a change of the schedule, a run under the old one may not have returned
            long startNanos = System.nanoTime();
            Runs outcome = failed;
            Call call = Call.begin(leadership);
            currentRun = call;
            try {
                started.track(() -> observe(call, due));
                outcome = leadership.isCurrent() ? succeeded : failed;
            } catch (UndeclaredThrowableException e) {
                ReflectionUtils.rethrowException(e.getUndeclaredThrowable());
            } finally {
                currentRun = null;
                call.end();
                outcome.totalNanos().add(System.nanoTime() - startNanos);
                outcome.count().increment();
            }
        }
    }

    /** Calls the method within the observation that a {@code @Scheduled} method has. */
    private void observe(Call call, Instant due) {
        Object target = bean.get();
        Method invocable = AopUtils.selectInvocableMethod(method, target.getClass());
        ReflectionUtils.makeAccessible(invocable);
        Object[] arguments = method.getParameterCount() == 0 ? new Object[0] : new Object[] {due};
        ScheduledTaskObservationContext context = new ScheduledTaskObservationContext(target, method);
        ObservationRegistry registry =
                beans.getBeanProvider(ObservationRegistry.class).getIfUnique(() -> ObservationRegistry.NOOP);
        ScheduledTaskObservationDocumentation.TASKS_SCHEDULED_EXECUTION
                .observation(null, new DefaultScheduledTaskObservationConvention(), () -> context, registry)
                .observe(() -> {
                    call.requireLease(method);
                    ReflectionUtils.invokeMethod(invocable, target, arguments);
                    context.setComplete(!call.hasLostLease());
                });
    }

    @Override
    public String toString() {
        return AnnotatedMethods.describe(method);
    }
}

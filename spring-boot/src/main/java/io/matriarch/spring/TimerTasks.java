package io.matriarch.spring;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.TriggerTask;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/** Finds Spring's task for a {@code @Scheduled} method. Spring has no getters for a task's bean and cancellation, so this reads fields. */
final class TimerTasks {
    private TimerTasks() {}

    /** Returns the code that the method's timer runs. Empty if the task was canceled or its bean was destroyed. */
    static Optional<Runnable> find(ListableBeanFactory beans, Object bean, Method method) {
        return beans.getBeansOfType(ScheduledTaskHolder.class, false, false).values().stream()
                .flatMap(holder -> holder.getScheduledTasks().stream())
                .filter(task -> !(task.getTask() instanceof TriggerTask) && !isCanceled(task))
                .map(task -> task.getTask().getRunnable())
                .filter(runnable -> calls(runnable, bean, method))
                .findFirst();
    }

    private static boolean isCanceled(ScheduledTask task) {
        return field(task, "future") instanceof Future<?> future && future.isCancelled();
    }

    @SuppressWarnings("ReferenceEquality") // two beans may be equal
    private static boolean calls(@Nullable Object runnable, Object bean, Method method) {
        if (runnable instanceof ScheduledMethodRunnable call) {
            return call.getMethod().getName().equals(method.getName()) && targetOf(call.getTarget()) == targetOf(bean);
        }
        return runnable != null && calls(field(runnable, "runnable"), bean, method);
    }

    private static Object targetOf(Object bean) {
        Object target = AopProxyUtils.getSingletonTarget(bean);
        return target == null ? bean : targetOf(target);
    }

    private static @Nullable Object field(Object owner, String name) {
        DirectFieldAccessor fields = new DirectFieldAccessor(owner);
        return fields.isReadableProperty(name) ? fields.getPropertyValue(name) : null;
    }
}

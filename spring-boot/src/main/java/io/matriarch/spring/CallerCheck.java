package io.matriarch.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

/**
 * Fails the startup unless the caller of each {@link LeaderOnly} method is known, or the method declares what a follower does with a call.
 * It runs after {@link ListenerContainers}, because only a container shows that a plain method behind an adapter is a listener.
 */
final class CallerCheck implements SmartLifecycle {
    private final ConfigurableListableBeanFactory beans;
    private final LeaderOnlyPostProcessor methods;
    private final boolean isUnguarded;
    private volatile boolean isRunning;

    CallerCheck(ConfigurableListableBeanFactory beans, LeaderOnlyPostProcessor methods, boolean isUnguarded) {
        this.beans = beans;
        this.methods = methods;
        this.isUnguarded = isUnguarded;
    }

    @Override
    public int getPhase() {
        return Integer.MIN_VALUE + 1;
    }

    @Override
    public void start() {
        isRunning = true;
        if (isUnguarded) {
            return; // no call is skipped, and a test may leave scheduling off
        }
        Set<Method> listeners = new HashSet<>();
        Map<String, Class<?>> others = new HashMap<>();
        for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
            Object bean = beans.containsSingleton(name) ? beans.getSingleton(name) : null;
            if (bean != null) {
                EntryAdvisor.guardsOf(bean).values().stream()
                        .filter(methods.containers()::manages)
                        .forEach(guarded -> listeners.add(guarded.method()));
            } else { // a lazy or scoped bean
                Class<?> type = beans.getType(name, false);
                if (type != null && !Modifier.isAbstract(type.getModifiers())) {
                    others.put(name, type);
                }
            }
        }
        methods.methodsByClass(others).forEach((bean, annotated) -> check(bean.type(), annotated.guarded(), listeners));
    }

    private void check(Class<?> type, Map<Method, LeaderOnly> guarded, Set<Method> listeners) {
        guarded.forEach((method, annotation) -> {
            String problem = listeners.contains(method)
                    ? AnnotatedMethods.listenerProblem(type, method)
                    : problem(type, method, annotation);
            if (problem != null) {
                throw AnnotatedMethods.invalid(LeaderOnly.class, method, problem, null);
            }
        });
    }

    private @Nullable String problem(Class<?> type, Method method, LeaderOnly annotation) {
        Triggers triggers = new Triggers(type, method);
        if ((triggers.isScheduled() || SchedulingConfigurer.class.isAssignableFrom(type))
                && !TimerPostProcessor.isSchedulingEnabled(beans)) {
            return "scheduling is not enabled, so this instance could lead and never run the method."
                    + " Add @EnableScheduling to the application class.";
        }
        if (triggers.isCalledBySpring()
                || !Dispatcher.declaredBy(type, method).isEmpty()
                || method.getReturnType() != void.class
                || annotation.throwIfSkipped()
                || annotation.returnIfSkipped()) {
            return null;
        }
        String start =
                annotation.value().isEmpty() ? "@LeaderOnly(" : "@LeaderOnly(value = \"" + annotation.value() + "\", ";
        return "its caller cannot see that a follower has skipped it, and a listener would acknowledge a message that nobody"
                + " has handled. Annotate the method with " + start
                + "throwIfSkipped = true) to make the call fail, or with "
                + start
                + "returnIfSkipped = true) if the work may be dropped. If the caller is a listener, a handler or a"
                + " timer, move @LeaderOnly to the caller instead."
                + (AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class)
                        ? ""
                        : " If it is a helper that only its own class calls, make it private.");
    }

    @Override
    public void stop() {
        isRunning = false;
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }
}

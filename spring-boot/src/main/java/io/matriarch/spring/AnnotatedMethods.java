package io.matriarch.spring;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.Aware;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationListener;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The {@link LeaderOnly} and {@link ScheduledOnce} methods of a class. Rejects every method for which the annotation would not work.
 *
 * @param guarded the methods that run only on a leader
 * @param jobs the methods that run once for each scheduled time
 */
record AnnotatedMethods(Map<Method, LeaderOnly> guarded, Map<Method, ScheduledOnce> jobs) {
    private static final AnnotatedMethods NONE = new AnnotatedMethods(Map.of(), Map.of());

    private static final String ASYNC = "org.springframework.scheduling.annotation.Async";
    private static final String BEAN = "org.springframework.context.annotation.Bean";
    private static final String SCHEDULED = "org.springframework.scheduling.annotation.Scheduled";
    private static final String EVENT_LISTENER = "org.springframework.context.event.EventListener";

    /** Spring calls these methods on the bean itself, not on its proxy. */
    private static final List<String> CALLBACKS =
            List.of("jakarta.annotation.PostConstruct", "jakarta.annotation.PreDestroy");

    /** Spring calls these setters on the bean itself too. */
    private static final List<String> INJECTIONS = List.of(
            "org.springframework.beans.factory.annotation.Autowired",
            "org.springframework.beans.factory.annotation.Value",
            "jakarta.annotation.Resource",
            "jakarta.inject.Inject");

    /** @throws IllegalStateException with the method, the problem and the fix */
    static AnnotatedMethods of(BeanClass bean) {
        Class<?> type = bean.type();
        if (!AnnotationUtils.isCandidateClass(type, LeaderOnly.class)) {
            return NONE;
        }
        LeaderOnly onClass = AnnotatedElementUtils.findMergedAnnotation(type, LeaderOnly.class);
        if (onClass != null && Lifecycle.class.isAssignableFrom(type)) {
            throw new IllegalStateException("Invalid @LeaderOnly class " + type.getName()
                    + ": Spring starts and stops a Lifecycle bean regardless of leadership. Remove @LeaderOnly, and start and"
                    + " stop the work in listeners for CandidacyEvent.Leading and CandidacyEvent.SteppedDown.");
        }
        Map<Method, LeaderOnly> guarded = new LinkedHashMap<>();
        Map<Method, ScheduledOnce> jobs = new LinkedHashMap<>();
        for (Method method : methodsOf(type)) {
            LeaderOnly leaderOnly = AnnotatedElementUtils.findMergedAnnotation(method, LeaderOnly.class);
            if (leaderOnly == null && onClass != null && isCoveredByClass(bean, method)) {
                leaderOnly = onClass;
            }
            ScheduledOnce job = AnnotatedElementUtils.findMergedAnnotation(method, ScheduledOnce.class);
            if (job != null) {
                reject(ScheduledOnce.class, method, jobProblem(type, method, leaderOnly != null));
                jobs.put(method, job);
            } else if (leaderOnly != null) {
                reject(LeaderOnly.class, method, guardProblem(type, method));
                reject(LeaderOnly.class, method, declarationProblem(type, method, leaderOnly));
                guarded.put(method, leaderOnly);
            }
        }
        if (!guarded.isEmpty() || onClass != null) {
            new SelfInvocations(bean, guarded)
                    .reject(
                            List.of(methodsOf(type)),
                            one -> isCalledBySpring(type, one) || isInitOrDestroyMethod(bean, one));
        }
        return guarded.isEmpty() && jobs.isEmpty() ? NONE : new AnnotatedMethods(guarded, jobs);
    }

    /** Whether the annotation is on a timer or a listener, or on its class. */
    static boolean isAnnotated(Class<?> type, Method method) {
        return AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class)
                || AnnotatedElementUtils.hasAnnotation(type, LeaderOnly.class);
    }

    static boolean isAsync(Class<?> type, Method method) {
        return has(method, ASYNC)
                || MergedAnnotations.from(type, SearchStrategy.TYPE_HIERARCHY).isPresent(ASYNC);
    }

    private static boolean isCalledBySpring(Class<?> type, Method method) {
        return Stream.of(SCHEDULED, EVENT_LISTENER, BEAN, ScheduledOnce.class.getName())
                        .anyMatch(annotation -> has(method, annotation))
                || isCallback(type, method)
                || isInjection(type, method)
                || !Dispatcher.declaredBy(type, method).isEmpty();
    }

    private static Method[] methodsOf(Class<?> type) {
        try {
            return ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS);
        } catch (IllegalStateException e) {
            // A library's bean whose signatures name a missing optional dependency. Spring cannot introspect it either.
            return new Method[0];
        }
    }

    boolean isEmpty() {
        return guarded.isEmpty() && jobs.isEmpty();
    }

    /** Describes one of the methods, for error messages. */
    String first() {
        return guarded.isEmpty()
                ? "@ScheduledOnce method " + describe(jobs.keySet().iterator().next())
                : "@LeaderOnly method " + describe(guarded.keySet().iterator().next());
    }

    static String describe(Method method) {
        return method.getDeclaringClass().getName() + "." + method.getName() + "()";
    }

    static IllegalStateException invalid(
            Class<? extends Annotation> annotation,
            Method method,
            @Nullable String problem,
            @Nullable Throwable cause) {
        return new IllegalStateException(
                "Invalid @" + annotation.getSimpleName() + " method " + describe(method) + ": " + problem, cause);
    }

    private static void reject(Class<? extends Annotation> annotation, Method method, @Nullable String problem) {
        if (problem != null) {
            throw invalid(annotation, method, problem, null);
        }
    }

    private static boolean isCoveredByClass(BeanClass bean, Method method) {
        Class<?> type = bean.type();
        if (has(method, SCHEDULED) || has(method, EVENT_LISTENER) || has(method, ScheduledOnce.class.getName())) {
            return true;
        }
        int modifiers = method.getModifiers();
        return !Modifier.isPrivate(modifiers)
                && !Modifier.isStatic(modifiers)
                && !ReflectionUtils.isObjectMethod(method)
                && !isCallback(type, method)
                && !isInitOrDestroyMethod(bean, method)
                && !isInjection(type, method)
                && !isSpringMetadata(type, method);
    }

    /** Spring calls these methods to find out in which order and for which events to call a bean. */
    private static boolean isSpringMetadata(Class<?> type, Method method) {
        return method.getReturnType() != void.class
                && Stream.of(
                                Ordered.class,
                                ApplicationListener.class,
                                SmartApplicationListener.class,
                                GenericApplicationListener.class)
                        .anyMatch(contract -> Triggers.overrides(type, method, contract));
    }

    private static @Nullable String guardProblem(Class<?> type, Method method) {
        if (has(method, BEAN)) {
            return "the annotation does not apply to the bean that a @Bean method returns. Move it to the bean's own method,"
                    + " such as run(). For that, write the bean as a class instead of a lambda.";
        }
        int unsupported = method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC);
        if (unsupported != 0) {
            return "a proxy cannot intercept a " + Modifier.toString(unsupported) + " method. Remove the modifier.";
        }
        if (!Modifier.isPublic(method.getModifiers())
                && !Modifier.isProtected(method.getModifiers())
                && !method.getDeclaringClass().getPackageName().equals(type.getPackageName())) {
            return "a proxy of " + type.getName() + " cannot intercept a package-private method of another package."
                    + " Make the method public or protected.";
        }
        if (method.getReturnType() != void.class && method.getReturnType() != Optional.class) {
            return "it returns " + method.getReturnType().getName() + ", and a skipped call has no result."
                    + " Return void or Optional.";
        }
        if (isCallback(type, method)) {
            return "Spring calls lifecycle callbacks on every instance, and never while it leads."
                    + " Use an @EventListener for CandidacyEvent.Leading or CandidacyEvent.SteppedDown.";
        }
        return null;
    }

    private static @Nullable String declarationProblem(Class<?> type, Method method, LeaderOnly annotation) {
        if (annotation.throwIfSkipped() && annotation.returnIfSkipped()) {
            return "throwIfSkipped and returnIfSkipped are both set. Remove one.";
        }
        Set<Dispatcher> dispatchers = Dispatcher.declaredBy(type, method);
        if (dispatchers.containsAll(Set.of(Dispatcher.KAFKA, Dispatcher.RABBIT))) {
            return "Kafka and RabbitMQ need different exceptions to take a message back. Write one method for each.";
        }
        if (!dispatchers.isEmpty() && annotation.returnIfSkipped() && has(method, LeaderOnly.class.getName())) {
            return "a listener or handler that returns reports success, so it is never skipped. Remove returnIfSkipped."
                    + " For other callers, move the work to a method of another bean.";
        }
        return dispatchers.stream().anyMatch(Dispatcher::acknowledges) ? listenerProblem(type, method) : null;
    }

    /** Checks a method that consumes messages. */
    static @Nullable String listenerProblem(Class<?> type, Method method) {
        return isAsync(type, method)
                ? "with @Async, a message is acknowledged before it is handled, and is lost when the leadership ends."
                        + " Remove @Async from the method and its class. For more threads, set the listener's concurrency."
                : null;
    }

    private static @Nullable String jobProblem(Class<?> type, Method method, boolean isGuarded) {
        if (isGuarded) {
            return "a job has its own election, and @LeaderOnly would skip its runs. Remove @LeaderOnly.";
        }
        if (has(method, SCHEDULED)) {
            return "@Scheduled would also run it on every instance. Move the schedule to @ScheduledOnce.";
        }
        if (isAsync(type, method)) {
            return "with @Async the work would outlive its run. Remove @Async: each run has its own thread.";
        }
        if (method.getReturnType() != void.class) {
            return "it returns " + method.getReturnType().getName() + ". Return void after the work is done.";
        }
        List<Class<?>> parameters = List.of(method.getParameterTypes());
        if (!parameters.isEmpty() && !parameters.equals(List.of(Instant.class))) {
            return "it has the parameters " + parameters + ". Declare no parameter, or one Instant.";
        }
        if (Modifier.isFinal(method.getModifiers()) && !Modifier.isFinal(type.getModifiers())) {
            return "a proxy cannot forward a final method to the bean. Remove the modifier.";
        }
        return null;
    }

    private static boolean isCallback(Class<?> type, Method method) {
        return CALLBACKS.stream().anyMatch(annotation -> has(method, annotation))
                || (method.getParameterCount() == 0 && method.getName().equals("afterPropertiesSet"))
                || Stream.of(DisposableBean.class, Lifecycle.class, SmartLifecycle.class)
                        .anyMatch(contract -> Triggers.overrides(type, method, contract));
    }

    /** Unlike other callbacks, these may have their own annotation, because applications also call them. */
    private static boolean isInitOrDestroyMethod(BeanClass bean, Method method) {
        return method.getParameterCount() == 0
                && (bean.callbacks().contains(method.getName())
                        || Triggers.overrides(bean.type(), method, AutoCloseable.class));
    }

    private static boolean isInjection(Class<?> type, Method method) {
        return INJECTIONS.stream().anyMatch(annotation -> has(method, annotation))
                || ClassUtils.getAllInterfacesForClassAsSet(type).stream()
                        .filter(contract -> Aware.class.isAssignableFrom(contract)
                                && contract.getName().startsWith("org.springframework."))
                        .anyMatch(contract -> Triggers.overrides(type, method, contract));
    }

    /** Finds repeated annotations and meta-annotations too. */
    private static boolean has(Method method, String annotation) {
        return MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).isPresent(annotation);
    }
}

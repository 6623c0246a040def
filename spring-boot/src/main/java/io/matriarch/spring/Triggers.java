package io.matriarch.spring;

import io.matriarch.candidate.CandidacyEvent;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.ExitCodeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.context.event.ContextStoppedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ClassUtils;

/** The occasions on which Spring calls a {@link LeaderOnly} method. On some of them no instance leads, so a plain guard would lose work. */
final class Triggers {
    /** Only a former leader receives these events. */
    private static final List<Class<?>> AFTER_LEADERSHIP =
            List.of(CandidacyEvent.SteppedDown.class, OverrunEvent.class);

    /** An instance receives these events only before it leads or after it has left the election. */
    private static final List<Class<?>> WITHOUT_LEADERSHIP = List.of(
            CandidacyEvent.Entered.class,
            CandidacyEvent.Waiting.class,
            CandidacyEvent.SessionLost.class,
            CandidacyEvent.Closed.class,
            ContextStoppedEvent.class,
            ContextClosedEvent.class,
            ApplicationFailedEvent.class,
            ExitCodeEvent.class);

    private static final List<Class<?>> AT_STARTUP = List.of(
            ContextRefreshedEvent.class,
            ContextStartedEvent.class,
            ApplicationStartedEvent.class,
            ApplicationReadyEvent.class);

    private final Class<?> type;
    private final Method method;
    private final boolean isAnnotatedByClass;

    /** The event types that the method listens to; empty unless it is a listener. */
    private final List<Class<?>> events;

    private final boolean isStartupCallback;

    Triggers(Class<?> type, Method method) {
        this.type = type;
        this.method = method;
        this.isAnnotatedByClass = !AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class);
        this.events = declaredEvents(type, method);
        this.isStartupCallback = overrides(type, method, CommandLineRunner.class)
                || overrides(type, method, ApplicationRunner.class)
                || overrides(type, method, SmartInitializingSingleton.class);
    }

    /** Whether {@code method} is the implementation in {@code type} of a method of the interface {@code contract}. */
    static boolean overrides(Class<?> type, Method method, Class<?> contract) {
        return contract.isAssignableFrom(type)
                && ClassUtils.hasMethod(contract, method.getName(), method.getParameterTypes());
    }

    private static List<Class<?>> declaredEvents(Class<?> type, Method method) {
        EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
        if (listener != null && listener.classes().length > 0) {
            return List.of(listener.classes());
        }
        if (listener == null ? !implementsListener(type, method) : method.getParameterCount() != 1) {
            return List.of();
        }
        ResolvableType event = ResolvableType.forMethodParameter(method, 0, type);
        ResolvableType wrapper = event.as(PayloadApplicationEvent.class);
        return List.of((wrapper.resolve() == null ? event : wrapper.getGeneric()).toClass());
    }

    private static boolean isAny(List<Class<?>> kinds, Class<?> event) {
        return kinds.stream().anyMatch(kind -> kind.isAssignableFrom(event));
    }

    static @Nullable Object payloadOf(@Nullable Object event) {
        return event instanceof PayloadApplicationEvent<?> wrapper ? wrapper.getPayload() : event;
    }

    /**
     * Whether the event must arrive although this instance does not lead. An annotation on the method itself asks for the leader
     * explicitly, so it lets fewer events through.
     */
    boolean isExempt(Class<?> event) {
        return isAny(AFTER_LEADERSHIP, event) || (isAnnotatedByClass && isAny(WITHOUT_LEADERSHIP, event));
    }

    /**
     * Returns a key for the step of the startup that a call may belong to, or null for an ordinary call. Only the first call with each
     * key is a startup call.
     *
     * @param beans the application's bean factory, to ignore the events of child contexts
     */
    @Nullable
    Object startupStep(@Nullable Object event, Object beans) {
        if (isStartupCallback) {
            return method;
        }
        if (event == LivenessState.CORRECT || event == ReadinessState.ACCEPTING_TRAFFIC) {
            return event;
        }
        if (event == null || !isStartupEvent(event.getClass())) {
            return null;
        }
        boolean isOfChild = event instanceof ApplicationContextEvent of
                && !beans.equals(of.getApplicationContext().getAutowireCapableBeanFactory());
        return isOfChild ? null : event.getClass();
    }

    /** The package of {@code WebServerInitializedEvent} differs between Spring Boot 3 and 4. */
    private static boolean isStartupEvent(Class<?> event) {
        return isAny(AT_STARTUP, event) || event.getName().endsWith("WebServerInitializedEvent");
    }

    /** Returns the method's {@code @Scheduled} annotation, unless it has only cron expressions, which bind a call to its time. */
    Optional<Scheduled> timer() {
        return AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class).stream()
                .filter(scheduled -> scheduled.cron().isEmpty())
                .findFirst();
    }

    /** Whether the method is a timer, an event listener or a runner. */
    boolean isCalledBySpring() {
        return isScheduled() || !events.isEmpty() || isStartupCallback;
    }

    /** Whether the method is that of {@link ApplicationListener}, which Spring calls without an adapter. */
    boolean implementsListener() {
        return implementsListener(type, method);
    }

    private static boolean implementsListener(Class<?> type, Method method) {
        return ApplicationListener.class.isAssignableFrom(type)
                && method.getName().equals("onApplicationEvent")
                && method.getParameterCount() == 1;
    }

    boolean isScheduled() {
        return !AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class)
                .isEmpty();
    }

    /** Describes each occasion on which the annotation cannot have the intended effect, with the fix. */
    List<String> warnings(String electionName) {
        List<String> warnings = new ArrayList<>();
        for (Class<?> event : events) {
            if (!isExempt(event) && isAny(WITHOUT_LEADERSHIP, event)) {
                warnings.add("never runs for " + event.getSimpleName()
                        + ", because no instance leads when it receives that event. Remove @LeaderOnly."
                        + " Stop the leader's work in a listener for CandidacyEvent.SteppedDown.");
            } else if (event == CandidacyEvent.Leading.class && !electionName.equals(Elections.DEFAULT)) {
                warnings.add("listens to the application's election, but runs only if this instance also leads '"
                        + electionName + "'. Named elections publish no events. Remove the name.");
            }
        }
        return warnings;
    }
}

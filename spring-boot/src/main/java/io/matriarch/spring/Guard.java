package io.matriarch.spring;

import java.util.EventObject;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.function.SingletonSupplier;

/** Connects the {@link GuardedMethod}s of an application to its elections and its scheduler, which are created after the first beans. */
final class Guard {
    private final ConfigurableListableBeanFactory beans;
    private final Supplier<Elections> elections;
    private final Supplier<RunningCalls> running;
    private final ListenerContainers containers = new ListenerContainers(this);
    private final Thread startupThread = Thread.currentThread();
    private final Map<String, StartupCalls> startupCalls = new ConcurrentHashMap<>();
    private volatile @Nullable ScheduledTaskRegistrar scheduling;
    private volatile boolean isClosed;

    Guard(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        this.elections = SingletonSupplier.of(() -> beans.getBean(Elections.class));
        this.running = SingletonSupplier.of(() -> beans.getBean(RunningCalls.class));
    }

    ListableBeanFactory beans() {
        return beans;
    }

    ListenerContainers containers() {
        return containers;
    }

    Optional<Election> election(String name) {
        return elections.get().find(name);
    }

    /** Runs the body if this instance leads the election; otherwise returns {@link Election.Skipped#CALL}. */
    @Nullable
    Object invoke(String electionName, Election.Work work, Election.Body body) throws Throwable {
        Optional<Election> election = election(electionName);
        return election.isPresent() ? election.get().invoke(work, body) : Election.Skipped.CALL;
    }

    boolean admitsCalls(String electionName) {
        return election(electionName).filter(Election::admitsCalls).isPresent();
    }

    StartupCalls startupCalls(String electionName) {
        return startupCalls.computeIfAbsent(electionName, name -> new StartupCalls(name, this));
    }

    Future<?> poll(Runnable check) {
        return running.get().poll(check);
    }

    void useSchedulerOf(ScheduledTaskRegistrar registrar) {
        scheduling = registrar;
    }

    /** Returns the scheduler of {@code @Scheduled} methods, or null if scheduling is not enabled or has not started. */
    @Nullable
    TaskScheduler scheduler() {
        ScheduledTaskRegistrar registrar = scheduling;
        return registrar == null ? null : registrar.getScheduler();
    }

    String resolve(String text) {
        return Objects.requireNonNullElse(beans.resolveEmbeddedValue(text), "");
    }

    /** Explains a skipped call if the leader is unlikely to make the same call. */
    Optional<String> whyWorkIsLost(@Nullable Object[] arguments) {
        if (election(Elections.DEFAULT)
                .filter(Election::isPublishingSteppedDown)
                .isPresent()) {
            return Optional.of("from a listener for SteppedDown, where the leadership has always ended."
                    + " Remove @LeaderOnly from the method that stops the work.");
        }
        // A listener for all events is called during startup too.
        boolean isEvent = arguments.length == 1 && arguments[0] instanceof EventObject;
        if (!isEvent && Thread.currentThread().equals(startupThread) && isInside(SpringApplication.class)) {
            return Optional.of("during startup, before this instance can lead. The call is not repeated."
                    + " Make it from a runner that is annotated with @LeaderOnly.");
        }
        Call outer = Call.current();
        if (outer != null) {
            return outer.hasLostLease()
                    ? Optional.empty()
                    : Optional.of("from a job or a method with another election, whose leader can be another instance."
                            + " Remove @LeaderOnly from the called method.");
        }
        return isEvent
                ? Optional.empty()
                : Dispatcher.current()
                        .map(dispatcher -> "while handling a request or message, which counts as handled."
                                + " Annotate the handler or listener with @LeaderOnly.");
    }

    /** Whether a method of that class is on the current thread's stack. */
    private static boolean isInside(Class<?> caller) {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(caller.getName())));
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Drops the calls that still wait for a leadership. */
    void close() {
        isClosed = true;
        startupCalls.values().forEach(StartupCalls::close);
    }
}

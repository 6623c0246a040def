package io.matriarch.spring;

import io.matriarch.candidate.ElectionSession;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.function.SingletonSupplier;

/** Connects the {@link GuardedMethod}s of an application to its elections and its scheduler, which are created after the first beans. */
final class Guard {
    private final ConfigurableListableBeanFactory beans;
    private final GuardedListenerFactory listeners;
    private final Supplier<Elections> elections;
    private final Supplier<RunningCalls> running;
    private final Supplier<Optional<TransactionFence>> fence;
    private final ListenerContainers containers = new ListenerContainers(this);
    private final Thread startupThread = Thread.currentThread();
    private final Map<String, StartupCalls> startupCalls = new ConcurrentHashMap<>();
    private volatile @Nullable ScheduledTaskRegistrar scheduling;
    private volatile boolean isClosed;

    Guard(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        this.listeners = beans.getBean(GuardedListenerFactory.BEAN, GuardedListenerFactory.class);
        this.elections = SingletonSupplier.of(() -> beans.getBean(Elections.class));
        this.running = SingletonSupplier.of(() -> beans.getBean(RunningCalls.class));
        // By name, because the class needs spring-tx.
        this.fence = SingletonSupplier.of(() -> beans.containsBean(TransactionFence.BEAN)
                ? Optional.of((TransactionFence) beans.getBean(TransactionFence.BEAN))
                : Optional.empty());
    }

    ListableBeanFactory beans() {
        return beans;
    }

    ListenerContainers containers() {
        return containers;
    }

    GuardedListenerFactory listeners() {
        return listeners;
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

    /** Explains a skipped direct call that would be skipped on every instance. Empty for any other call. */
    Optional<String> whyNoInstanceRuns() {
        if (election(Elections.DEFAULT)
                .filter(Election::isPublishingSteppedDown)
                .isPresent()) {
            return Optional.of("from a listener for SteppedDown, where the leadership has always ended."
                    + " Remove @LeaderOnly from the method that stops the work.");
        }
        if (Thread.currentThread().equals(startupThread) && !elections.get().hasEverJoined()) {
            return Optional.of("during startup, before this instance can lead. The call is not repeated."
                    + " Make it from a runner that is annotated with @LeaderOnly.");
        }
        return Optional.empty();
    }

    /** Fences the transactions that the caller of a guarded method has begun, if fencing is enabled. */
    void fenceTransactionsInProgress(Call call) {
        fence.get().ifPresent(enabled -> enabled.joinAll(call));
    }

    ElectionSession session() {
        return elections.get().session();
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

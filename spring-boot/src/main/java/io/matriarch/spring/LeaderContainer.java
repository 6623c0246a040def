package io.matriarch.spring;

import io.matriarch.candidate.Leadership;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/** Runs a listener container while its election admits calls. It has its own thread, because starting and stopping wait for the broker. */
final class LeaderContainer {
    private static final Log LOG = LogFactory.getLog(LeaderContainer.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    private final BrokerContainer container;
    private final Method method;
    private final Election election;
    private final BooleanSupplier isRegistered;

    /** Whether the next leadership starts the container. Without {@code autoStartup}, it does so only if the last one stopped it. */
    private boolean isWanted;

    private final boolean isAutoStartup;

    /** The leadership under which the container may run. Null once it has stopped. */
    private volatile @Nullable Leadership served;

    /** Null unless the container has a durable subscription. */
    private final @Nullable SubscriptionCheck subscription;

    LeaderContainer(
            BrokerContainer container,
            Method method,
            Election election,
            @Nullable SubscriptionCheck subscription,
            BooleanSupplier isRegistered) {
        this.subscription = subscription;
        this.container = container;
        this.method = method;
        this.election = election;
        this.isRegistered = isRegistered;
        this.isAutoStartup = container.lifecycle().isAutoStartup();
        this.isWanted = isAutoStartup;
    }

    /** As {@link SubscriptionCheck#atStartup}. */
    boolean checkSubscription() {
        return subscription == null || subscription.atStartup();
    }

    void takeOver(MethodInterceptor gate) {
        container.configure(gate, election.drainTimeout());
        if (!container.lifecycle().isRunning()) {
            container.stop(election.drainTimeout()); // the settings apply when it is initialized again
        }
        election.addContainer(this);
        Thread thread = new Thread(this::run, "matriarch-listener-" + method.getName());
        thread.setDaemon(!isAutoStartup); // a running container keeps the JVM alive, so one that waits to lead must too
        thread.start();
    }

    Dispatcher dispatcher() {
        return container.dispatcher();
    }

    boolean isStopped() {
        return served == null;
    }

    boolean mustStop() {
        return container.isConsuming() && !isServing();
    }

    private boolean isServing() {
        Leadership lease = served;
        return lease != null && lease.equals(election.admission(Election.Work.NEW));
    }

    private void run() {
        while (!election.isClosed() || !isStopped()) {
            try {
                reconcile();
                LockSupport.parkNanos(RunningCalls.POLL_INTERVAL.toNanos());
            } catch (RuntimeException e) {
                served = null;
                LOG.error(
                        "Cannot start or stop the listener container of " + AnnotatedMethods.describe(method)
                                + "; retrying",
                        e);
                Monitors.poll(election::isClosed, System.nanoTime() + RETRY_INTERVAL.toNanos());
            }
        }
    }

    /** Also stops a container that other code has started on a follower. */
    private void reconcile() {
        if (isServing()) {
            return;
        }
        boolean isRunning = container.lifecycle().isRunning();
        if (isRunning || !isStopped()) {
            isWanted = isRunning || isAutoStartup;
            container.stop(election.drainTimeout());
        }
        served = election.admission(Election.Work.NEW);
        if (!isStopped() && isRegistered.getAsBoolean()) {
            if (subscription != null) {
                subscription.beforeConsuming();
            }
            container.prepare();
            if (isWanted) {
                container.lifecycle().start();
            }
        }
    }
}

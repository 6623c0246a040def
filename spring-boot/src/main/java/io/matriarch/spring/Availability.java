package io.matriarch.spring;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;

/** Tracks whether the application is in one of the states of {@code matriarch.candidate.step-down-when}. */
final class Availability implements ApplicationListener<AvailabilityChangeEvent<?>>, Ordered {
    private static final Log LOG = LogFactory.getLog(Availability.class);

    /** The values of the property. */
    enum State {
        BROKEN,
        REFUSING_TRAFFIC,
        DATABASE_UNREACHABLE
    }

    private final ApplicationContext context;
    private final StarterProperties properties;
    private final List<Runnable> subscribers = new CopyOnWriteArrayList<>();
    private final Set<State> current = EnumSet.noneOf(State.class);

    /** Every application refuses traffic until it has started, and its startup may wait for leadership. */
    private boolean wasReady;

    private long changedNanos;

    Availability(ApplicationContext context, StarterProperties properties) {
        this.context = context;
        this.properties = properties;
    }

    boolean canBeUnavailable() {
        return !properties.stepDownWhen().isEmpty();
    }

    boolean dependsOnDatabase() {
        return properties.stepDownWhen().contains(State.DATABASE_UNREACHABLE);
    }

    synchronized boolean isAvailable() {
        return Collections.disjoint(current, properties.stepDownWhen());
    }

    /** The time that running work has to finish when this instance gives up a leadership. */
    Duration drainTimeout() {
        return properties.shutdownTimeout();
    }

    /** Whether the application has been unavailable for longer than {@link #drainTimeout}. Work cannot finish without its database. */
    synchronized boolean isOverdue() {
        return current.contains(State.DATABASE_UNREACHABLE)
                || (!isAvailable()
                        && System.nanoTime() - changedNanos > drainTimeout().toNanos());
    }

    void onChange(Runnable subscriber) {
        subscribers.add(subscriber);
    }

    void unsubscribe(Runnable subscriber) {
        subscribers.remove(subscriber);
    }

    /** Before the application's listeners, which may report the next state from inside this event. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
        boolean isOfChild = event.getSource() instanceof ApplicationContext source && !source.equals(context);
        if (!isOfChild && update(event.getState())) {
            LOG.info((isAvailable() ? "Rejoining" : "Leaving") + " the elections: the application is "
                    + event.getState());
            subscribers.forEach(Runnable::run);
        }
    }

    void setDatabaseReachable(boolean isReachable) {
        synchronized (this) {
            boolean wasAvailable = isAvailable();
            if (!(isReachable ? current.remove(State.DATABASE_UNREACHABLE) : current.add(State.DATABASE_UNREACHABLE))) {
                return;
            }
            changedNanos = wasAvailable ? System.nanoTime() : changedNanos;
        }
        if (isReachable) {
            LOG.info("The database is reachable again");
        } else {
            LOG.warn("Leaving the elections: the database has not responded for 5 seconds");
        }
        subscribers.forEach(Runnable::run);
    }

    /** Returns whether {@link #isAvailable} has changed. */
    private synchronized boolean update(AvailabilityState state) {
        boolean wasAvailable = isAvailable();
        if (state == LivenessState.BROKEN) {
            current.add(State.BROKEN);
        } else if (state == LivenessState.CORRECT) {
            current.remove(State.BROKEN);
        } else if (state == ReadinessState.REFUSING_TRAFFIC && wasReady) {
            current.add(State.REFUSING_TRAFFIC);
        } else if (state == ReadinessState.ACCEPTING_TRAFFIC) {
            wasReady = true;
            current.remove(State.REFUSING_TRAFFIC);
        }
        if (wasAvailable == isAvailable()) {
            return false;
        }
        changedNanos = System.nanoTime();
        return true;
    }
}

package io.matriarch.spring;

import java.time.Duration;
import java.util.Optional;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/** The listener container of one messaging library. An implementation is loaded only if its library is present. */
interface BrokerContainer {
    SmartLifecycle lifecycle();

    Dispatcher dispatcher();

    @Nullable
    Object listener();

    /** The subscription in which the broker keeps messages while this container is stopped, if each instance may have its own. */
    default Optional<DurableSubscription> durableSubscription() {
        return Optional.empty();
    }

    /** Describes why a handover would lose messages or leave them unconsumed, with the fix. */
    default Optional<String> handoverProblem(ListableBeanFactory beans) {
        return Optional.empty();
    }

    /**
     * Disables the automatic start, and changes the settings under which a refused message would be lost.
     *
     * @param gate handles or refuses a whole delivery
     */
    void configure(MethodInterceptor gate, Duration stopTimeout);

    /** Makes the container ready to start after {@link #stop}. */
    default void prepare() {}

    /** Waits for running deliveries, and returns prefetched messages to the broker. */
    default void stop(Duration timeout) {
        lifecycle().stop();
    }

    /** Whether the container would accept another message. */
    default boolean isConsuming() {
        return lifecycle().isRunning();
    }
}

package io.matriarch.spring;

import java.time.Duration;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/** The listener container of one messaging library. An implementation is loaded only if its library is present. */
interface BrokerContainer {
    SmartLifecycle lifecycle();

    Dispatcher dispatcher();

    @Nullable
    Object listener();

    /** Whether each message is known to reach only one instance. A Kafka group or a RabbitMQ queue often exists per instance. */
    default boolean competesForMessages() {
        return false;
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

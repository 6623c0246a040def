package io.matriarch.spring;

import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SimpleMessageListenerContainer;

/** A container of Spring JMS. An exception from its listener rolls back or recovers the session. */
record JmsContainer(AbstractMessageListenerContainer lifecycle) implements BrokerContainer {
    /** The defaults of Spring 6 and Spring 7. */
    private static final List<String> DEFAULT_RESOLVERS =
            List.of("DynamicDestinationResolver", "SimpleDestinationResolver");

    static List<BrokerContainer> findAll(ListableBeanFactory beans) {
        List<Object> all = new ArrayList<>(beans.getBeansOfType(AbstractMessageListenerContainer.class, false, false)
                .values());
        beans.getBeansOfType(JmsListenerEndpointRegistry.class, false, false)
                .values()
                .forEach(registry -> all.addAll(registry.getListenerContainers()));
        return all.stream()
                .filter(AbstractMessageListenerContainer.class::isInstance)
                .<BrokerContainer>map(one -> new JmsContainer((AbstractMessageListenerContainer) one))
                .toList();
    }

    @Override
    public Dispatcher dispatcher() {
        return Dispatcher.JMS;
    }

    @Override
    public @Nullable Object listener() {
        return lifecycle.getMessageListener();
    }

    /** Another resolver, or a provider's prefix, can turn a name into a topic whatever the container's domain is. */
    @Override
    public boolean competesForMessages() {
        if (lifecycle.isPubSubDomain() || lifecycle.getDestination() instanceof TemporaryQueue) {
            return false;
        }
        String name = lifecycle.getDestinationName();
        String resolver = lifecycle.getDestinationResolver().getClass().getSimpleName();
        return name == null || (DEFAULT_RESOLVERS.contains(resolver) && !name.contains("topic://"));
    }

    @Override
    public void configure(MethodInterceptor gate, Duration stopTimeout) {
        lifecycle.setAutoStartup(false);
        int mode = lifecycle.getSessionAcknowledgeMode();
        if (!lifecycle.isSessionTransacted()
                && (mode == Session.AUTO_ACKNOWLEDGE || mode == Session.DUPS_OK_ACKNOWLEDGE)) {
            lifecycle.setSessionAcknowledgeMode(
                    Session.CLIENT_ACKNOWLEDGE); // the others acknowledge before the listener runs
        }
    }

    @Override
    public void prepare() {
        if (!lifecycle.isActive()) {
            lifecycle.initialize();
        }
    }

    /** A container that is only stopped keeps its consumers, and with them the prefetched messages. */
    @Override
    public void stop(Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        try {
            lifecycle.stop();
            if (lifecycle instanceof DefaultMessageListenerContainer polling) {
                Monitors.poll(() -> polling.getActiveConsumerCount() == 0, deadlineNanos);
            }
        } finally {
            lifecycle.shutdown();
            if (lifecycle instanceof SimpleMessageListenerContainer) {
                new DirectFieldAccessor(lifecycle)
                        .setPropertyValue("consumers", null); // or it would reuse the closed ones
            }
        }
    }
}

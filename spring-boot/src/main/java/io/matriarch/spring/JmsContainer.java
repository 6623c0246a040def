package io.matriarch.spring;

import jakarta.jms.Destination;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SimpleMessageListenerContainer;

/** A container of Spring JMS. An exception from its listener rolls back or recovers the session. */
record JmsContainer(AbstractMessageListenerContainer lifecycle) implements BrokerContainer {
    /** The fields in which connection factories keep the factory that they wrap. */
    private static final List<String> TARGET_FIELDS = List.of("targetConnectionFactory", "connectionFactory");

    /** The fields in which Spring and ActiveMQ keep a client ID. */
    private static final List<String> CLIENT_ID_FIELDS = List.of("clientId", "clientID");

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

    @Override
    public Optional<DurableSubscription> durableSubscription() {
        if (!lifecycle.isSubscriptionDurable()) {
            return Optional.empty();
        }
        Object clientId = Stream.concat(Stream.of(lifecycle), factories())
                .flatMap(owner -> fields(owner, CLIENT_ID_FIELDS))
                .findFirst()
                .orElse("");
        String identity = "client ID '" + clientId + "' and name '" + lifecycle.getSubscriptionName() + "'";
        return Optional.of(new DurableSubscription(destination(), identity));
    }

    @Override
    public Optional<String> whyMessagesAreDropped() {
        Destination resolved = lifecycle.getDestination();
        boolean isTopic = resolved == null ? lifecycle.isPubSubDomain() : !(resolved instanceof Queue);
        return isTopic && !lifecycle.isSubscriptionDurable()
                ? Optional.of("its subscription of the topic " + destination()
                        + " is not durable, so each handover would lose messages. Set spring.jms.subscription-durable=true,"
                        + " and the same spring.jms.client-id on all instances.")
                : Optional.empty();
    }

    private String destination() {
        return Objects.toString(lifecycle.getDestinationName(), String.valueOf(lifecycle.getDestination()));
    }

    /** Returns the container's connection factory, and those that it wraps. */
    private Stream<Object> factories() {
        return Stream.iterate(
                (Object) lifecycle.getConnectionFactory(),
                Objects::nonNull,
                factory -> fields(factory, TARGET_FIELDS).findFirst().orElse(null));
    }

    private static Stream<Object> fields(Object owner, List<String> names) {
        DirectFieldAccessor fields = new DirectFieldAccessor(owner);
        return names.stream()
                .filter(fields::isReadableProperty)
                .flatMap(name -> Stream.ofNullable(fields.getPropertyValue(name)));
    }

    @Override
    public void configure(MethodInterceptor gate, Duration stopTimeout) {
        lifecycle.setAutoStartup(false);
        // A cached consumer stays open after the container has stopped, and the broker keeps sending it messages.
        factories()
                .filter(CachingConnectionFactory.class::isInstance)
                .forEach(factory -> ((CachingConnectionFactory) factory).setCacheConsumers(false));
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

package io.matriarch.spring;

import jakarta.jms.ConnectionFactory;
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
import org.springframework.jms.connection.SingleConnectionFactory;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SimpleMessageListenerContainer;

/** A container of Spring JMS. An exception from its listener rolls back or recovers the session. */
record JmsContainer(AbstractMessageListenerContainer lifecycle) implements BrokerContainer {
    /** The fields in which connection factories keep the factory that they wrap. */
    private static final List<String> TARGET_FIELDS = List.of("targetConnectionFactory", "connectionFactory");

    /** The fields in which Spring and ActiveMQ keep a client ID. */
    private static final List<String> CLIENT_ID_FIELDS = List.of("clientId", "clientID");

    /** Spring Boot's properties are no fix: they turn every queue into a topic, and give all connections one client ID. */
    private static final String OWN_FACTORY =
            " Give each topic listener its own DefaultJmsListenerContainerFactory bean, and name it in"
                    + " @JmsListener(containerFactory = \"...\"). On that factory, call setSubscriptionDurable(true), setClientId(...) with an ID"
                    + " that is the same on all instances and that nothing else uses, and setConnectionFactory(...) without a cache or a pool,"
                    + " such as ConnectionFactoryUnwrapper.unwrap(connectionFactory). Do not set spring.jms.client-id or"
                    + " spring.jms.subscription-durable if there are other listeners. If the broker has shared subscriptions,"
                    + " setSubscriptionShared(true) can replace the client ID.";

    static List<JmsContainer> findAll(ListableBeanFactory beans) {
        List<Object> all = new ArrayList<>(beans.getBeansOfType(AbstractMessageListenerContainer.class, false, false)
                .values());
        beans.getBeansOfType(JmsListenerEndpointRegistry.class, false, false)
                .values()
                .forEach(registry -> all.addAll(registry.getListenerContainers()));
        return all.stream()
                .filter(AbstractMessageListenerContainer.class::isInstance)
                .map(one -> new JmsContainer((AbstractMessageListenerContainer) one))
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
        if (!isTopic() || !lifecycle.isSubscriptionDurable()) {
            return Optional.empty();
        }
        String identity = "client ID '" + clientId() + "' and name '" + lifecycle.getSubscriptionName() + "'";
        return Optional.of(new DurableSubscription(destination(), identity, "client ID and subscription name"));
    }

    @Override
    public Optional<String> handoverProblem(ListableBeanFactory beans) {
        return Optional.ofNullable(isTopic() ? subscriptionProblem(beans) : null)
                .map(problem -> "its subscription of the topic " + destination() + " " + problem + OWN_FACTORY);
    }

    private @Nullable String subscriptionProblem(ListableBeanFactory beans) {
        if (!lifecycle.isSubscriptionDurable()) {
            return "is not durable, so each handover would lose messages.";
        }
        String id = clientId();
        if (id.isEmpty()) {
            return lifecycle.isSubscriptionShared() || mayHideClientId()
                    ? null
                    : "has no client ID, so the broker would refuse it.";
        }
        Optional<Object> keeper = Stream.concat(
                        factories().filter(JmsContainer::keepsConnections),
                        beans.getBeansOfType(ConnectionFactory.class, false, false).values().stream()
                                .filter(one -> keepsConnections(one) && id.equals(clientIdOf(one))))
                .findFirst();
        if (keeper.isPresent()) {
            return "needs the client ID '" + id + "', but a "
                    + keeper.get().getClass().getSimpleName()
                    + " keeps its connection open on an instance that does not lead, so the next leader could not connect."
                    + " Set no client ID on a connection factory.";
        }
        return findAll(beans).stream()
                .filter(other -> !other.equals(this) && other.clientId().equals(id) && !usesAnotherBrokerThan(other))
                .findFirst()
                .map(other -> "has the client ID '" + id + "', and so has the listener of " + other.destination()
                        + ". The broker accepts only one of their connections.")
                .orElse(null);
    }

    private boolean isTopic() {
        Destination resolved = lifecycle.getDestination();
        return resolved == null ? lifecycle.isPubSubDomain() : !(resolved instanceof Queue);
    }

    /** Empty if there is none. */
    private String clientId() {
        String own = lifecycle.getClientId();
        return own == null || own.isEmpty() ? clientIdOf(lifecycle.getConnectionFactory()) : own;
    }

    private static String clientIdOf(@Nullable Object factory) {
        return unwrap(factory)
                .flatMap(one -> fields(one, CLIENT_ID_FIELDS))
                .map(Object::toString)
                .findFirst()
                .orElse("");
    }

    /** Whether the broker's own factory keeps its settings where the starter cannot read them. */
    private boolean mayHideClientId() {
        return factories()
                .reduce((wrapper, target) -> target)
                .map(DirectFieldAccessor::new)
                .filter(fields -> CLIENT_ID_FIELDS.stream().noneMatch(fields::isReadableProperty))
                .isPresent();
    }

    /** The pools have no common type. */
    private static boolean keepsConnections(Object factory) {
        return factory instanceof SingleConnectionFactory
                || factory.getClass().getSimpleName().contains("Pool");
    }

    /** False unless both factories disclose their broker, as those of ActiveMQ Classic do. */
    private boolean usesAnotherBrokerThan(JmsContainer other) {
        return Stream.concat(factories(), other.factories())
                        .flatMap(factory -> fields(factory, List.of("brokerURL")))
                        .distinct()
                        .count()
                > 1;
    }

    private String destination() {
        return Objects.toString(lifecycle.getDestinationName(), String.valueOf(lifecycle.getDestination()));
    }

    private Stream<Object> factories() {
        return unwrap(lifecycle.getConnectionFactory());
    }

    /** Returns the connection factory, and those that it wraps. */
    private static Stream<Object> unwrap(@Nullable Object outermost) {
        return Stream.iterate(
                outermost,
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

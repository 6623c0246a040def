package io.matriarch.spring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.support.TopicPartitionOffset;

/** A container of Spring Kafka. */
record KafkaContainer(AbstractMessageListenerContainer<?, ?> lifecycle) implements BrokerContainer {
    /** Kafka's default until 3.0. The next leader waits this long for the partitions of one that has crashed. */
    private static final String SESSION_TIMEOUT_MILLIS = "10000";

    private static final String INSTANCE_ID = "group.instance.id";

    /** Separates the application's {@code group.instance.id} from the part that is new for each start. */
    private static final String START_MARKER = "-matriarch-";

    /** Stops the consumer without a commit. An exception would reach the error handlers, which skip or dead-letter the record. */
    static final class RecordRefusedError extends Error {
        private static final long serialVersionUID = 1;

        RecordRefusedError(NotLeaderException reason) {
            super(reason.getMessage() + ". The next leader receives the record.", reason.getCause(), false, false);
        }
    }

    static List<BrokerContainer> findAll(ListableBeanFactory beans) {
        List<Object> all = new ArrayList<>(beans.getBeansOfType(AbstractMessageListenerContainer.class, false, false)
                .values());
        beans.getBeansOfType(KafkaListenerEndpointRegistry.class, false, false)
                .values()
                .forEach(registry -> all.addAll(registry.getListenerContainers()));
        return all.stream()
                .filter(AbstractMessageListenerContainer.class::isInstance)
                .<BrokerContainer>map(one -> new KafkaContainer((AbstractMessageListenerContainer<?, ?>) one))
                .toList();
    }

    @Override
    public Dispatcher dispatcher() {
        return Dispatcher.KAFKA;
    }

    @Override
    public @Nullable Object listener() {
        return lifecycle.getContainerProperties().getMessageListener();
    }

    @Override
    public Optional<DurableSubscription> durableSubscription() {
        return Optional.ofNullable(lifecycle.getContainerProperties().getGroupId())
                .filter(group -> !group.isEmpty())
                .or(() -> Optional.ofNullable(setting("group.id")))
                .map(group -> new DurableSubscription(topics(), "the consumer group '" + group + "'", "group ID"));
    }

    private String topics() {
        ContainerProperties properties = lifecycle.getContainerProperties();
        return Stream.of(
                        Stream.ofNullable(properties.getTopics()).flatMap(Stream::of),
                        Stream.ofNullable(properties.getTopicPattern()).map(Pattern::pattern),
                        Stream.ofNullable(properties.getTopicPartitions())
                                .flatMap(Stream::of)
                                .map(TopicPartitionOffset::getTopic))
                .flatMap(names -> names)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    @Override
    public void configure(MethodInterceptor gate, Duration stopTimeout) {
        lifecycle.setAutoStartup(false);
        ContainerProperties properties = lifecycle.getContainerProperties();
        properties.setStopImmediate(true);
        properties.setShutdownTimeout(Math.max(properties.getShutdownTimeout(), stopTimeout.toMillis()));
        Properties consumer =
                (Properties) properties.getKafkaConsumerProperties().clone(); // shared with the factory
        consumer.setProperty("enable.auto.commit", "false");
        // With Kafka's new protocol, the broker has the timeout, and the client rejects the setting.
        if (!"consumer".equalsIgnoreCase(setting("group.protocol"))
                && setting("session.timeout.ms") == null
                && setting("heartbeat.interval.ms") == null
                && factorySettings().isPresent()) {
            consumer.setProperty("session.timeout.ms", SESSION_TIMEOUT_MILLIS);
        }
        properties.setKafkaConsumerProperties(consumer);
    }

    /**
     * Never lets two leaderships have the same {@code group.instance.id}. The second would inherit the assignment of the first, and miss a
     * partition that was added in between. Kafka's new protocol would stop it for good. A container cannot unset its factory's ID.
     */
    @Override
    public void prepare() {
        String id = setting(INSTANCE_ID);
        if (id != null) {
            String configured = id.split(START_MARKER + "[0-9a-f-]{36}$", -1)[0];
            lifecycle
                    .getContainerProperties()
                    .getKafkaConsumerProperties()
                    .setProperty(INSTANCE_ID, configured + START_MARKER + UUID.randomUUID());
        }
    }

    private @Nullable String setting(String key) {
        Properties overrides = lifecycle.getContainerProperties().getKafkaConsumerProperties();
        Object value = overrides.containsKey(key) ? overrides.get(key) : overrides.getProperty(key);
        return Optional.ofNullable(value)
                .or(() -> factorySettings().map(settings -> settings.get(key)))
                .map(Object::toString)
                .orElse(null);
    }

    /** Empty if the application's own factory does not disclose its settings. */
    private Optional<Map<String, Object>> factorySettings() {
        try {
            return new DirectFieldAccessor(lifecycle).getPropertyValue("consumerFactory")
                            instanceof ConsumerFactory<?, ?> factory
                    ? Optional.of(factory.getConfigurationProperties())
                    : Optional.empty();
        } catch (UnsupportedOperationException e) {
            return Optional.empty();
        }
    }
}

package io.matriarch.spring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;

/** A container of Spring Kafka. */
record KafkaContainer(AbstractMessageListenerContainer<?, ?> lifecycle) implements BrokerContainer {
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
    public void configure(MethodInterceptor gate, Duration stopTimeout) {
        lifecycle.setAutoStartup(false);
        ContainerProperties properties = lifecycle.getContainerProperties();
        properties.setStopImmediate(true);
        properties.setShutdownTimeout(Math.max(properties.getShutdownTimeout(), stopTimeout.toMillis()));
        Properties consumer =
                (Properties) properties.getKafkaConsumerProperties().clone(); // shared with the factory
        consumer.setProperty("enable.auto.commit", "false");
        properties.setKafkaConsumerProperties(consumer);
    }
}

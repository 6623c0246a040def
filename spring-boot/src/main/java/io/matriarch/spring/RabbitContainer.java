package io.matriarch.spring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.ImmediateRequeueAmqpException;
import org.springframework.amqp.core.AcknowledgeMode;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ListableBeanFactory;

/** A container of Spring AMQP. */
record RabbitContainer(AbstractMessageListenerContainer lifecycle) implements BrokerContainer {
    static List<BrokerContainer> findAll(ListableBeanFactory beans) {
        List<Object> all = new ArrayList<>(beans.getBeansOfType(AbstractMessageListenerContainer.class, false, false)
                .values());
        beans.getBeansOfType(RabbitListenerEndpointRegistry.class, false, false)
                .values()
                .forEach(registry -> all.addAll(registry.getListenerContainers()));
        return all.stream()
                .filter(AbstractMessageListenerContainer.class::isInstance)
                .<BrokerContainer>map(one -> new RabbitContainer((AbstractMessageListenerContainer) one))
                .toList();
    }

    /** Has no cause, because the container searches the causes for a reason to reject the message. */
    static Throwable requeue(NotLeaderException reason) {
        return new ImmediateRequeueAmqpException(String.valueOf(reason.getMessage()));
    }

    @Override
    public Dispatcher dispatcher() {
        return Dispatcher.RABBIT;
    }

    @Override
    public @Nullable Object listener() {
        return lifecycle.getMessageListener();
    }

    /** Spring generates the name of an anonymous queue, or leaves it empty for the broker to generate. */
    @Override
    public Optional<String> handoverProblem(ListableBeanFactory beans) {
        return Stream.of(lifecycle.getQueueNames())
                .filter(name -> name.isEmpty() || name.startsWith("spring.gen-") || name.startsWith("amq.gen-"))
                .findFirst()
                .map(
                        name -> "its queue '" + name
                                + "' is anonymous, so each instance has its own, and each handover would lose"
                                + " messages. Use a durable queue with the same name on all instances, such as @Queue(\"orders\").");
    }

    @Override
    public void configure(MethodInterceptor gate, Duration stopTimeout) {
        lifecycle.setAutoStartup(false);
        lifecycle.setForceStop(true);
        DirectFieldAccessor fields = new DirectFieldAccessor(lifecycle); // the getters are not public
        long configuredMillis = fields.getPropertyValue("shutdownTimeout") instanceof Long millis ? millis : 0;
        lifecycle.setShutdownTimeout(Math.max(configuredMillis, stopTimeout.toMillis()));
        if (lifecycle.getAcknowledgeMode() == AcknowledgeMode.NONE) {
            lifecycle.setAcknowledgeMode(AcknowledgeMode.AUTO);
        }
        // The gate comes before retry advice, whose recoverer would dead-letter the message.
        List<Advice> chain = new ArrayList<>(List.of(gate));
        if (fields.getPropertyValue("adviceChain") instanceof Advice[] existing) {
            Collections.addAll(chain, existing);
        }
        lifecycle.setAdviceChain(chain.toArray(Advice[]::new));
    }

    @Override
    public boolean isConsuming() {
        return lifecycle.isActive();
    }
}

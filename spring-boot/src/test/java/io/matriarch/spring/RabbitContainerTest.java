package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.aopalliance.intercept.MethodInvocation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;

/** Tests the settings that the starter changes on a container of Spring AMQP. */
class RabbitContainerTest {
    @ParameterizedTest
    @CsvSource({"5000, 20000", "60000, 60000"})
    void shutdownTimeout_isOnlyRaised(long configuredMillis, long expectedMillis) {
        SimpleMessageListenerContainer container = new SimpleMessageListenerContainer();
        container.setShutdownTimeout(configuredMillis);
        new RabbitContainer(container).configure(MethodInvocation::proceed, Duration.ofSeconds(20));
        assertThat(container).hasFieldOrPropertyWithValue("shutdownTimeout", expectedMillis);
    }
}

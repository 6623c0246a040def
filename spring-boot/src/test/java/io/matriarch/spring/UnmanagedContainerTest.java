package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Proxy;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerContainerFactory;
import org.springframework.jms.listener.MessageListenerContainer;
import org.springframework.messaging.handler.annotation.MessageMapping;

/** Tests guarded listeners in containers that the starter cannot stop. */
@VerifyTier
class UnmanagedContainerTest extends ApplicationFixture {
    @EnableJms
    static class Factories {
        @Bean
        static JmsListenerContainerFactory<MessageListenerContainer> custom() {
            return endpoint -> (MessageListenerContainer) Proxy.newProxyInstance(
                    Factories.class.getClassLoader(),
                    new Class<?>[] {MessageListenerContainer.class},
                    (proxy, method, arguments) -> switch (method.getName()) {
                        case "getPhase" -> Integer.MAX_VALUE;
                        case "isRunning", "isAutoStartup" -> false;
                        default -> null;
                    });
        }

        @Bean
        static DefaultJmsListenerContainerFactory standard() {
            DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
            factory.setConnectionFactory(new ActiveMQConnectionFactory("vm://absent?create=false"));
            factory.setAutoStartup(false);
            return factory;
        }
    }

    static class InACustomContainer {
        @LeaderOnly
        @JmsListener(destination = "a", containerFactory = "custom")
        public void onMessage(String text) {}
    }

    static class InBothKinds {
        @LeaderOnly
        @JmsListener(destination = "a", containerFactory = "standard")
        @JmsListener(destination = "b", containerFactory = "custom")
        public void onMessage(String text) {}
    }

    /** Declared as the annotations of Spring Pulsar and of other brokers are. */
    @MessageMapping
    @Retention(RetentionPolicy.RUNTIME)
    @interface OtherBrokerListener {}

    static class OfAnotherBroker {
        @LeaderOnly
        @OtherBrokerListener
        public void onMessage(String text) {}
    }

    static class WithoutAContainerBean implements MessageListener {
        @LeaderOnly
        @Override
        public void onMessage(Message message) {}
    }

    @ParameterizedTest
    @ValueSource(
            classes = {InACustomContainer.class, InBothKinds.class, OfAnotherBroker.class, WithoutAContainerBean.class})
    void listener_failsStartup(Class<?> listener) {
        assertThat(startupFailure(application(Factories.class, listener)))
                .contains(listener.getSimpleName() + ".onMessage", "listener container", "CandidacyEvent.Leading");
    }

    interface Contract {
        @JmsListener(destination = "a", containerFactory = "standard")
        void on(String text);
    }

    static class RepeatsItsInterface implements Contract {
        @Override
        @LeaderOnly
        @JmsListener(destination = "a", containerFactory = "standard")
        public void on(String text) {}
    }

    static class InTwoContainers {
        @LeaderOnly
        @JmsListener(destination = "a", containerFactory = "standard")
        @JmsListener(destination = "b", containerFactory = "standard")
        public void on(String text) {}
    }

    @ParameterizedTest
    @ValueSource(classes = {RepeatsItsInterface.class, InTwoContainers.class})
    void listenerInStandardContainers_starts(Class<?> listener) {
        assertThat(run(application(Factories.class, listener)).isRunning()).isTrue();
    }
}

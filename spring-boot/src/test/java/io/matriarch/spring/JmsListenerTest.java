package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Candidacy;
import io.matriarch.junit.VerifyTier;
import jakarta.jms.JMSException;
import jakarta.jms.MessageListener;
import jakarta.jms.TextMessage;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.SimpleMessageListenerContainer;
import org.springframework.jms.support.converter.SimpleMessageConverter;

/** Runs {@code @JmsListener} against an embedded ActiveMQ broker, with Spring's default of acknowledging before the listener runs. */
@VerifyTier
class JmsListenerTest extends BrokerFixture {
    private static final String URL = "vm://orders?create=false&jms.redeliveryPolicy.maximumRedeliveries=2"
            + "&jms.redeliveryPolicy.initialRedeliveryDelay=0&jms.redeliveryPolicy.redeliveryDelay=0";

    private static BrokerService broker;

    @BeforeAll
    static void startBroker() throws Exception {
        broker = new BrokerService();
        broker.setBrokerName("orders");
        broker.setPersistent(false);
        broker.setUseJmx(false);
        broker.setUseShutdownHook(false);
        broker.start();
    }

    @AfterAll
    static void stopBroker() throws Exception {
        broker.stop();
    }

    @EnableJms
    static class OrderListener {
        @Autowired
        Orders orders;

        @Bean
        static DefaultJmsListenerContainerFactory jmsListenerContainerFactory(Orders orders) {
            DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
            factory.setConnectionFactory(new ActiveMQConnectionFactory(URL));
            factory.setReceiveTimeout(100L);
            factory.setMessageConverter(new SimpleMessageConverter() {
                @Override
                protected String extractStringFromMessage(TextMessage message) throws JMSException {
                    orders.received(message.getText());
                    return message.getText();
                }
            });
            return factory;
        }

        @LeaderOnly
        @JmsListener(destination = "${queue}")
        public void on(String order) {
            orders.handle(order);
        }
    }

    @Override
    Class<?> consumer() {
        return OrderListener.class;
    }

    @Override
    void send(String order) {
        new JmsTemplate(new ActiveMQConnectionFactory(URL)).convertAndSend(queue, order);
    }

    @Test
    void restartedContext_consumesAgain() {
        ConfigurableApplicationContext context = start("first");
        send("1");
        journal.await("first 1");
        context.stop();
        send("2");
        context.start();
        journal.await("first 2");
    }

    @EnableJms
    static class UnannotatedListeners {
        @Autowired
        Journal journal;

        @Autowired
        Guarded guarded;

        @Bean
        static DefaultJmsListenerContainerFactory queues(Journal journal) {
            DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
            factory.setConnectionFactory(new ActiveMQConnectionFactory(URL));
            factory.setReceiveTimeout(100L);
            factory.setSessionTransacted(true);
            factory.setErrorHandler(error -> journal.add("failed: " + error.getCause()));
            return factory;
        }

        @Bean
        static DefaultJmsListenerContainerFactory topics(Journal journal) {
            DefaultJmsListenerContainerFactory factory = queues(journal);
            factory.setPubSubDomain(true);
            return factory;
        }

        @JmsListener(destination = "${queue}", containerFactory = "queues")
        public void onQueue(String order) {
            guarded.run(() -> journal.add(order));
            journal.add("queue returned");
        }

        @JmsListener(destination = "${queue}", containerFactory = "topics")
        public void onTopic(String order) {
            guarded.run(() -> journal.add(order));
            journal.add("topic returned");
        }
    }

    @Test
    void skippedCall_failsAQueueListener_butNotATopicListener() {
        rival(path);
        run(application(UnannotatedListeners.class, Guarded.class).properties("queue=" + queue));
        send("1");
        eventually(() -> assertThat(journal.entries().toString()).containsAnyOf("failed", "queue returned"));
        assertThat(journal.entries().toString()).contains("Annotate the listener");
        JmsTemplate template = new JmsTemplate(new ActiveMQConnectionFactory(URL));
        template.setPubSubDomain(true);
        eventually(() -> {
            template.convertAndSend(queue, "2"); // lost until the listener has subscribed
            assertThat(journal.entries()).contains("topic returned").doesNotContain("1", "2", "queue returned");
            assertThat(journal.entries())
                    .filteredOn(entry -> entry.startsWith("failed"))
                    .as("one delivery and two redeliveries")
                    .hasSize(3);
        });
    }

    static class PlainListener implements MessageListener {
        @Autowired
        Journal journal;

        @Bean
        static SimpleMessageListenerContainer container(MessageListener listener, @Value("${queue}") String queue) {
            SimpleMessageListenerContainer container = new SimpleMessageListenerContainer();
            container.setConnectionFactory(new ActiveMQConnectionFactory(URL));
            container.setDestinationName(queue);
            container.setMessageListener(listener);
            return container;
        }

        @LeaderOnly
        @Override
        public void onMessage(jakarta.jms.Message message) {
            journal.add("handled");
        }
    }

    @Test
    void containerBean_followsTheLeadership() {
        Candidacy rival = rival(path);
        send("1");
        ConfigurableApplicationContext context =
                run(application(PlainListener.class).properties("queue=" + queue));
        assertThat(context.getBean(SimpleMessageListenerContainer.class).isRunning())
                .isFalse();
        rival.close();
        journal.await("handled");
    }
}

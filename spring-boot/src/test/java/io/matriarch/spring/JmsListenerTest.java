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

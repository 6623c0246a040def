package io.matriarch.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Candidacy;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageListener;
import jakarta.jms.TextMessage;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.region.Destination;
import org.apache.activemq.broker.region.DurableTopicSubscription;
import org.apache.activemq.command.ActiveMQTopic;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.annotation.JmsListenerConfigurer;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.config.SimpleJmsListenerEndpoint;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.SingleConnectionFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.MessageListenerContainer;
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

        @Autowired
        Report report;

        @Bean
        static DefaultJmsListenerContainerFactory queues(Journal journal) {
            DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
            factory.setConnectionFactory(new ActiveMQConnectionFactory(URL));
            factory.setReceiveTimeout(100L);
            factory.setSessionTransacted(true);
            factory.setErrorHandler(error -> journal.add("failed: " + error.getCause()));
            return factory;
        }

        @JmsListener(destination = "${queue}", containerFactory = "queues")
        public void onQueue(String order) {
            if (order.equals("strict")) {
                report.require();
            }
            guarded.run(() -> journal.add("ran " + order));
            report.refresh();
            journal.add("returned " + order);
        }
    }

    static class Report {
        @LeaderOnly(returnIfSkipped = true)
        public void refresh() {}

        @LeaderOnly(throwIfSkipped = true)
        public void require() {}
    }

    @Test
    void unannotatedListenerOnAFollower_skipsOrThrowsAsTheMethodDeclares() {
        rival(path);
        run(application(UnannotatedListeners.class, Guarded.class, Report.class).properties("queue=" + queue));

        List.of("1", "2", "strict").forEach(this::send);

        eventually(() -> assertThat(journal.entries().toString()).contains("failed"));
        assertThat(journal.entries())
                .filteredOn(entry -> !entry.contains("Report.require()"))
                .containsExactly("rival leads", "returned 1", "returned 2");
    }

    @EnableJms
    static class Configurable {
        @Autowired
        Journal journal;

        @Value("${instance}")
        String instance;

        /** With a client ID, the listener has a durable subscription. Otherwise it reads a queue through a cache. */
        @Bean
        static DefaultJmsListenerContainerFactory jmsListenerContainerFactory(@Value("${client-id:}") String clientId) {
            DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
            ActiveMQConnectionFactory connections = new ActiveMQConnectionFactory(URL);
            if (clientId.isEmpty()) {
                factory.setReceiveTimeout(100L);
                factory.setConnectionFactory(new CachingConnectionFactory(connections));
            } else {
                connections.setClientID(clientId);
                factory.setConnectionFactory(connections);
                factory.setSubscriptionDurable(true);
            }
            return factory;
        }

        @LeaderOnly
        @JmsListener(destination = "${queue}", subscription = "orders")
        public void on(String order) {
            journal.add(instance + " " + order);
        }
    }

    private ConfigurableApplicationContext start(String instance, String clientId) {
        return run(configured(instance, clientId));
    }

    private SpringApplicationBuilder configured(String instance, String clientId) {
        return application(Configurable.class)
                .properties("queue=" + queue, "instance=" + instance, "client-id=" + clientId);
    }

    private void publish(String order) {
        JmsTemplate template = new JmsTemplate(new ActiveMQConnectionFactory(URL));
        template.setPubSubDomain(true);
        template.convertAndSend(queue, order);
    }

    private void awaitConnected(String clientId) throws Exception {
        Destination topic = broker.getDestination(new ActiveMQTopic(queue));
        eventually(() -> assertThat(topic.getConsumers())
                .anyMatch(one -> one instanceof DurableTopicSubscription durable
                        && durable.isActive()
                        && durable.getSubscriptionKey().getClientId().equals(clientId)));
    }

    @Test
    void cachingConnectionFactory_withholdsNothingFromTheNextLeader() throws Exception {
        Candidacy first = start("first", "").getBean(Candidacy.class);
        send("0");
        journal.await("first 0");
        Candidacy second = start("second", "").getBean(Candidacy.class);
        awaitCandidates(path, 2);

        first.resign(Duration.ofDays(1));
        awaitLeadership(second);
        eventually(() -> {
            send("probe");
            assertThat(journal.entries()).contains("second probe");
        });
        List.of("1", "2", "3", "4").forEach(this::send);

        eventually(() -> assertThat(journal.entries()).contains("second 1", "second 2", "second 3", "second 4"));
    }

    @Test
    void subscriptionOfEachInstance_failsStartup_untilItsRecordIsDeleted() throws Exception {
        start("first", queue + "-first").close();

        String failure = startupFailure(configured("second", queue + "-second"));

        assertThat(failure).contains(queue + "-first", queue + "-second", "same client ID");
        Matcher znode = Pattern.compile(path + "/\\S+\\w").matcher(failure);
        assertThat(znode.find()).isTrue();
        closeLater(new ZooKeeper(ensemble.connectString(), 10_000, event -> {})).delete(znode.group(), -1);
        start("second", queue + "-second");
        awaitConnected(queue + "-second");
    }

    @Test
    void subscriptionOfEachInstance_isNotConsumedIfTheServersWereUnreachableAtStartup() throws Exception {
        start("first", queue + "-first").close();
        ClientProxy link = closeLater(
                ClientProxy.raw(Integer.parseInt(ensemble.connectString().split(":", -1)[1])));
        link.dropTraffic();
        ConfigurableApplicationContext second = run(configured("second", queue + "-second")
                .properties("matriarch.candidate.servers=" + link.connectString()));

        link.heal();

        eventually(() -> assertThat(warnings().toString()).contains(queue + "-first", "same client ID"));
        assertThat(second.getBean(JmsListenerEndpointRegistry.class).getListenerContainers())
                .noneMatch(MessageListenerContainer::isRunning);
    }

    @Test
    void progressZnodeOfTheFormerVersion_isIgnored() throws Exception {
        ZooKeeper client = closeLater(new ZooKeeper(ensemble.connectString(), 10_000, event -> {}));
        for (String znode : List.of(path, path + "/subscription.5d41402a-bc4b-3a76-b971-9d9110175920.jms")) {
            client.create(znode, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        start("first", queue);
        awaitConnected(queue);
        publish("1");
        journal.await("first 1");
    }

    @EnableJms
    static class TopicListener {
        @Bean
        static DefaultJmsListenerContainerFactory jmsListenerContainerFactory() {
            DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
            factory.setConnectionFactory(new ActiveMQConnectionFactory(URL));
            factory.setPubSubDomain(true);
            return factory;
        }

        @LeaderOnly
        @JmsListener(destination = "news")
        public void on(String text) {}
    }

    @Test
    void subscriptionThatIsNotDurable_failsStartup() {
        assertThat(startupFailure(application(TopicListener.class)))
                .contains("TopicListener.on", "news", "setSubscriptionDurable(true)", "setClientId(")
                .doesNotContain("spring.jms.subscription-durable=true");
    }

    /** Two topic listeners, each with its own container factory. */
    @EnableJms
    static class TwoTopics {
        @Autowired
        Journal journal;

        @Bean
        static ConnectionFactory connections(@Value("${connections:plain}") String kind, @Value("${first}") String id) {
            ActiveMQConnectionFactory target = new ActiveMQConnectionFactory(URL);
            if (kind.equals("plain")) {
                return target;
            }
            SingleConnectionFactory shared = new CachingConnectionFactory(target);
            if (kind.equals("shared")) {
                shared.setClientId(id);
            } else {
                target.setClientID(id);
            }
            return shared;
        }

        @Bean
        static DefaultJmsListenerContainerFactory first(
                ConnectionFactory connections,
                @Value("${connections:plain}") String kind,
                @Value("${first}") String id) {
            return kind.equals("unwrapped")
                    ? durable(((SingleConnectionFactory) connections).getTargetConnectionFactory(), "")
                    : durable(connections, kind.equals("plain") ? id : "");
        }

        @Bean
        static DefaultJmsListenerContainerFactory second(@Value("${second}") String id) {
            return durable(new ActiveMQConnectionFactory(URL), id);
        }

        private static DefaultJmsListenerContainerFactory durable(ConnectionFactory connections, String clientId) {
            DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
            factory.setConnectionFactory(connections);
            factory.setReceiveTimeout(100L);
            factory.setSubscriptionDurable(true);
            if (!clientId.isEmpty()) {
                factory.setClientId(clientId);
            }
            return factory;
        }

        @LeaderOnly
        @JmsListener(destination = "${queue}", subscription = "first", containerFactory = "first")
        public void onFirst(String text) {
            journal.add("first " + text);
        }

        @LeaderOnly
        @JmsListener(destination = "${queue}", subscription = "second", containerFactory = "second")
        public void onSecond(String text) {
            journal.add("second " + text);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "plain, b, has the client ID",
        "plain, , has no client ID",
        "shared, a, keeps its connection",
        "wrapped, a, keeps its connection",
        "unwrapped, a, keeps its connection"
    })
    void unusableClientId_failsStartup_andTheAdviceWorks(String connections, String id, String problem)
            throws Exception {
        String[] common = {"queue=" + queue, "second=" + queue + "b"};
        assertThat(startupFailure(application(TwoTopics.class)
                        .properties(common)
                        .properties("connections=" + connections, "first=" + (id == null ? "" : queue + id))))
                .contains(problem, "setClientId(");

        ConfigurableApplicationContext leader =
                run(application(TwoTopics.class).properties(common).properties("first=" + queue + "c"));
        awaitConnected(queue + "b");
        awaitConnected(queue + "c");
        Candidacy next = run(application(TwoTopics.class).properties(common).properties("first=" + queue + "c"))
                .getBean(Candidacy.class);
        leader.getBean(Candidacy.class).resign(Duration.ofDays(1));
        awaitLeadership(next);
        publish("1");
        eventually(() -> assertThat(journal.entries()).contains("first 1", "second 1"));
    }

    @Test
    void subscriptionOfAllInstances_keepsTheMessagesOfAGap() throws Exception {
        ConfigurableApplicationContext first = start("first", queue);
        awaitConnected(queue);
        Candidacy between = rival(path);
        start("second", queue);
        awaitCandidates(path, 3);

        first.close();
        awaitLeadership(between);
        publish("1");
        between.close();

        journal.await("second 1");
        assertThat(warnings()).isEmpty();
    }

    /** One method with a subscription for each of the names in a property. */
    @EnableJms
    static class SeveralSubscriptions implements MessageListener {
        @Bean
        static JmsListenerConfigurer endpoints(
                MessageListener listener, @Value("${queue}") String topic, @Value("${names}") String[] names) {
            return registrar -> {
                for (String name : names) {
                    SimpleJmsListenerEndpoint endpoint = new SimpleJmsListenerEndpoint();
                    endpoint.setId(name);
                    endpoint.setDestination(topic);
                    endpoint.setSubscription(name);
                    endpoint.setMessageListener(listener);
                    registrar.registerEndpoint(
                            endpoint, TwoTopics.durable(new ActiveMQConnectionFactory(URL), topic + name));
                }
            };
        }

        @LeaderOnly
        @Override
        public void onMessage(jakarta.jms.Message message) {}
    }

    private SpringApplicationBuilder subscribing(String names) {
        return application(SeveralSubscriptions.class).properties("queue=" + queue, "names=" + names);
    }

    @Test
    void subscriptionsOfOneMethod_canBeAddedAndRemoved_butNotReplaced() throws Exception {
        for (String names : List.of("b", "a,b", "a,b,c", "b")) {
            ConfigurableApplicationContext version = run(subscribing(names));
            awaitConnected(queue + "b");
            version.close();
        }
        assertThat(startupFailure(subscribing("b,d"))).contains("same client ID");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'a'", "'b'"})
    void unreadableRecord_doesNotSkipTheCheckOfAnotherSubscription(String unreadable) throws Exception {
        run(subscribing("a,b")).close();
        ZooKeeper client = closeLater(new ZooKeeper(ensemble.connectString(), 10_000, event -> {}));
        List<ACL> adminOnly = Collections.singletonList(new ACL(ZooDefs.Perms.ADMIN, ZooDefs.Ids.ANYONE_ID_UNSAFE));
        for (String name : client.getChildren(path, false)) {
            if (name.startsWith("subscription.")
                    && new String(client.getData(path + "/" + name, false, null), UTF_8).endsWith(unreadable)) {
                client.setACL(path + "/" + name, adminOnly, -1);
            }
        }

        assertThat(startupFailure(subscribing("c,d"))).contains("same client ID");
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
        assertThat(nonDaemonThreads()).as("keeps a follower running").contains("matriarch-listener-onMessage");
        rival.close();
        journal.await("handled");
    }
}

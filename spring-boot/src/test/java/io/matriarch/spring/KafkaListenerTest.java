package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.ReleaseTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.ClassUtils;
import org.springframework.util.backoff.FixedBackOff;

/** Runs {@code @KafkaListener} against a Kafka broker, with an error handler that gives up on a record at its first failure. */
@ReleaseTier
class KafkaListenerTest extends BrokerFixture {
    private static ChildProcess broker;
    private static String address;

    @BeforeAll
    static void startBroker(@TempDir Path directory) throws IOException {
        assumeTrue(ClassUtils.isPresent("kafka.Kafka", null), "requires the broker, which -Prelease-tier adds");
        int port = FreePorts.next();
        address = "127.0.0.1:" + port;
        String controller = "127.0.0.1:" + FreePorts.next();
        List<String> settings = List.of(
                "process.roles=broker,controller",
                "node.id=1",
                "listeners=PLAINTEXT://" + address + ",CONTROLLER://" + controller,
                "controller.listener.names=CONTROLLER",
                "controller.quorum.voters=1@" + controller,
                "log.dirs=" + directory.resolve("data"),
                "offsets.topic.replication.factor=1",
                "offsets.topic.num.partitions=1",
                "group.initial.rebalance.delay.ms=0");
        String config =
                Files.write(directory.resolve("server.properties"), settings).toString();
        try (ChildProcess format = kafka("kafka.tools.StorageTool")
                .arguments("format", "-t", Uuid.randomUuid().toString(), "-c", config)
                .outputTo(directory.resolve("format.log"))
                .start()) {
            assertThat(format.awaitExit(BROKER_TIMEOUT)).as(format::output).isZero();
        }
        broker = kafka("kafka.Kafka")
                .arguments(config)
                .outputTo(directory.resolve("broker.log"))
                .start();
        awaitPort(broker, port);
    }

    private static ProcessCommand kafka(String main) {
        return ProcessCommand.java(
                System.getProperty("java.class.path"), main, List.of("-XX:TieredStopAtLevel=1", "-Xmx512m"));
    }

    @AfterAll
    static void stopBroker() {
        if (broker != null) {
            broker.close();
        }
    }

    @EnableKafka
    static class OrderListener {
        @Autowired
        Orders orders;

        @Bean
        static ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
                Orders orders, Journal journal, @Value("${instance-id:}") String instanceId) {
            Map<String, Object> config = new HashMap<>(
                    Map.of("bootstrap.servers", address, "auto.offset.reset", "earliest", "enable.auto.commit", true));
            if (!instanceId.isEmpty()) {
                config.put("group.instance.id", instanceId);
            }
            ConcurrentKafkaListenerContainerFactory<String, String> factory =
                    new ConcurrentKafkaListenerContainerFactory<>();
            factory.setConsumerFactory(
                    new DefaultKafkaConsumerFactory<>(config, new StringDeserializer(), new StringDeserializer()));
            factory.setCommonErrorHandler(
                    new DefaultErrorHandler((order, failure) -> journal.add("dead letter"), new FixedBackOff(0, 0)));
            factory.setRecordFilterStrategy(order -> {
                orders.received(order.value());
                return false;
            });
            return factory;
        }

        @LeaderOnly
        @KafkaListener(topics = "${queue}", groupId = "${queue}")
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
        Map<String, Object> config = Map.of("bootstrap.servers", address);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            assertThat(producer.send(new ProducerRecord<>(queue, order))).succeedsWithin(TIMEOUT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "leader"})
    void partitionAddedBeforeAHandover_isConsumed(String instanceId) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", address);
        SpringApplicationBuilder[] instances = Stream.of("first", "second")
                .map(name -> application(consumer(), Orders.class, Guarded.class)
                        .properties("queue=" + queue, "instance=" + name, "instance-id=" + instanceId))
                .toArray(SpringApplicationBuilder[]::new);
        send("0");
        ConfigurableApplicationContext first = run(instances[0]);
        journal.await("first 0");
        run(instances[1]);
        try (Admin admin = Admin.create(config)) {
            admin.createPartitions(Map.of(queue, NewPartitions.increaseTo(2)))
                    .all()
                    .get();
        }
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            assertThat(producer.send(new ProducerRecord<>(queue, 1, "key", "added")))
                    .succeedsWithin(TIMEOUT);
        }

        first.close();

        journal.await("second added");
    }
}

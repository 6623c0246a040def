package app;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;

/** A Kafka broker with a producer for the topic {@code orders}. The arguments are the addresses of the broker and its controller. */
public final class KafkaBroker {
    private static final int PARTITIONS = 3;

    public static void main(String[] arguments) throws Exception {
        String file = Files.write(
                        Path.of("kafka.properties"),
                        List.of(
                                "process.roles=broker,controller",
                                "node.id=1",
                                "listeners=PLAINTEXT://" + arguments[0] + ",CONTROLLER://" + arguments[1],
                                "controller.listener.names=CONTROLLER",
                                "controller.quorum.voters=1@" + arguments[1],
                                "log.dirs=kafka-data",
                                "log.cleaner.enable=false",
                                "offsets.topic.replication.factor=1",
                                "offsets.topic.num.partitions=1"))
                .toString();
        StorageTool.execute(new String[] {"format", "-t", Uuid.randomUuid().toString(), "-c", file}, System.out);
        new KafkaRaftServer(KafkaConfig.fromProps(Utils.loadProps(file)), Time.SYSTEM).startup();
        Map<String, Object> client = Map.of("bootstrap.servers", arguments[0]);
        Admin admin = Admin.create(client);
        admin.createTopics(List.of(new NewTopic("orders", PARTITIONS, (short) 1))).all().get();
        var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
        Producer.run(message -> producer.send(new ProducerRecord<>("orders", message, message)).get(), () -> lag(admin));
    }

    private static long lag(Admin admin) throws Exception {
        var committed = admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata().get();
        long lag = 0;
        for (int i = 0; i < PARTITIONS; i++) {
            TopicPartition partition = new TopicPartition("orders", i);
            lag += admin.listOffsets(Map.of(partition, OffsetSpec.latest())).partitionResult(partition).get().offset();
            lag -= committed.get(partition) == null ? 0 : committed.get(partition).offset();
        }
        return lag;
    }
}

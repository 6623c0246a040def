package io.matriarch.compat.products;

import com.fasterxml.jackson.databind.JsonNode;
import io.matriarch.compat.Clients;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/** Three Kafka brokers in ZooKeeper mode. Each batch is a new topic, which only a working controller can bring online. */
final class KafkaCluster implements Product {
    private final Map<String, String> brokers = new TreeMap<>();
    private final Map<String, Integer> batchSizes = new HashMap<>();
    private final ProductProcesses processes;
    private final String connectString;
    private final ZKClientConfig clientConfig;

    KafkaCluster(ProductProcesses processes, String connectString, ZKClientConfig clientConfig) {
        this.clientConfig = clientConfig;
        this.processes = processes;
        this.connectString = connectString;
    }

    @Override
    public void start() throws IOException {
        for (String id : List.of("1", "2", "3")) {
            brokers.put(id, "127.0.0.1:" + FreePorts.next());
            Path config =
                    processes.write("broker" + id + ".properties", """
                    broker.id=%1$s
                    log.dirs=broker%1$s
                    listeners=PLAINTEXT://%2$s
                    zookeeper.connect=%3$s
                    min.insync.replicas=2
                    auto.create.topics.enable=false
                    log.cleaner.enable=false
                    offsets.topic.num.partitions=1
                    offsets.topic.replication.factor=2
                    """.formatted(id, brokers.get(id), connectString));
            processes.start("broker" + id, processes.java("kafka.Kafka").arguments(config.toString()));
        }
        for (String id : brokers.keySet()) {
            processes.await("broker " + id).until(() -> znode("/brokers/ids/" + id)
                    .isPresent());
        }
    }

    @Override
    public Optional<String> leader() throws Exception {
        return znode("/controller")
                .map(controller -> controller.required("brokerid").asText());
    }

    @Override
    public void write(String batch, List<String> records) throws Exception {
        // The first replica leads the partition, so killing the controller also moves every partition.
        String controller = leader().orElseThrow();
        String replicas = brokers.keySet().stream()
                .sorted(Comparator.comparing(id -> !id.equals(controller)))
                .collect(Collectors.joining(":"));
        processes.run(tool("org.apache.kafka.tools.TopicCommand", batch)
                .arguments("--create", "--replica-assignment", replicas));
        processes.run(tool("kafka.tools.ConsoleProducer", batch)
                .arguments("--sync", "--timeout", "0", "--request-required-acks", "all")
                .arguments("--request-timeout-ms", "30000", "--message-send-max-retries", "100")
                .inputFrom(processes.write(batch + ".txt", String.join("\n", records))));
        batchSizes.put(batch, records.size());
    }

    @Override
    public List<String> read(String batch) {
        return processes.run(tool("org.apache.kafka.tools.consumer.ConsoleConsumer", batch)
                .arguments("--partition", "0", "--offset", "earliest", "--timeout-ms", "60000")
                .arguments("--max-messages", String.valueOf(batchSizes.get(batch))));
    }

    @Override
    public void kill(String node) {
        processes.kill("broker" + node);
        brokers.remove(node);
    }

    private ProcessCommand tool(String mainClass, String topic) {
        return processes
                .java(mainClass)
                .arguments("--bootstrap-server", String.join(",", brokers.values()), "--topic", topic);
    }

    private Optional<JsonNode> znode(String path) throws Exception {
        ZooKeeper client = Clients.connect(connectString, clientConfig, event -> {});
        try {
            return Optional.of(JsonEndpoint.JSON.readTree(client.getData(path, false, null)));
        } catch (KeeperException.NoNodeException absent) {
            return Optional.empty();
        } finally {
            Clients.close(client);
        }
    }
}

package io.matriarch.compat.products;

import io.matriarch.compat.Clients;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.server.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import tools.jackson.databind.JsonNode;

/** Three Kafka brokers in ZooKeeper mode. Each batch is a new topic, which only a working controller can bring online. */
final class KafkaCluster implements MovableProduct {
    private static final String LOAD = "load";
    private static final Pattern ACKNOWLEDGED = Pattern.compile("producer_send_success.*\"value\":\"(\\d+)\"");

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
            startBroker(id, connectString);
        }
        brokers.keySet().forEach(this::awaitBroker);
    }

    private void startBroker(String id, String servers) throws IOException {
        Path config = processes.write("broker" + id + ".properties", """
                broker.id=%1$s
                log.dirs=broker%1$s
                listeners=PLAINTEXT://%2$s
                zookeeper.connect=%3$s
                min.insync.replicas=2
                auto.create.topics.enable=false
                log.cleaner.enable=false
                offsets.topic.num.partitions=1
                offsets.topic.replication.factor=2
                """.formatted(id, brokers.get(id), servers));
        processes.start("broker" + id, processes.java("kafka.Kafka").arguments(config.toString()));
    }

    private void awaitBroker(String id) {
        processes.await("broker " + id).until(() -> znode(registry() + "/" + id).isPresent());
    }

    @Override
    public String registry() {
        return "/brokers/ids";
    }

    @Override
    public void moveLastNode(String servers) throws IOException {
        processes.stop("broker3");
        startBroker("3", servers);
        awaitBroker("3");
    }

    @Override
    public Load startLoad() {
        processes.run(tool("org.apache.kafka.tools.TopicCommand", LOAD)
                .arguments("--create", "--replica-assignment", "3:1:2"));
        processes.start(
                LOAD,
                tool("org.apache.kafka.tools.VerifiableProducer", LOAD)
                        .arguments("--throughput", "10", "--acks", "-1"));
        return new ProducerLoad();
    }

    private final class ProducerLoad implements Load {
        @Override
        public List<String> acknowledged() throws IOException {
            return ACKNOWLEDGED
                    .matcher(Files.readString(processes.log(LOAD), StandardCharsets.ISO_8859_1))
                    .results()
                    .map(event -> event.group(1))
                    .toList();
        }

        /** The consumer exits after its timeout. */
        @Override
        public List<String> stored() {
            return processes.run(consumer(LOAD).arguments("--timeout-ms", "20000"));
        }

        @Override
        public void close() {
            processes.kill(LOAD);
        }
    }

    @Override
    public Optional<String> leader() throws Exception {
        return znode("/controller")
                .map(controller -> controller.required("brokerid").asString());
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
        return processes.run(consumer(batch)
                .arguments("--timeout-ms", "60000", "--max-messages", String.valueOf(batchSizes.get(batch))));
    }

    private ProcessCommand consumer(String topic) {
        return tool("org.apache.kafka.tools.consumer.ConsoleConsumer", topic)
                .arguments("--partition", "0", "--offset", "earliest");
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
            return Optional.of(Json.MAPPER.readTree(client.getData(path, false, null)));
        } catch (KeeperException.NoNodeException absent) {
            return Optional.empty();
        } finally {
            Clients.close(client);
        }
    }
}

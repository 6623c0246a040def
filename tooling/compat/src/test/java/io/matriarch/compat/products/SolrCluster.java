package io.matriarch.compat.products;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.server.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import tools.jackson.databind.JsonNode;

/** Two SolrCloud nodes, each with a replica of the only shard. */
final class SolrCluster implements MovableProduct {
    private static final String NODE_CONFIG = """
            <solr>
              <solrcloud>
                <str name="host">127.0.0.1</str>
                <int name="hostPort">${hostPort}</int>
                <str name="hostContext">solr</str>
                <int name="zkClientTimeout">${zkClientTimeout:15000}</int>
              </solrcloud>
            </solr>
            """;
    private static final String COLLECTION_CONFIG = """
            <config>
              <luceneMatchVersion>LATEST</luceneMatchVersion>
              <schemaFactory class="ClassicIndexSchemaFactory"/>
              <updateHandler class="solr.DirectUpdateHandler2"><updateLog/></updateHandler>
              <requestHandler name="/select" class="solr.SearchHandler"/>
            </config>
            """;
    private static final String SCHEMA = """
            <schema name="records" version="1.7">
              <fieldType name="string" class="solr.StrField"/>
              <fieldType name="long" class="solr.LongPointField"/>
              <field name="id" type="string"/>
              <field name="batch" type="string"/>
              <field name="_version_" type="long"/>
              <uniqueKey>id</uniqueKey>
            </schema>
            """;

    private final NavigableMap<String, JsonEndpoint> nodes = new TreeMap<>();
    private final ProductProcesses processes;
    private final String connectString;

    SolrCluster(ProductProcesses processes, String connectString) {
        this.processes = processes;
        this.connectString = connectString;
    }

    @Override
    public void start() throws Exception {
        for (int i = 1; i <= 2; i++) {
            int port = FreePorts.next();
            nodes.put("solr-" + port, new JsonEndpoint(port));
            startNode("solr-" + port, connectString);
        }
        for (JsonEndpoint node : nodes.values()) {
            processes
                    .await("two live nodes")
                    .until(() -> status(node).path("live_nodes").size() == 2);
        }
        anyNode().post("/solr/admin/configs?action=UPLOAD&name=records", "application/octet-stream", configSet());
        anyNode()
                .get("/solr/admin/collections?action=CREATE&name=records&collection.configName=records"
                        + "&numShards=1&replicationFactor=2&waitForFinalState=true");
    }

    private void startNode(String name, String servers) throws IOException {
        String home =
                processes.write(name + "/solr.xml", NODE_CONFIG).getParent().toString();
        processes.start(
                name,
                processes
                        .java(
                                SolrNode.class.getName(),
                                "-DzkHost=" + servers,
                                "-Dsolr.install.dir=" + home,
                                "-Dlog4j2.level=INFO")
                        .arguments(home, String.valueOf(nodes.get(name).port())));
    }

    @Override
    public String registry() {
        return "/live_nodes";
    }

    @Override
    public void moveLastNode(String servers) throws IOException {
        processes.stop(nodes.lastKey());
        startNode(nodes.lastKey(), servers);
        awaitHealthy();
        // A restarted node is healthy before its replica has started to recover.
        // An update during the recovery can leave the replica active, but without updates until it has recovered again.
        processes
                .await("two active replicas that get updates")
                .until(() -> isReplicating()
                        && status(anyNode())
                                .at("/collections/records/shards/shard1/replicas")
                                .findValuesAsString("state")
                                .equals(List.of("active", "active")));
    }

    private boolean isReplicating() throws IOException, InterruptedException {
        JsonNode response =
                anyNode().post("/solr/records/update", "application/json", documents("probe", List.of("probe")));
        return response.at("/responseHeader/rf").asInt() == nodes.size();
    }

    @Override
    public Load startLoad() {
        return new UpdateLoad();
    }

    private final class UpdateLoad implements Load {
        private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        private final List<String> acknowledged = new CopyOnWriteArrayList<>();
        private int sent;

        @SuppressWarnings("FutureReturnValueIgnored") // the test waits for acknowledged records
        UpdateLoad() {
            thread.scheduleWithFixedDelay(this::send, 0, 200, TimeUnit.MILLISECONDS);
        }

        private void send() {
            String id = "load-" + sent++;
            try {
                anyNode().post("/solr/records/update", "application/json", documents("load", List.of(id)));
                acknowledged.add(id);
            } catch (IOException rejected) {
                // Solr rejects updates while it is disconnected from the ensemble.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public List<String> acknowledged() {
            return List.copyOf(acknowledged);
        }

        @Override
        public List<String> stored() throws Exception {
            anyNode().get("/solr/records/update?commit=true");
            return read("load");
        }

        @Override
        public void close() {
            thread.shutdownNow();
        }
    }

    @Override
    public Optional<String> leader() throws Exception {
        for (JsonNode replica : status(anyNode()).at("/collections/records/shards/shard1/replicas")) {
            if (replica.path("leader").asBoolean()
                    && replica.path("state").asString().equals("active")) {
                return Optional.of("solr-"
                        + URI.create(replica.required("base_url").asString()).getPort());
            }
        }
        return Optional.empty();
    }

    /** A node is healthy once it has reconnected to the ensemble. */
    private void awaitHealthy() {
        for (JsonEndpoint node : nodes.values()) {
            processes
                    .await("a healthy node")
                    .until(
                            () -> node.get("/solr/admin/info/health?requireHealthyCores=true")
                                    .path("status")
                                    .asString(),
                            "OK"::equals);
        }
    }

    private static byte[] documents(String batch, List<String> records) throws IOException {
        return Json.MAPPER.writeValueAsBytes(
                records.stream().map(id -> Map.of("id", id, "batch", batch)).toList());
    }

    @Override
    public void write(String batch, List<String> records) throws Exception {
        awaitHealthy();
        JsonNode response =
                anyNode().post("/solr/records/update?commit=true", "application/json", documents(batch, records));
        assertThat(response.at("/responseHeader/rf").asInt())
                .as("replicas in %s", response)
                .isEqualTo(nodes.size());
    }

    @Override
    public List<String> read(String batch) throws Exception {
        return anyNode()
                .get("/solr/records/select?rows=100000&q=batch:" + batch)
                .at("/response/docs")
                .findValuesAsString("id");
    }

    @Override
    public void kill(String node) {
        processes.kill(node);
        nodes.remove(node);
    }

    private JsonEndpoint anyNode() {
        return nodes.values().iterator().next();
    }

    private static JsonNode status(JsonEndpoint node) throws Exception {
        return node.get("/solr/admin/collections?action=CLUSTERSTATUS").path("cluster");
    }

    private static byte[] configSet() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("solrconfig.xml"));
            zip.write(COLLECTION_CONFIG.getBytes(UTF_8));
            zip.putNextEntry(new ZipEntry("schema.xml"));
            zip.write(SCHEMA.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }
}

package io.matriarch.compat.products;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.compat.Clients;
import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleProcess;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Kills the ensemble's leader and then a product's own leader, and checks that the product keeps every acknowledged record.
 *
 * <p>That leader is the controller, shard leader or active NameNode. The product must fail over, accept new writes and return all
 * acknowledged data.
 */
@Timeout(900)
class ProductsMatrix {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final int RECORDS = 20;

    @Test
    void productFailsOver_acceptsWrites_andKeepsAcknowledgedRecords() throws Exception {
        String name = System.getProperty("product.name", "");
        String libraries = System.getProperty("product.libraries", "");
        assumeTrue(!name.isEmpty() && !libraries.isEmpty(), "run bin/release-check products-all, which downloads them");
        EnsembleProcess ensemble = SERVERS.start(name, Collections.nCopies(3, Servers.underTest()));
        Path directory = ensemble.server(1).directory().resolveSibling("product");
        try (ProductProcesses processes = new ProductProcesses(Path.of(libraries), directory, List.of())) {
            Product product = switch (name) {
                case "kafka" -> new KafkaCluster(processes, ensemble.connectString(), new ZKClientConfig());
                case "solr" -> new SolrCluster(processes, ensemble.connectString());
                case "hdfs" -> new HdfsCluster(processes, ensemble.connectString());
                default ->
                    throw new IllegalArgumentException(
                            "Invalid product.name '" + name + "': expected kafka, solr or hdfs");
            };
            product.start();
            processes.await("a leader").until(product::leader, Optional::isPresent);
            product.write("first", records("first"));

            ensemble.leader().kill();
            ensemble.awaitServing(Clients.SERVING_BOUND);
            product.write("second", records("second"));

            String killed = processes
                    .await("a leader")
                    .until(product::leader, Optional::isPresent)
                    .orElseThrow();
            product.kill(killed);
            String successor = processes
                    .await("a successor of " + killed)
                    .until(() -> product.leader().orElse(killed), leader -> !leader.equals(killed));
            product.write("third", records("third"));

            for (String batch : List.of("first", "second", "third")) {
                assertThat(product.read(batch))
                        .as("the %s batch", batch)
                        .containsExactlyInAnyOrderElementsOf(records(batch));
            }
            System.out.println(name + " failed over from " + killed + " to " + successor);
        }
    }

    static List<String> records(String batch) {
        return IntStream.range(0, RECORDS).mapToObj(i -> batch + "-" + i).toList();
    }
}

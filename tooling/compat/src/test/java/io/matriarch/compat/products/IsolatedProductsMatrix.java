package io.matriarch.compat.products;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.compat.Clients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs Kafka and Solr on one ensemble from {@code init}, each with only its certificate and a chroot. Both must keep their records when the
 * leader is killed, and neither may reach the znodes of the other, although they have open ACLs.
 */
@Timeout(900)
class IsolatedProductsMatrix {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void kafkaAndSolrShareAnEnsemble_andCannotReachEachOthersZnodes() throws Exception {
        String libraries = System.getProperty("products.directory", "");
        assumeTrue(!libraries.isEmpty(), "run bin/release-check products, which downloads them");
        try (ProvisionedEnsemble ensemble = new ProvisionedEnsemble(directory)) {
            ensemble.deploy(Path.of(System.getProperty("products.tarball")));
            String servers = ensemble.connectString();
            Path kafkaSettings = ensemble.addApp("kafka");
            Path solrSettings = ensemble.addApp("solr");
            try (ProductProcesses brokers = processes(libraries, "kafka", kafkaSettings);
                    ProductProcesses nodes = processes(libraries, "solr", solrSettings)) {
                List<Product> products = List.of(
                        new KafkaCluster(brokers, servers + "/kafka", new ZKClientConfig(kafkaSettings)),
                        new SolrCluster(nodes, servers + "/solr"));
                for (Product product : products) {
                    product.start();
                    brokers.await("a leader").until(product::leader, Optional::isPresent);
                    product.write("first", ProductsMatrix.records("first"));
                }
                ensemble.killLeader();
                for (Product product : products) {
                    product.write("second", ProductsMatrix.records("second"));
                    for (String batch : List.of("first", "second")) {
                        assertThat(product.read(batch))
                                .containsExactlyInAnyOrderElementsOf(ProductsMatrix.records(batch));
                    }
                }
                ZooKeeper kafka = Clients.connect(servers, new ZKClientConfig(kafkaSettings), event -> {});
                ZooKeeper solr = Clients.connect(servers, new ZKClientConfig(solrSettings), event -> {});
                try {
                    assertPrivate(kafka, "/kafka", "/kafka/brokers/topics/second", solr);
                    assertPrivate(solr, "/solr", "/solr/collections/records/state.json", kafka);
                } finally {
                    Clients.close(kafka);
                    Clients.close(solr);
                }
            }
        }
    }

    /** Passes each line of the application's client.properties as a system property. */
    private ProductProcesses processes(String libraries, String name, Path settings) throws IOException {
        List<String> options = Files.readAllLines(settings).stream()
                .filter(line -> line.startsWith("zookeeper."))
                .map(line -> "-D" + line)
                .toList();
        return new ProductProcesses(Path.of(libraries, name, "lib"), directory.resolve(name), options);
    }

    private static void assertPrivate(ZooKeeper owner, String root, String openZnode, ZooKeeper other)
            throws Exception {
        assertThat(owner.getACL(openZnode, null)).isEqualTo(ZooDefs.Ids.OPEN_ACL_UNSAFE);
        for (String path : ZKUtil.listSubTreeBFS(owner, root)) {
            List<ThrowingCallable> requests = List.of(
                    () -> other.exists(path, false),
                    () -> other.getData(path, false, null),
                    () -> other.getChildren(path, false),
                    () -> other.setData(path, null, -1),
                    () -> other.setACL(path, ZooDefs.Ids.OPEN_ACL_UNSAFE, -1),
                    () -> other.create(path + "/new", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                    () -> other.delete(path, -1));
            requests.forEach(
                    request -> assertThatThrownBy(request, path).isInstanceOf(KeeperException.NoAuthException.class));
        }
    }
}

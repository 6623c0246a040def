package io.matriarch.compat.products;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.compat.Adoption;
import io.matriarch.compat.Clients;
import io.matriarch.compat.Servers;
import io.matriarch.compat.Writer;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FourLetterWord;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Takes a ZooKeeper ensemble through the four steps of {@code adopt} and back, while Kafka or Solr runs on it under load.
 *
 * <p>One node of the product uses only the observer from step 2 until that step is rolled back. No acknowledged record may be lost, and no
 * session, except that of this node when it moves.
 */
@Timeout(1500)
class ProductMigrationMatrix {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    /** The default of Solr's own solr.xml. */
    private static final String SOLR_TIMEOUT = "-DzkClientTimeout=30000";

    private final List<String> batches = new ArrayList<>();

    @Test
    void fourStepsAndBack_loseNoRecordAndNoSession() throws Exception {
        String name = System.getProperty("product.name", "");
        String libraries = System.getProperty("product.libraries", "");
        assumeTrue(!name.isEmpty() && !libraries.isEmpty(), "run bin/release-check products-all, which downloads them");
        EnsembleProcess ensemble = SERVERS.start(name, Collections.nCopies(3, Flavor.APACHE));
        Path directory = ensemble.server(1).directory().resolveSibling("product");
        try (ProductProcesses processes = new ProductProcesses(Path.of(libraries), directory, List.of(SOLR_TIMEOUT));
                Writer writer = new Writer(ensemble.connectString(), "/written", Duration.ofMillis(50));
                Adoption adoption = new Adoption(ensemble, () -> Adoption.awaitWrites(List.of(writer)))) {
            MovableProduct product = switch (name) {
                case "kafka" -> new KafkaCluster(processes, ensemble.connectString(), new ZKClientConfig());
                case "solr" -> new SolrCluster(processes, ensemble.connectString());
                default ->
                    throw new IllegalArgumentException("Invalid product.name '" + name + "': expected kafka or solr");
            };
            product.start();
            processes.await("a leader").until(product::leader, Optional::isPresent);
            MovableProduct.Load load = product.startLoad();
            try (load) {
                thereAndBack(new Cluster(ensemble, processes, product, load), adoption);
            }
            List<String> acknowledged = load.acknowledged();
            assertThat(new HashSet<>(load.stored())).containsAll(acknowledged);
            for (String batch : batches) {
                assertThat(product.read(batch)).containsExactlyInAnyOrderElementsOf(ProductsMatrix.records(batch));
            }
            System.out.println(name + " kept " + acknowledged.size() + " acknowledged records");
        }
    }

    private void thereAndBack(Cluster cluster, Adoption adoption) throws Exception {
        Set<Long> original = cluster.sessions();
        cluster.awaitLoad();
        adoption.follow();
        InetSocketAddress observer = adoption.serveReads();
        assertThat(cluster.sessions()).isEqualTo(original);

        long moved = cluster.move(observer.getHostString() + ":" + observer.getPort());
        Set<Long> sessions = cluster.sessions();
        assertThat(requestsOf(moved, observer))
                .as("requests that the observer has served")
                .isGreaterThan(20);
        adoption.changeLeader();
        check(cluster, "observer", sessions);

        adoption.vote();
        adoption.forceVoterToLead();
        check(cluster, "vote", sessions);

        adoption.allServers();
        check(cluster, "all", sessions);

        adoption.rollBackServers();
        assertThat(cluster.sessions()).isEqualTo(sessions);
        cluster.processes.await("the node on the observer").until(() -> requestsOf(moved, observer) > 0);

        cluster.move(cluster.ensemble.connectString());
        sessions = cluster.sessions();
        adoption.removeObserver();
        check(cluster, "back", sessions);
    }

    /** Writes a batch, which unlike the load needs the ensemble: Kafka creates a topic, and Solr checks each node's connection. */
    private void check(Cluster cluster, String batch, Set<Long> sessions) throws Exception {
        cluster.product.write(batch, ProductsMatrix.records(batch));
        batches.add(batch);
        cluster.awaitLoad();
        assertThat(cluster.sessions()).as("the sessions at '%s'", batch).isEqualTo(sessions);
    }

    /** Returns the number of requests on the session's connection to a server; 0 if it has none. */
    private static long requestsOf(long session, InetSocketAddress server) throws IOException {
        Matcher connection = Pattern.compile("recved=(\\d+),.*sid=0x" + Long.toHexString(session) + ",")
                .matcher(FourLetterWord.send(server, "cons", ProductProcesses.TIMEOUT));
        return connection.find() ? Long.parseLong(connection.group(1)) : 0;
    }

    private record Cluster(
            EnsembleProcess ensemble, ProductProcesses processes, MovableProduct product, MovableProduct.Load load) {

        void awaitLoad() throws Exception {
            int before = load.acknowledged().size();
            processes
                    .await("acknowledged records")
                    .until(() -> load.acknowledged().size() >= before + 10);
        }

        /** Moves a node, and returns its new session. The others must keep theirs. */
        long move(String connectString) throws Exception {
            Set<Long> before = sessions();
            product.moveLastNode(connectString);
            Set<Long> added = sessions();
            assertThat(added).hasSameSizeAs(before);
            added.removeAll(before);
            assertThat(added).hasSize(1);
            return added.iterator().next();
        }

        /** Returns the session of each registered node. */
        Set<Long> sessions() throws Exception {
            ZooKeeper client = Clients.connect(ensemble.connectString(), event -> {});
            try {
                Set<Long> sessions = new HashSet<>();
                for (String node : client.getChildren(product.registry(), false)) {
                    sessions.add(client.exists(product.registry() + "/" + node, false)
                            .getEphemeralOwner());
                }
                assertThat(sessions).hasSizeGreaterThan(1);
                return sessions;
            } finally {
                Clients.close(client);
            }
        }
    }
}

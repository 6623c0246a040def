package io.matriarch.compat.fault;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.Clients;
import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A sample of the 4,096 combinations of three servers and four corrupted records, on real processes of Matriarch and of ZooKeeper.
 * {@code -Dfaults.combinations=N} sets its size and {@code -Dfaults.seed=N} draws it. The simulator runs all combinations.
 *
 * <p>The default is 100 combinations. Both implementations run the same ones.
 */
@Timeout(7_200)
class CorruptRecordFaults {
    private static final int SAMPLE = Integer.getInteger("faults.combinations", 100);
    private static final long SEED = Long.getLong("faults.seed", 1);
    private static final int RECORDS = 4;
    private static final int EXIT_STORAGE = 10;

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private enum Outcome {
        RECOVERED,
        SERVERS_DOWN,
        UNAVAILABLE,
        LOST_DATA
    }

    @Test
    void matriarchRecoversWheneverEachRecordHasAnIntactCopy() throws Exception {
        Map<String, Integer> outcomes = run(Servers.underTest());

        assertThat(outcomes.keySet()).isSubsetOf("recoverable RECOVERED", "unrecoverable UNAVAILABLE");
    }

    @Test
    void zooKeeperRunsTheSameCombinations() throws Exception {
        Map<String, Integer> outcomes = run(Flavor.APACHE);

        assertThat(outcomes.keySet()).as("the corruption takes effect").contains("unrecoverable UNAVAILABLE");
    }

    private static Map<String, Integer> run(Flavor flavor) throws Exception {
        Map<String, Integer> outcomes = new TreeMap<>();
        try (EnsembleProcess ensemble = SERVERS.create(
                "corrupt-" + flavor,
                Collections.nCopies(3, flavor),
                options -> options.withSetting("preAllocSize", "64"))) {
            List<DataDirectory> directories = fill(ensemble);
            Random random = new Random(SEED);
            for (int run = 0; run < SAMPLE; run++) {
                int combination = random.nextInt(1 << (3 * RECORDS));
                corrupt(directories, combination, random);
                boolean isRecoverable = (combination & (combination >> RECORDS) & (combination >> (2 * RECORDS))) == 0;
                Outcome outcome = start(ensemble);
                if (outcome == Outcome.UNAVAILABLE && flavor != Flavor.APACHE) {
                    for (ServerProcess server : ensemble.servers()) {
                        assertThat(server.awaitOwnEnd(Addresses.START_BOUND)).isEqualTo(EXIT_STORAGE);
                        assertThat(server.logTail()).containsPattern("record 0x[0-9a-f]+ is needed. No other server");
                    }
                }
                ensemble.running().forEach(ServerProcess::kill);
                outcomes.merge((isRecoverable ? "recoverable " : "unrecoverable ") + outcome, 1, Integer::sum);
            }
        }
        System.out.println("corrupted records, " + flavor.label() + ", seed " + SEED + ": " + outcomes);
        return outcomes;
    }

    /** Leaves four creates as the last records of every log. */
    private static List<DataDirectory> fill(EnsembleProcess ensemble) throws Exception {
        ensemble.startAll(Addresses.START_BOUND);
        ZooKeeper zk = Clients.connect(ensemble.connectString());
        for (int record = 0; record < RECORDS; record++) {
            zk.create("/r" + record, new byte[20], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        for (ServerProcess server : ensemble.servers()) {
            await().atMost(Addresses.START_BOUND).until(() -> {
                DataDirectory files = DataDirectory.of(server.directory().resolve("data"));
                return files.named("log.").size() == 1
                        && files.recordOffsets(files.named("log.").get(0)).size() == RECORDS + 2;
            });
        }
        ensemble.running().forEach(ServerProcess::kill);
        Clients.close(zk);
        List<DataDirectory> directories = new ArrayList<>();
        for (ServerProcess server : ensemble.servers()) {
            directories.add(DataDirectory.of(server.directory().resolve("data")));
        }
        return directories;
    }

    /** Flips one bit in the payload of each copy whose bit is set in {@code combination}. */
    private static void corrupt(List<DataDirectory> directories, int combination, Random random) throws IOException {
        for (int server = 0; server < directories.size(); server++) {
            DataDirectory files = directories.get(server);
            String log = files.named("log.").get(0);
            List<Integer> offsets = files.recordOffsets(log);
            byte[] bytes = files.bytes(log);
            for (int record = 0; record < RECORDS; record++) {
                if ((combination & (1 << (server * RECORDS + record))) != 0) {
                    bytes[offsets.get(record + 1) + 12 + random.nextInt(64)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                }
            }
            files.restore();
            files.write(log, bytes);
        }
    }

    /** Starts all servers, and waits until those that still run all serve, or are not a quorum. */
    private static Outcome start(EnsembleProcess ensemble) throws Exception {
        ensemble.startAll();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> ensemble.running().size() < 2
                        || ensemble.running().stream()
                                .allMatch(server -> server.status().isPresent()));
        if (ensemble.running().size() < 2) {
            return Outcome.UNAVAILABLE;
        }
        for (ServerProcess server : ensemble.running()) {
            ZooKeeper zk = Clients.connect(server.connectString());
            try {
                if (!zk.getChildren("/", false).containsAll(List.of("r0", "r1", "r2", "r3"))) {
                    return Outcome.LOST_DATA;
                }
            } finally {
                Clients.close(zk);
            }
        }
        return ensemble.running().size() == 3 ? Outcome.RECOVERED : Outcome.SERVERS_DOWN;
    }
}

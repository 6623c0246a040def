package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.ensemble.ServerStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;

/** Ensembles with servers of ZooKeeper 3.4.14 among ours, and what is asked of them all. */
final class Release34 {
    static final Duration BOUND = Duration.ofSeconds(60);
    private static final int WRITTEN_IN_EACH_STEP = 20;

    private Release34() {}

    /** Lays it out; all hold elections by {@code algorithm}. */
    static EnsembleProcess create(Servers servers, String name, String algorithm, List<Flavor> flavors) {
        return servers.create(
                name + "-" + algorithm,
                flavors,
                options -> options.withSetting("electionAlg", algorithm)
                        .withSetting("tickTime", "1000")
                        // Else what 3.4 does not know would be refused for another reason.
                        .withSetting("extendedTypesEnabled", "true")
                        // Compat: a server of 3.4 may never have taken a snapshot.
                        .withSetting("snapshot.trust.empty", "true")
                        .withApacheLibrary(Path.of("target", "apache", "3.4.14")));
    }

    /** The same, and starts it. */
    static EnsembleProcess start(Servers servers, String name, String algorithm, List<Flavor> flavors) {
        EnsembleProcess ensemble = create(servers, name, algorithm, flavors);
        ensemble.startAll(BOUND);
        return ensemble;
    }

    static void awaitWrites(Writer writer) {
        Writer.awaitWrites(List.of(writer), WRITTEN_IN_EACH_STEP, BOUND);
    }

    /** Those that serve clients now. */
    static List<ServerProcess> serving(EnsembleProcess ensemble) {
        return ensemble.running().stream()
                .filter(server -> server.status().isPresent())
                .toList();
    }

    /** Writes a little, and waits until all that serve have it. */
    static void write(EnsembleProcess ensemble, String path) throws Exception {
        try (Writer writer = new Writer(EnsembleProcess.connectString(serving(ensemble)), path, Duration.ZERO)) {
            awaitWrites(writer);
            writer.stopWriting();
        }
        awaitEqualZxids(ensemble);
    }

    private static void awaitEqualZxids(EnsembleProcess ensemble) {
        await("the same last transaction")
                .atMost(BOUND)
                .until(() -> ensemble.running().stream()
                                .flatMap(server -> server.status().stream())
                                .map(ServerStatus::zxid)
                                .distinct()
                                .count()
                        == 1);
    }

    static List<String> children(ServerProcess server, String path) throws Exception {
        ZooKeeper client = Clients.connect(server.connectString());
        try {
            new RecordingWatcher().drain(client);
            return client.getChildren(path, false);
        } finally {
            Clients.close(client);
        }
    }

    /** All that serve have the same: data, every field of the stat, access lists. */
    static void requireSameTrees(EnsembleProcess ensemble) throws Exception {
        List<ServerProcess> serving = serving(ensemble);
        List<String> first = TreeDump.synced(serving.get(0));
        for (ServerProcess server : serving) {
            assertThat(TreeDump.synced(server)).as("the tree of %s", server).isEqualTo(first);
        }
    }
}

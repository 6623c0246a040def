package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Who wins among ours and servers of ZooKeeper 3.4.14 that vote in datagrams (ELECTION-9). {@link Release34Matrix} says how to run it.
 *
 * <p>The expected server must be elected, by id and by epoch.
 */
@Timeout(300)
class Release34ElectionMatrix {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static List<Flavor> matriarchAt(int sid) {
        List<Flavor> flavors = new ArrayList<>(Collections.nCopies(3, Flavor.APACHE));
        flavors.set(sid - 1, Servers.underTest());
        return flavors;
    }

    @ParameterizedTest(name = "ours is server {0}")
    @ValueSource(ints = {1, 2, 3})
    void theHighestIdOfThoseThatRunLeads(int matriarch) throws Exception {
        EnsembleProcess ensemble = Release34.create(SERVERS, "highest-" + matriarch, "0", matriarchAt(matriarch));
        ensemble.server(3).start();
        ensemble.server(1).start();
        ensemble.awaitServing(Release34.BOUND);
        ensemble.startAll(); // later, as two of three need not wait for the highest one
        ensemble.awaitServing(Release34.BOUND);
        assertThat(ensemble.leader().sid()).isEqualTo(3);
        Release34.write(ensemble, "/before");
        ensemble.server(3).kill();
        ensemble.awaitServing(Release34.BOUND);
        assertThat(ensemble.leader().sid()).isEqualTo(2);
        Release34.write(ensemble, "/after");
        Release34.requireSameTrees(ensemble);
        ensemble.close();
    }

    /** ELECTION-9.3, a: servers of 3.4 alone elect the one with the longer log without end, and refuse it. */
    @ParameterizedTest(name = "electionAlg={0}, server {1} has the newer epoch")
    @CsvSource({"0, 1", "0, 2", "1, 1", "1, 2"})
    void aNewerEpochLeadsThoughAnOlderOneHasTheLongerLog(String algorithm, int newer) throws Exception {
        EnsembleProcess ensemble = Release34.create(SERVERS, "epochs-" + newer, algorithm, matriarchAt(2));
        ensemble.server(1).start();
        ensemble.server(2).start();
        ensemble.awaitServing(Release34.BOUND);
        Release34.write(ensemble, "/before");
        ServerProcess next = ensemble.server(newer);
        ensemble.server(1).stop();
        ensemble.server(2).stop();
        Path version2 = next.directory().resolve("data").resolve("version-2");
        LogTampering.cutLast(version2);
        Files.writeString(version2.resolve("acceptedEpoch"), "2");
        Files.writeString(version2.resolve("currentEpoch"), "2");
        ensemble.server(1).start();
        ensemble.server(2).start();
        ensemble.awaitServing(Release34.BOUND);
        assertThat(ensemble.leader()).isSameAs(next);
        Release34.write(ensemble, "/after");
        Release34.requireSameTrees(ensemble);
        ensemble.close();
    }
}

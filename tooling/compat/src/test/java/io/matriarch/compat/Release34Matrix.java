package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One server of ours beside two of ZooKeeper 3.4.14, whichever election they hold (ELECTION-9, ZAB-19). Algorithm 2 needs a host for
 * each server. Runs under the Maven profile {@code matrix} only. Servers of 3.4 take datagrams at every address of the machine: run it
 * in a network namespace where others can send any.
 *
 * <p>No write may be lost while each server is killed, and while each is replaced by Matriarch.
 */
@Timeout(300)
class Release34Matrix {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static EnsembleProcess start(String name, String algorithm, Flavor... flavors) {
        return Release34.start(SERVERS, name, algorithm, List.of(flavors));
    }

    /** Ours is the one with the middle id: it follows, and leads when the highest has died. */
    @ParameterizedTest(name = "electionAlg={0}")
    @ValueSource(strings = {"0", "1", "3"})
    void eachIsKilledInTurnAndNothingIsLost(String algorithm) throws Exception {
        EnsembleProcess ensemble = start("kills", algorithm, Flavor.APACHE, Servers.underTest(), Flavor.APACHE);
        List<Integer> leaders = new ArrayList<>();
        try (Writer writer = new Writer(ensemble.connectString(), "/writer", Duration.ofMillis(10))) {
            Release34.awaitWrites(writer);
            for (int sid : new int[] {3, 2, 1, 3}) {
                ensemble.server(sid).kill();
                Release34.awaitWrites(writer);
                leaders.add(ensemble.leader().sid());
                ensemble.server(sid).start();
                ensemble.awaitServing(Release34.BOUND);
                Release34.awaitWrites(writer);
            }
            writer.stopWriting();
            for (ServerProcess server : ensemble.servers()) {
                assertThat(Release34.children(server, "/writer"))
                        .as("what %s has", server)
                        .containsAll(writer.acknowledgedNames());
            }
        }
        assertThat(leaders).as("ours led, too").contains(2);
    }

    /** docs/reference/packages.md: each server of 3.4 is replaced, the leader last, while a client writes. */
    @ParameterizedTest(name = "electionAlg={0}")
    @ValueSource(strings = {"0", "1", "3"})
    void eachIsReplacedAndNothingIsLost(String algorithm) throws Exception {
        EnsembleProcess ensemble = start("migration", algorithm, Flavor.APACHE, Flavor.APACHE, Flavor.APACHE);
        try (Writer writer = new Writer(ensemble.connectString(), "/writer", Duration.ofMillis(10))) {
            Release34.awaitWrites(writer);
            List<ServerProcess> inOrder = new ArrayList<>(ensemble.servers());
            ServerProcess leader = ensemble.leader();
            inOrder.remove(leader);
            inOrder.add(leader);
            for (ServerProcess server : inOrder) {
                server.stop();
                Release34.awaitWrites(writer);
                server.startAs(Servers.underTest());
                ensemble.awaitServing(Release34.BOUND);
                Release34.awaitWrites(writer);
            }
            writer.stopWriting();
            for (ServerProcess server : ensemble.servers()) {
                assertThat(Release34.children(server, "/writer")).containsAll(writer.acknowledgedNames());
            }
        }
    }
}

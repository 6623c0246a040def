package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.ensemble.ServerStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Observers at followers (ZAB-15): of Apache's at ours, of ours at Apache's, both at once. Servers 1 to 3 vote, 4 and 5 observe; each
 * has a loopback address of its own, because the port for observers is the same on all.
 */
@Timeout(180)
class ObserverMasterEnsembleMatrix {
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final int WRITTEN = 50;

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    static Stream<Arguments> mixtures() {
        Flavor matriarch = Servers.underTest();
        Flavor apache = Flavor.APACHE;
        return Stream.of(
                Arguments.of(
                        "observers of both at followers of ours",
                        List.of(matriarch, matriarch, matriarch, apache, matriarch)),
                Arguments.of(
                        "observers of ours at followers of Apaches",
                        List.of(apache, apache, apache, matriarch, matriarch)),
                Arguments.of(
                        "observers of both at followers of both",
                        List.of(apache, matriarch, matriarch, apache, matriarch)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mixtures")
    void writesThroughObserversOutliveTheirFollowerAndTheLeader(String name, List<Flavor> flavors) throws Exception {
        EnsembleProcess ensemble = SERVERS.create(
                name.replaceAll("[^A-Za-z]+", "-"), flavors, ObserverMasterEnsembleMatrix::withObserversAtFollowers);
        // The leader never sees an observer of a follower, so that observer does not end the generated session secret.
        if (flavors.get(3) == Flavor.APACHE) {
            for (ServerProcess server : ensemble.servers()) {
                server.useZooKeeperPasswords();
            }
        }
        ensemble.startAll(BOUND);
        List<ServerProcess> observers = ensemble.servers().subList(3, 5);
        try (Writer at4 = new Writer(EnsembleProcess.connectString(observers.subList(0, 1)), "/at-4");
                Writer atBoth = new Writer(EnsembleProcess.connectString(observers), "/at-both")) {
            Writer.awaitWrites(List.of(at4, atBoth), WRITTEN, BOUND);
            for (ServerProcess observer : observers) {
                assertThat(masterOf(ensemble, observer).status().map(ServerStatus::mode))
                        .as("who serves %s", observer)
                        .contains("follower");
            }
            killAndRestart(ensemble, masterOf(ensemble, observers.get(0)), at4, atBoth);
            killAndRestart(ensemble, ensemble.leader(), at4, atBoth);
            killAndRestart(ensemble, observers.get(1), at4, atBoth);
            at4.stopWriting();
            atBoth.stopWriting();
            assertThat(at4.hasKeptSession()).as("%s", at4.events()).isTrue();
            assertThat(atBoth.hasKeptSession()).as("%s", atBoth.events()).isTrue();
            List<String> first = TreeDump.synced(ensemble.server(1));
            for (String written : at4.acknowledgedNames()) {
                assertThat(first).anyMatch(line -> line.startsWith("/at-4/" + written + " "));
            }
            assertThat(first).anyMatch(line -> line.startsWith("/at-4-here "));
            for (ServerProcess other : ensemble.servers().subList(1, 5)) {
                assertThat(TreeDump.synced(other)).as("the tree of %s", other).isEqualTo(first);
            }
        }
        ensemble.close();
    }

    private static EnsembleOptions withObserversAtFollowers(EnsembleOptions options) {
        EnsembleOptions result =
                options.withObservers(Set.of(4, 5)).withSetting("observerMasterPort", String.valueOf(FreePorts.next()));
        for (int sid = 1; sid <= 5; sid++) {
            String role = sid < 4 ? "participant" : "observer";
            result = result.withSetting(
                    "server." + sid, "127.0.0.1" + sid + ":" + FreePorts.next() + ":" + FreePorts.next() + ":" + role);
        }
        return result;
    }

    private static void killAndRestart(EnsembleProcess ensemble, ServerProcess victim, Writer... writers) {
        victim.kill();
        if (victim.sid() < 4) {
            Writer.awaitWrites(List.of(writers), WRITTEN, BOUND);
        }
        victim.start();
        ensemble.awaitServing(BOUND);
        Writer.awaitWrites(List.of(writers), WRITTEN, BOUND);
    }

    /** Whom the observer is connected to, as it says itself. */
    private static ServerProcess masterOf(EnsembleProcess ensemble, ServerProcess observer) {
        List<ServerProcess> found = new ArrayList<>();
        await("a master of " + observer).atMost(BOUND).until(() -> {
            masterId(observer).ifPresent(sid -> found.add(ensemble.server(sid)));
            return !found.isEmpty();
        });
        return found.get(0);
    }

    private static Optional<Integer> masterId(ServerProcess observer) {
        try {
            return Optional.ofNullable(FourLetterWord.monitor(observer.clientAddress(), Duration.ofSeconds(5))
                            .get("zk_observer_master_id"))
                    .map(id -> (int) Double.parseDouble(id));
        } catch (IOException notServing) {
            return Optional.empty();
        }
    }
}

package io.matriarch.compat.candidates;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Layout;
import io.matriarch.candidate.internal.znode.HandoverRequest;
import io.matriarch.compat.Clients;
import io.matriarch.compat.Kazoo;
import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.proxy.ClientProxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Two candidates of ours and two of another library in turn, under one path: the order of the line is that of entering, whoever
 * resigns comes last, whoever falls silent is followed by the next, and nobody ever sees two leaders.
 */
@Timeout(240)
class MixedCandidatesMatrix {
    static final int SESSION_TIMEOUT_MILLIS = 4000;

    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final int CONTENDERS = 4;

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final Map<Flavor, EnsembleProcess> ENSEMBLES = new HashMap<>();

    private final Witness witness = new Witness();
    private final List<Contender> contenders = new ArrayList<>();
    private ZooKeeper observer;

    /** How the other library's contenders are made. */
    private interface Maker {
        Contender enter(String name, ClientProxy cable, String path, Witness witness) throws Exception;
    }

    @AfterEach
    void leave() throws Exception {
        for (Contender contender : contenders) {
            contender.cable().heal();
            contender.leave();
        }
        if (observer != null) {
            Clients.close(observer);
        }
    }

    private static EnsembleProcess ensemble(Flavor flavor) {
        EnsembleProcess known = ENSEMBLES.get(flavor);
        if (known != null) {
            return known;
        }
        EnsembleProcess made = SERVERS.create(
                flavor.name(),
                Collections.nCopies(flavor == Flavor.APACHE ? 1 : 3, flavor),
                options -> options.withSetting("tickTime", "500"));
        ENSEMBLES.put(flavor, made);
        made.startAll(BOUND);
        return made;
    }

    @ParameterizedTest
    @EnumSource(Flavor.class)
    void withCuratorsLeaderLatch(Flavor flavor) throws Exception {
        inTurn(flavor, Layout.CURATOR_LATCH, LatchContender::new);
    }

    @ParameterizedTest
    @EnumSource(Flavor.class)
    void withCuratorsLeaderSelector(Flavor flavor) throws Exception {
        inTurn(flavor, Layout.CURATOR_SELECTOR, SelectorContender::new);
    }

    @ParameterizedTest
    @EnumSource(Flavor.class)
    void withKazoosElection(Flavor flavor) throws Exception {
        Assumptions.assumeTrue(Kazoo.isInstalled(), "no kazoo here: apt-get install python3-kazoo");
        inTurn(flavor, Layout.KAZOO, KazooContender::new);
    }

    @ParameterizedTest
    @EnumSource(Flavor.class)
    void withMastersOfMesossKind(Flavor flavor) throws Exception {
        inTurn(flavor, Layout.MESOS, MesosContender::new);
    }

    private void inTurn(Flavor flavor, Layout layout, Maker others) throws Exception {
        EnsembleProcess ensemble = ensemble(flavor);
        observer = Clients.connect(ensemble.connectString());
        String path = "/" + layout.name().toLowerCase(Locale.ROOT);
        observer.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        for (int i = 0; i < CONTENDERS; i++) {
            int size = ensemble.servers().size();
            ClientProxy cable = ClientProxy.raw(
                    ensemble.server(1 + i % size).clientAddress().getPort());
            contenders.add(
                    i % 2 == 0
                            ? OurContender.enter("ours" + i, cable, path, layout, witness)
                            : others.enter("theirs" + i, cable, path, witness));
            int count = i + 1;
            await().atMost(BOUND).until(() -> line(path).size() == count);
        }
        assertThat(line(path)).as("in the order of entering").isEqualTo(names());
        // A request for a leader that is gone stays until the operator's command ends. No library may take it for a
        // candidate.
        request(path, 99, OptionalLong.empty());
        for (int i = 0; i < CONTENDERS; i++) {
            awaitTheFirstLeads(path, contenders.get(i));
            if (i == 0) {
                request(path, 0, OptionalLong.of(1));
            } else {
                contenders.get(i).resign();
            }
            String name = contenders.get(i).name();
            await(name + " stands last").atMost(BOUND).until(() -> {
                List<String> line = line(path);
                return line.size() == CONTENDERS && line.get(CONTENDERS - 1).equals(name);
            });
        }
        for (int i = 0; i < 2; i++) {
            awaitTheFirstLeads(path, contenders.get(i));
            contenders.get(i).cable().dropTraffic();
            awaitTheFirstLeads(path, contenders.get(i + 1));
            contenders.get(i).cable().heal();
            await("it stands again").atMost(BOUND).until(() -> line(path).size() == CONTENDERS);
        }
        assertThat(witness.overlaps()).isEmpty();
    }

    private void request(String path, long leader, OptionalLong successor) throws Exception {
        String name = new HandoverRequest(leader, successor, Duration.ZERO).name();
        observer.create(path + "/" + name, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    }

    private List<String> names() {
        return contenders.stream().map(Contender::name).toList();
    }

    private void awaitTheFirstLeads(String path, Contender expected) {
        await(expected.name() + " leads")
                .atMost(BOUND)
                .until(() -> witness.leader().equals(expected.name())
                        && line(path).get(0).equals(expected.name()));
        assertThat(witness.overlaps()).isEmpty();
    }

    /** Who stands, first comer first, by what each published. */
    private List<String> line(String path) throws Exception {
        List<String> names = new ArrayList<>();
        for (String child : observer.getChildren(path, false).stream()
                .filter(child -> HandoverRequest.parse(child).isEmpty())
                .sorted(Comparator.comparing(child -> child.substring(child.length() - 10)))
                .toList()) {
            try {
                String content = new String(observer.getData(path + "/" + child, false, null), StandardCharsets.UTF_8);
                names.add(content.startsWith("{") ? content.replaceAll(".*:\"|\"}", "") : content);
            } catch (KeeperException.NoNodeException gone) {
                // It left in between.
            }
        }
        return names;
    }
}

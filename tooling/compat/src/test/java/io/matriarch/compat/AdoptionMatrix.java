package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FreePorts;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The four steps of {@code matriarch adopt} and their rollback. A client of the observer keeps its session through all of them. */
@Timeout(900)
class AdoptionMatrix {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final Duration REST = Duration.ofMillis(50);

    @Test
    void staticMembers_withTlsAndSasl(@TempDir Path directory) throws Exception {
        PeerSecurity security = new PeerSecurity(directory);
        thereAndBack("secured", options -> security.withSasl(security.withTls(options)), false);
    }

    @Test
    void dynamicMembers() throws Exception {
        thereAndBack(
                "dynamic",
                options -> options.withSetting("reconfigEnabled", "true").withSetting("skipACL", "yes"),
                true);
    }

    private static void thereAndBack(String name, UnaryOperator<EnsembleOptions> options, boolean reconfigures)
            throws Exception {
        EnsembleProcess ensemble = SERVERS.create(name, Collections.nCopies(3, Flavor.APACHE), options);
        ensemble.startAll(Duration.ofMinutes(2));
        List<Writer> writers = new ArrayList<>();
        try (Adoption adoption = new Adoption(ensemble, () -> Adoption.awaitWrites(writers))) {
            writers.add(new Writer(ensemble.connectString(), "/voters", REST));
            Adoption.awaitWrites(writers);
            adoption.follow();
            InetSocketAddress observer = adoption.serveReads();
            writers.add(new Writer(observer.getHostString() + ":" + observer.getPort(), "/observer", REST));
            if (reconfigures) {
                addAndRemoveMember(ensemble);
            }
            adoption.changeLeader();
            adoption.vote();
            adoption.forceVoterToLead();
            adoption.allServers();
            adoption.rollBackServers();
            assertThat(adoption.losses(writers)).isEmpty();
            writers.remove(1).close();
            adoption.removeObserver();
        } finally {
            writers.forEach(Writer::close);
        }
    }

    private static void addAndRemoveMember(EnsembleProcess ensemble) throws Exception {
        ZooKeeperAdmin admin =
                new ZooKeeperAdmin(ensemble.connectString(), Clients.SESSION_TIMEOUT_MILLIS, event -> {});
        try {
            Clients.awaitConnected(admin);
            String line =
                    "server.9=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next() + ":observer;" + FreePorts.next();
            admin.reconfigure(line, null, null, -1, null);
            admin.reconfigure(null, "9", null, -1, null);
        } finally {
            Clients.close(admin);
        }
    }
}

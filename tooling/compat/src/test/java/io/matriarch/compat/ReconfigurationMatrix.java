package io.matriarch.compat;

import io.matriarch.harness.ensemble.Flavor;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Changes of members, of ours and in mixed ensembles, beyond {@link ReconfigTest}. Under the Maven profile {@code matrix} only. */
@Timeout(600) // each wait in it has a bound of its own; this is for a machine that has much else to do
class ReconfigurationMatrix {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    @Test
    void portsMoveWithOnlyMatriarchServers() throws Exception {
        new PortsMove(SERVERS, "ours", Collections.nCopies(3, Servers.underTest())).run();
    }

    @Test
    void portsMoveWhileMatriarchLeadsZooKeeper() throws Exception {
        new PortsMove(SERVERS, "ours-leads", List.of(Flavor.APACHE, Servers.underTest(), Servers.underTest())).run();
    }

    @Test
    void portsMoveWhileZooKeeperLeadsMatriarch() throws Exception {
        new PortsMove(SERVERS, "apaches-leads", List.of(Servers.underTest(), Servers.underTest(), Flavor.APACHE)).run();
    }
}

package io.matriarch.compat.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.Clients;
import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.junit.VerifyTier;
import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The runbook that needs only one server process. {@link RunbookFaults} and {@link StandaloneGrowthTest} execute the others. */
@Timeout(300)
@VerifyTier
class RunbookTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    @Test
    void everySectionOfThePageIsARunbook() throws Exception {
        assertThat(Runbook.textOf(Runbook.DISASTERS).lines().filter(line -> line.startsWith("## ")))
                .containsExactlyElementsOf(Arrays.stream(Runbook.values())
                        .filter(runbook -> runbook.page.equals(Runbook.DISASTERS))
                        .map(runbook -> "## " + runbook.heading)
                        .toList());
    }

    @Test
    void deletedSubtree() throws Exception {
        EnsembleProcess ensemble = SERVERS.start("deleted", List.of(Flavor.MATRIARCH));
        ZooKeeper client = Clients.connect(ensemble.connectString());
        try {
            for (String path : List.of("/app", "/app/db", "/app/db/url")) {
                client.create(path, new byte[] {7}, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            ZKUtil.deleteRecursive(client, "/app");
            client.create("/later", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);

            Runbook.DELETED_SUBTREE.execute(new OperatorShell(ensemble));
            assertThat(client.getData("/app/db/url", false, null)).containsExactly(7);
            assertThat(client.exists("/later", false)).isNotNull();
        } finally {
            Clients.close(client);
        }
    }
}

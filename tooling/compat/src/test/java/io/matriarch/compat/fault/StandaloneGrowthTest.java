package io.matriarch.compat.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.Clients;
import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Executes docs/guide/standalone.md on three hosts that each run a standalone server with a znode of its own. */
@Timeout(300)
@VerifyTier
class StandaloneGrowthTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private OperatorShell shell;

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the runbook uses GNU sed")
    void theDataOfTheFirstServerSurvivesGrowingAndShrinking() throws Exception {
        try (EnsembleProcess ensemble = SERVERS.create(
                "growth",
                Collections.nCopies(3, Flavor.MATRIARCH),
                options -> options.withSetting("preAllocSize", "64"))) {
            shell = new OperatorShell(ensemble);
            shell.define(
                    "MEMBERS",
                    Files.readString(ensemble.server(1).directory().resolve("zoo.cfg"))
                            .lines()
                            .filter(line -> line.startsWith("server."))
                            .collect(Collectors.joining("\n")));
            for (int sid = 1; sid <= 3; sid++) {
                shell.run(sid, "sed -i '/^server\\./d' \"$CFG\"; rm \"$DATA\"/myid; systemctl start matriarch");
            }
            for (int sid = 1; sid <= 3; sid++) {
                createAndList(sid, "/host" + sid);
            }

            Runbook.GROWING.execute(shell);
            assertThat(createAndList(3, "/grown")).containsExactlyInAnyOrder("zookeeper", "host1", "grown");

            Runbook.SHRINKING.execute(shell);
            assertThat(ensemble.running()).hasSize(1);
            assertThat(createAndList(1, "/shrunk")).containsExactlyInAnyOrder("zookeeper", "host1", "grown", "shrunk");
        }
    }

    private List<String> createAndList(int sid, String path) throws Exception {
        ZooKeeper client = Clients.connect(shell.address(sid));
        try {
            client.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            return client.getChildren("/", false);
        } finally {
            Clients.close(client);
        }
    }
}

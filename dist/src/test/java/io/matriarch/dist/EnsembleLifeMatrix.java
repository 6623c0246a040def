package io.matriarch.dist;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Runs {@code init}, {@code deploy}, {@code app}, {@code certs} and {@code member} from the tarball, with loopback addresses as hosts.
 *
 * <p>It rotates certificates, and interrupts and repeats the commands.
 */
@EnabledOnOs(OS.LINUX)
class EnsembleLifeMatrix extends LocalDeployment {
    /** Connects with ZooKeeper's own client and key reader. */
    private ZooKeeper application() throws Exception {
        ZooKeeper client = new ZooKeeper(
                "127.0.0.1:" + port,
                40_000,
                event -> {},
                new ZKClientConfig(work.resolve("ensemble/apps/billing/client.properties")));
        await().until(() -> client.getState().isConnected());
        return client;
    }

    @Test
    void aSecuredEnsemble_survivesARotationARenewalAndAReplacement() throws Exception {
        followPrintedSteps("127.0.0.1 127.0.0.2 127.0.0.3");
        ProcessHandle first = server(1).orElseThrow();
        run("cp -r ensemble/apps/billing old && cp -r ensemble/hosts/127.0.0.1 old-host");
        ZooKeeper before = application();
        try {
            for (String path : List.of("/other", "/zookeeper/quota/billing")) {
                assertThatThrownBy(() -> before.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                        .isInstanceOf(KeeperException.NoAuthException.class);
            }
            run("matriarch certs rotate");
            assertThat(refused("matriarch certs rotate --finish")).contains("CN=billing");
        } finally {
            before.close();
        }
        ZooKeeper after = application();
        try {
            after.create("/billing/alive", null, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
            run("matriarch certs rotate --finish");
            assertThat(refused("cp ensemble/apps/billing/ca.pem old && matriarch shell --context ./old ls /"))
                    .contains("certificate");
            assertThat(refused("old-host/setup")).contains("behind this host");
            assertThat(command("MATRIARCH_CONTEXT=./old matriarch member remove 3")
                            .run(BOUND)
                            .output())
                    .contains("not in ./ensemble");
            run("matriarch certs renew");
            assertThat(run("matriarch deploy --dry-run")).contains("Nothing to change");
            assertThat(refused("matriarch certs status")).contains("CN=billing at");
            assertThat(refused("matriarch certs status --json")).contains("{\"ok\":false,\"problems\":[\"");

            kill(server(2).orElseThrow());
            assertThat(refused("matriarch member remove 127.0.0.3")).contains("quorum");
            assertThat(run("matriarch member replace 127.0.0.2 127.0.0.4"))
                    .contains("Voters: 1 (127.0.0.1), 3 (127.0.0.3), 4 (127.0.0.4)\n");
            assertThat(run("matriarch shell --context ensemble/apps/billing --servers 127.0.0.4:" + port
                            + " ls /billing"))
                    .contains("alive");
        } finally {
            after.close();
        }
        assertThat(server(1)).contains(first);
        assertThat(work.resolve("ensemble/hosts/127.0.0.2")).doesNotExist();
    }

    @Test
    void aPlaintextEnsemble_growsFromOne_andEveryCommandCanBeRepeated() throws Exception {
        followPrintedSteps("--plaintext 127.0.0.1");
        assertThat(refused("matriarch shell --context none --servers 127.0.0.1:" + port + " ls /billing"))
                .contains("permission");
        assertThat(refused("matriarch member remove 1")).contains("last voter");
        try (ChildProcess interrupted =
                command("exec matriarch member add 127.0.0.2").start()) {
            interrupted.awaitLine("started server 2");
            interrupted.process().destroyForcibly().waitFor();
        }
        for (String step : List.of(
                "member add 127.0.0.2",
                "member add 127.0.0.3",
                "member remove 1",
                "member add 127.0.0.1",
                "app add billing",
                "deploy")) {
            assertThat(run("matriarch " + step)).isEqualTo(run("matriarch " + step));
        }
        kill(server(3).orElseThrow());
        run("rm -r ensemble/local/127.0.0.3 && matriarch deploy && matriarch ensemble verify");
        assertThat(run("matriarch shell config"))
                .contains("server.4=127.0.0.1")
                .doesNotContain("server.1", "observer", "weight");
    }

    @Test
    void aHostWithOtherData_isLeftAlone() throws IOException {
        run("matriarch init 127.0.0.1 127.0.0.2");
        Path log = Files.createDirectories(work.resolve("ensemble/local/127.0.0.2/data/version-2"))
                .resolve("log.1");
        Files.writeString(log, "data");
        assertThat(refused("matriarch deploy")).contains("127.0.0.2", "another server");
        assertThat(log).hasContent("data");
        assertThat(server(1)).isEmpty();
    }
}

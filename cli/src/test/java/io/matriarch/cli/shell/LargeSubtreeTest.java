package io.matriarch.cli.shell;

import static io.matriarch.cli.shell.BatchOperationsTest.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.PartialListing;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code du} and {@code deleteall} on a full tree, and while other clients write. */
@Timeout(120)
@VerifyTier
class LargeSubtreeTest {
    private TestEnsemble server;
    private ZooKeeper client;

    @BeforeEach
    void start() throws Exception {
        server = TestEnsemble.start(
                1, config -> config.memory(MemoryBudget.of(16 << 20, MemoryBudget.DEFAULT_TREE_PERCENT)));
        client = new ZooKeeper(server.connectString(), 30_000, event -> {});
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {8_000, 300_000})
    void aQueueThatFillsTheTreeIsFoundAndDeleted_underAChroot(int nameLength) throws Exception {
        run(server.connectString(), "create /jail; create /jail/app; create /jail/app/q; create /jail/other data");
        String jail = server.connectString() + "/jail";
        String name = "n".repeat(nameLength);
        int children = 0;
        try {
            for (; children < 10_000; children++) {
                append("/jail/app/q/" + name);
            }
        } catch (KeeperException.BadArgumentsException full) {
            assertThat(run(jail, "create /more " + name + name)).contains("memory limit", "ensemble status");
        }
        assertThat(run(jail, "ls /app/q")).contains("memory limit", "deleteall");
        assertThat(run(jail, "du -n 3 /"))
                .contains("\"/app/q\",\"znodes\":" + (children + 1), "\"estimated\":true")
                .doesNotContain("/other");
        assertThat(run(jail, "deleteall /app; ls /")).contains("\"znodes\":" + (children + 2), "[\"other\"]");
    }

    @Test
    void aSmallTreeIsMeasuredExactly() throws Exception {
        assertThat(run(
                        server.connectString(),
                        "create /a 12; create /a/b 345; create /a/b/c; create /a/d; du /a; du /x"))
                .contains(
                        "\"/a\",\"znodes\":4,\"bytes\":9,\"estimated\":false",
                        "\"/a/b\",\"znodes\":2,\"bytes\":5",
                        "NONODE");
    }

    @Test
    void aRealZnodeWithTheVirtualNameIsDeleted() throws Exception {
        String real = PartialListing.pathFor("/q");
        assertThat(run(
                        server.connectString(),
                        "create /q; create /q/a; create " + real + "; create " + real + "/b; deleteall /q"))
                .contains("\"znodes\":4");
    }

    @Test
    void aProducerThatWinsEveryRaceIsBlocked() throws Exception {
        assertThat(runWithRival("create /app; create /app/q; deleteall /app", () -> append("/app/q/n")))
                .contains("CREATE");
        assertThat(client.exists("/app", false)).isNull();
    }

    @Test
    void aFailedDeletionRestoresTheAcl() throws Exception {
        assertThat(runWithRival("create /app; create /app/q; deleteall /app/q", () -> {
                    if (client.exists("/app/q", false).getAversion() > 0) {
                        client.setACL("/app", Ids.READ_ACL_UNSAFE, -1);
                    }
                    return append("/app/q/n");
                }))
                .contains("NOAUTH", "so far");
        assertThat(client.getACL("/app/q", null)).isEqualTo(Ids.OPEN_ACL_UNSAFE);
    }

    @Test
    void aProducerThatCannotBeBlockedEndsTheCommand() throws Exception {
        assertThat(runWithRival(
                        "create /q x world:anyone:cdr; deleteall /q",
                        () -> client.getChildren("/q", false).size() < 3 ? append("/q/n") : ""))
                .contains("NOTEMPTY", "stop that client", "exit 1");
    }

    @Test
    void aConsumerIsTolerated() throws Exception {
        AtomicInteger next = new AtomicInteger();
        assertThat(runWithRival("create /q; create /q/0; create /q/1; deleteall /q", () -> {
                    client.delete("/q/" + next.getAndIncrement(), -1);
                    return "";
                }))
                .doesNotContain("exit 1");
        assertThat(client.exists("/q", false)).isNull();
    }

    /** Runs {@code rival} before each delete that the shell sends. */
    private String runWithRival(String commands, Callable<String> rival) throws Exception {
        try (ClientProxy proxy = new ClientProxy(server.server(1).clientPort(), request -> {
            try {
                if (request.operation() == OpCode.DELETE) {
                    rival.call();
                }
            } catch (KeeperException e) {
                // The shell has blocked or overtaken the rival.
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
            return ClientProxy.Cut.NONE;
        })) {
            return run(proxy.connectString(), commands.replace("deleteall", "deleteall -b 1"));
        }
    }

    private String append(String prefix) throws KeeperException, InterruptedException {
        return client.create(prefix, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
    }
}

package io.matriarch.core.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.tree.Znode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares the tree's shortcuts with what a walk finds. */
class TreeIndexesTest {
    private final Server server = Server.serving();
    private final TestClient client = server.connected();
    private final Random random = new Random(1);

    @Test
    void listsAreMeasuredWhileTheyGrowAndShrink() {
        server.hasFastReaders = true;
        client.err(TestClient.create(OpCode.CREATE, "/q", 0));
        Znode parent = server.tree.find("/q");
        int timesLarge = 0;
        for (int wave = 0; wave < 24; wave++) {
            int children = random.nextInt(wave % 2 == 0 ? 130 : 10);
            int maxNameLength = List.of(10, 300, 700, 9000).get(random.nextInt(4));
            while (parent.childCount() != children) {
                client.send(
                        parent.childCount() < children
                                ? TestClient.create(OpCode.CREATE, "/q/" + "n".repeat(random.nextInt(maxNameLength)), 2)
                                : new Request.Delete(
                                        "/q/" + parent.childNames().get(random.nextInt(parent.childCount())), -1));
                server.settle();

                long bytes = parent.childNamesBytes();
                boolean isLarge = server.tree.largeParents().anyMatch(parent::equals);
                assertThat(server.tree.childNamesBytes(parent)).isEqualTo(bytes);
                assertThat(isLarge ? bytes >= 16 << 10 : bytes < 32 << 10).isTrue();
                timesLarge += isLarge ? 1 : 0;
            }
        }
        assertThat(timesLarge).isPositive();
    }

    @Test
    void nearestIsTheLongestPrefixThatExists() {
        for (int i = 0; i < 300; i++) {
            String path = "";
            String existing = "/";
            for (int depth = random.nextInt(5); depth >= 0; depth--) {
                path += List.of("/a", "/ab", "/\u4e2d").get(random.nextInt(3));
                existing = server.tree.find(path) == null ? existing : path;
            }

            assertThat(server.tree.nearest(path).path()).isEqualTo(existing);
            client.err(TestClient.create(OpCode.CREATE, path, 0));
        }
    }
}

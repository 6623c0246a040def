package org.example;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application that runs a server itself, with matriarch-server. */
class ServerInsideTest {
    @TempDir
    private Path dir;

    @Test
    void keepsItsData() throws Exception {
        ServerConfig config = ServerConfig.builder()
                .dataDir(dir)
                .clientAddress("127.0.0.1", 0)
                .build();
        byte[] value = {1, 2, 3};
        for (boolean isNew : new boolean[] {true, false}) {
            try (MatriarchServer server = MatriarchServer.start(config)) {
                assertTrue(server.awaitServing(Duration.ofSeconds(30)));
                try (ZooKeeper client = new ZooKeeper("127.0.0.1:" + server.clientPort(), 10_000, event -> {})) {
                    if (isNew) {
                        client.create("/x", value, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                    }
                    assertArrayEquals(value, client.getData("/x", false, null));
                }
            }
        }
    }
}

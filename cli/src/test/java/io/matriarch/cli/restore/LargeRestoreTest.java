package io.matriarch.cli.restore;

import static io.matriarch.cli.restore.Restores.address;
import static io.matriarch.cli.restore.Restores.superuser;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.matriarch.backup.archive.WrittenHistory;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures a subtree restore in a new JVM. {@code -Dmatriarch.restore.znodes=1000000} runs the documented size.
 *
 * <p>It prints the time to restore 1,000 znodes from that many znodes and transactions.
 */
@SuppressWarnings("try") // ZooKeeper.close can be interrupted
@VerifyTier
class LargeRestoreTest {
    private static final int ZNODES = Integer.getInteger("matriarch.restore.znodes", 3_000);
    private static final int SUBTREE = 1_000;

    @Test
    void subtreeIsRestoredWithinTheHeapOfOneServer(@TempDir Path directory) throws Exception {
        Path source = directory.resolve("source");
        long heapBytes = writeSource(source);
        try (MatriarchServer server = Restores.server(directory.resolve("data"), "forceSync=yes");
                ZooKeeper client = superuser(address(server))) {
            // The manual recommends a heap of twice the size of the tree.
            String heap = "-Xmx" + Math.max(48, (2 * heapBytes) >> 20) + "m";
            Path log = directory.resolve("output");
            long began = System.nanoTime();
            Process process = Restores.start(
                    log,
                    List.of(heap, "-XX:+UseG1GC", "-XX:TieredStopAtLevel=4"),
                    "--from",
                    source,
                    "--at",
                    Instant.ofEpochMilli(WrittenHistory.START_MILLIS + 1000),
                    "--path",
                    "/d1",
                    "--servers",
                    address(server),
                    "--yes");
            assertThat(process.waitFor()).as(() -> contentOf(log.toFile())).isZero();
            System.out.printf("%d znodes, %s: %d ms%n", ZNODES, heap, (System.nanoTime() - began) / 1_000_000);
            assertThat(client.getAllChildrenNumber("/d1")).isEqualTo(SUBTREE - 1);
        }
    }

    /** Writes a snapshot, followed by as many transactions as it has znodes. */
    private static long writeSource(Path source) throws IOException {
        WrittenHistory history = new WrittenHistory(source);
        for (int i = 0; i < ZNODES; i++) {
            history.create(path(i), "v".repeat(100));
        }
        history.roll();
        history.snapshot();
        Random random = new Random(1);
        for (int i = 0; i < ZNODES; i++) {
            history.set(path(random.nextInt(ZNODES)), "w".repeat(100));
        }
        history.atSecond(100).delete(path(SUBTREE + 1));
        history.roll();
        return history.tree.heapBytes();
    }

    private static String path(int index) {
        return "/d" + index / SUBTREE + (index % SUBTREE == 0 ? "" : "/n" + index);
    }
}

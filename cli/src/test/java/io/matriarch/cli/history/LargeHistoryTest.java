package io.matriarch.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.backup.archive.WrittenHistory;
import io.matriarch.cli.Main;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.wire.Zxid;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lists a history in a new JVM with the heap of one server. {@code -Dmatriarch.history.transactions=1000000} runs the documented size, on a
 * tree with as many znodes.
 *
 * <p>It prints the time to find a deletion among that many transactions.
 */
@VerifyTier
class LargeHistoryTest {
    private static final int SIZE = Integer.getInteger("matriarch.history.transactions", 3_000);
    private static final int SUBTREE = 1_000;

    @TempDir
    Path directory;

    @Test
    void findsADeletionAndStreamsEveryChange() throws Exception {
        WrittenHistory history = new WrittenHistory(directory);
        for (int i = 0; i < SIZE; i++) {
            history.create(path(i), "v".repeat(100));
        }
        history.roll();
        history.snapshot();
        Random random = new Random(1);
        for (int i = SUBTREE; i < SIZE; i++) {
            history.set(path(random.nextInt(SIZE)), "w".repeat(100));
        }
        Zxid first = history.delete(path(SUBTREE - 1));
        for (int i = SUBTREE - 2; i >= 0; i--) {
            history.delete(path(i));
        }
        history.roll();
        // A server accepts a tree of up to half its heap.
        String heap = "-Xmx" + Math.max(48, (2 * history.tree.heapBytes()) >> 20) + "m";

        for (String root : SIZE > 3_000 ? List.of("/d0", "/") : List.of("/")) {
            try (Stream<String> lines = Files.lines(run(heap, root))) {
                assertThat(lines.filter(line -> line.contains("matriarch restore"))
                                .toList())
                        .singleElement()
                        .asString()
                        .contains("--before " + first + " --path /d0 ");
            }
        }
    }

    private Path run(String heap, String root) throws Exception {
        Path output = directory.resolve("output");
        long beginNanos = System.nanoTime();
        try (ChildProcess history = ProcessCommand.java(Main.class, heap, "-XX:TieredStopAtLevel=4")
                .arguments("history", root, "--from", directory.toString())
                .outputTo(output)
                .start()) {
            assertThat(history.awaitExit(Duration.ofMinutes(30))).isZero();
        }
        System.out.printf(
                "history %s, %d transactions, %s: %d ms%n",
                root, SIZE, heap, (System.nanoTime() - beginNanos) / 1_000_000);
        return output;
    }

    private static String path(int index) {
        return "/d" + index / SUBTREE + (index % SUBTREE == 0 ? "" : "/n" + index);
    }
}

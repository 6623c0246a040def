package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;

/** A {@code bin/matriarch backup --follow} process. Closing it kills it. */
final class BackupProcess implements AutoCloseable {
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final Pattern CURRENT = Pattern.compile("\"currentMillis\" : (\\d+)");

    private final Path root;
    private final ChildProcess process;

    BackupProcess(Path root, String... options) {
        this(root, 256, options);
    }

    BackupProcess(Path root, int heapMegabytes, String... options) {
        this.root = root;
        process = ProcessCommand.of(Installation.launcher().toString(), "backup", "--follow", "--to", root.toString())
                .arguments(options)
                .env("JVMFLAGS", "-Xmx" + heapMegabytes + "m")
                .appendOutputTo(root.resolveSibling(root.getFileName() + ".log"))
                .start();
    }

    Process process() {
        return process.process();
    }

    /** Returns the output of all processes that wrote to this directory. */
    String text() {
        return process.output();
    }

    /** Waits until the backup holds everything that was committed before this call. */
    void awaitCurrent() {
        long startMillis = System.currentTimeMillis();
        await().atMost(BOUND)
                .failFast(() -> assertThat(process.isAlive()).as(text()).isTrue())
                .untilAsserted(() -> {
                    Path manifest = root.resolve("manifest.json");
                    Matcher current = CURRENT.matcher(Files.exists(manifest) ? Files.readString(manifest) : "");
                    assertThat(current.find() ? Long.parseLong(current.group(1)) : 0)
                            .as(text())
                            .isGreaterThan(startMillis);
                });
    }

    /** Requires {@code --verify} to succeed, and returns its output. */
    String verify() throws IOException, InterruptedException {
        CommandRun run = CommandRun.of("backup", "--verify", root.toString());
        assertThat(run.exit()).as(run.text() + "\n" + text()).isZero();
        return run.text();
    }

    /** Stops the backup, starts a ZooKeeper server on a copy of its files, and returns the number of children of {@code path}. */
    int childrenInZooKeeper(Servers servers, String path) throws Exception {
        process.terminate().awaitExit(BOUND);
        EnsembleProcess ensemble =
                servers.create("restored" + process.pid(), List.of(Flavor.APACHE), UnaryOperator.identity());
        Path data = Files.createDirectories(ensemble.server(1).directory().resolve("data/version-2"));
        try (Stream<Path> files = Files.list(root.resolve("version-2"))) {
            for (Path file : files.toList()) {
                Files.copy(file, data.resolve(file.getFileName()));
            }
        }
        ensemble.startAll(Clients.SERVING_BOUND);
        ZooKeeper client = Clients.connect(ensemble.connectString());
        try {
            return client.exists(path, false).getNumChildren();
        } finally {
            Clients.close(client);
            ensemble.close();
        }
    }

    @Override
    public void close() {
        process.close();
    }
}

package io.matriarch.cli.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lints the clients in {@code examples}, and runs each as real processes. A language that is not installed is skipped. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SidecarExamplesTest {
    private static final Path EXAMPLES = Path.of("..", "examples").toAbsolutePath();
    private static final int MISSING_TOOL = 77;

    @TempDir
    Path directory;

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void killAll() {
        processes.forEach(Process::destroyForcibly);
    }

    private Process start(ProcessBuilder builder) throws IOException {
        processes.add(builder.redirectErrorStream(true).start());
        return processes.get(processes.size() - 1);
    }

    private void run(String... command) throws Exception {
        Path output = directory.resolve("output");
        int status = start(new ProcessBuilder(command).redirectOutput(output.toFile()))
                .waitFor();
        assumeTrue(status != MISSING_TOOL, Files.readString(output));
        assertThat(status).as(Files.readString(output)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"python", "go", "node"})
    void passesItsLinterAndTypeChecker(String language) throws Exception {
        run("sh", EXAMPLES.resolve("lint.sh").toString(), language);
    }

    @ParameterizedTest
    @ValueSource(strings = {"python3", "go", "node"})
    void aKilledServiceIsReplaced_andItsSuccessorOutlivesAKilledSidecar(String program) throws Exception {
        run("sh", "-c", "command -v $0 || { echo install $0 to test its example; exit 77; }", program);
        List<String> command = new ArrayList<>(
                switch (program) {
                    case "go" -> List.of(directory.resolve("service").toString());
                    case "node" ->
                        List.of(program, EXAMPLES.resolve("node/service.js").toString());
                    default ->
                        List.of(
                                program,
                                "-B",
                                EXAMPLES.resolve("python/service.py").toString());
                });
        if (program.equals("go")) {
            run(
                    "sh",
                    "-c",
                    "cd \"$0\" && go build -buildvcs=false -o \"$1\"",
                    EXAMPLES.resolve("go").toString(),
                    command.get(0));
        }
        command.addAll(List.of(directory.resolve("socket").toString(), "/billing"));
        try (TestEnsemble ensemble = TestEnsemble.start(1)) {
            Process sidecar = sidecar(ensemble);
            Process first = start(new ProcessBuilder(command));
            long firstToken = awaitToken(first);
            Process second = start(new ProcessBuilder(command));
            first.destroyForcibly();
            long secondToken = awaitToken(second);
            assertThat(secondToken).isGreaterThan(firstToken);

            sidecar.destroyForcibly().waitFor();
            await(second, "not leading");
            sidecar(ensemble);
            assertThat(awaitToken(second)).isGreaterThan(secondToken);
        }
    }

    @Test
    void aZnodeThatMayNotBeDeletedIsReported() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1)) {
            ZooKeeper client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
            List<ACL> acl = new ArrayList<>(List.of(new ACL(Perms.CREATE | Perms.READ, Ids.ANYONE_ID_UNSAFE)));
            client.create("/billing", null, acl, CreateMode.PERSISTENT);
            client.close();
            Process sidecar = sidecar(ensemble);
            try (SocketChannel service = SocketChannel.open(UnixDomainSocketAddress.of(directory.resolve("socket")))) {
                service.write(StandardCharsets.US_ASCII.encode(
                        "GET /election?path=/billing HTTP/1.1\r\nHost: localhost\r\n\r\n"));
                assertThat(new Scanner(service, StandardCharsets.UTF_8).findWithinHorizon("leading", 0))
                        .isNotNull();
            }
            CompletableFuture.delayedExecutor(60, TimeUnit.SECONDS).execute(sidecar::destroyForcibly);
            assertThat(await(sidecar, "NOAUTH")).contains("deleting /billing/");
        }
    }

    private Process sidecar(TestEnsemble ensemble) throws IOException {
        Process sidecar = start(new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "io.matriarch.cli.Main",
                "sidecar",
                "--servers=" + ensemble.connectString(),
                "--session-timeout=4s",
                "--listen=" + directory.resolve("socket")));
        await(sidecar, "listening on");
        return sidecar;
    }

    private static long awaitToken(Process service) throws IOException {
        return Long.parseLong(await(service, "leading with token").replaceAll(".* ", ""));
    }

    private static String await(Process process, String text) throws IOException {
        StringBuilder all = new StringBuilder();
        for (String line = process.inputReader().readLine();
                line != null;
                line = process.inputReader().readLine()) {
            if (line.contains(text)) {
                return line;
            }
            all.append(line).append('\n');
        }
        throw new AssertionError("no line with '" + text + "' in:\n" + all);
    }
}

package io.matriarch.dist;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tarball's commands in a directory of each test, with loopback addresses as hosts, and stops the servers afterward. */
abstract class LocalDeployment {
    static final Duration BOUND = Duration.ofMinutes(5);

    @TempDir
    static Path software;

    private static Installation installation;

    @TempDir
    Path temporary;

    Path work;
    final int port = FreePorts.next();

    @BeforeAll
    static void unpack() throws IOException {
        installation = Installation.below(software);
    }

    @BeforeEach
    void createDirectory() throws IOException {
        work = Files.createDirectory(temporary.resolve("an operator's"));
    }

    @AfterEach
    void stopServers() throws IOException {
        for (int host = 1; host <= 4; host++) {
            server(host).ifPresent(LocalDeployment::kill);
        }
    }

    static void kill(ProcessHandle server) {
        server.destroyForcibly();
        // An orphan can remain a zombie, which has no command.
        await().until(() -> server.info().command().isEmpty());
    }

    Optional<ProcessHandle> server(int host) throws IOException {
        Path file = work.resolve("ensemble/local/127.0.0." + host + "/data/zookeeper_server.pid");
        return Files.exists(file)
                ? ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
                        .filter(process -> process.info().command().isPresent())
                : Optional.empty();
    }

    ProcessCommand command(String line) {
        return ProcessCommand.shell(line)
                .in(work)
                .firstOnPath(installation.file("bin"))
                .withJavaHome()
                .env(Map.of("XDG_CONFIG_HOME", work.toString(), "MATRIARCH_CONTEXT", "", "MATRIARCH_CLASSES", "none"));
    }

    String run(String line) {
        return command(line).separateErrors().run(BOUND).checked().output();
    }

    String refused(String line) {
        ProcessResult result = command(line).run(BOUND);
        assertThat(result.exitCode()).as("%s", result).isEqualTo(1);
        return result.output();
    }

    void followPrintedSteps(String arguments) {
        List<String> steps =
                run("matriarch init --client-port %d --quorum-port %d --election-port %d --admin-port %d %s"
                                .formatted(port, FreePorts.next(), FreePorts.next(), FreePorts.next(), arguments))
                        .lines()
                        .filter(line -> line.startsWith("  matriarch "))
                        .toList();
        assertThat(steps.stream().map(this::run).toList()).hasSize(4).last().isEqualTo("leading\n");
    }
}

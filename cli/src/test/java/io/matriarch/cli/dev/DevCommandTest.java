package io.matriarch.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.Start;
import io.matriarch.cli.ensemble.StatusCommand;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(180)
@VerifyTier
class DevCommandTest {
    @TempDir
    private Path temporary;

    private ProcessCommand dev(String... options) {
        return ProcessCommand.java(Start.class, "-Djava.io.tmpdir=" + temporary)
                .arguments("dev", "--console-port=0")
                .arguments(options);
    }

    private static void type(ChildProcess dev, String line) throws IOException {
        Writer input = dev.input();
        input.write(line + "\n");
        input.flush();
    }

    @Test
    void survivesAFailover_andQuitLeavesNothing() throws Exception {
        try (ChildProcess dev = dev("--port=0", "--json").start()) {
            JsonNode ready = new JsonMapper().readTree(dev.awaitLine("\"console\""));
            try (InputStream page =
                    URI.create(ready.path("console").asString()).toURL().openStream()) {
                assertThat(page).asString(StandardCharsets.UTF_8).contains("<html");
            }
            String first = ready.path("servers").asString().split(",", 2)[0];
            StringWriter status = new StringWriter();
            new CommandLine(new StatusCommand()).setOut(new PrintWriter(status)).execute("--servers", first);
            assertThat(status.toString()).contains("3 of 3 voters serving");

            type(dev, "kill 7");
            dev.awaitLine("Invalid server '7'");
            type(dev, "kill");
            dev.awaitLine("leads epoch");
            type(dev, "stop");
            dev.awaitLine("no quorum");
            type(dev, "start");
            dev.awaitLine("leads epoch");
            type(dev, "quit");
            assertThat(dev.awaitExit()).isZero();
        }
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void aRunDeletesTheFilesOfKilledRunsOnly_andItsOwnOnASignal() throws Exception {
        try (ChildProcess killed = dev("--port=0", "--servers=1").start()) {
            String port = killed.awaitLine("Connect string").replaceFirst(".*:", "");
            ProcessResult refused = dev("--port", port).run();
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.output()).contains("port " + port, "--port");
            killed.kill().awaitExit();
        }
        assertThat(temporary.toFile().list()).hasSize(1);
        try (ChildProcess next = dev("--port=0", "--servers=1").start()) {
            next.input().close();
            next.awaitLine("quit");
            assertThat(next.terminate().awaitExit()).isEqualTo(143);
        }
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void aChosenPortIsBelowThoseThatTheSystemAssigns() throws IOException {
        try (DevPorts ports = new DevPorts()) {
            assertThat(List.of(ports.any(), ports.exactly(0, "--port"))).allMatch(port -> port < 32_768);
        }
    }

    @Test
    void aBusyDefaultPortIsReplaced() throws IOException {
        try (DevPorts ports = new DevPorts()) {
            int busy = ports.any();
            assertThat(ports.preferably(busy)).isNotEqualTo(busy);
            assertThat(ports.busy()).containsExactly(busy);
        }
    }
}

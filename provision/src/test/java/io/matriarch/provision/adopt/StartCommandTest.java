package io.matriarch.provision.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartCommandTest {
    @Test
    void unit_suppliesTheEnvironmentAndTheArguments(@TempDir Path root) throws IOException {
        Path unit = Files.writeString(root.resolve("zk.service"), """
                Environment=DROPPED=1
                EnvironmentFile=-/defaults
                ExecStart=/zk/bin/zkServer.sh --config ${CONF} \\
                    start-foreground
                """);
        Files.writeString(root.resolve("defaults"), "CONF=\"/conf\"");
        Files.writeString(
                Files.createDirectories(root.resolve("etc/systemd/system/zk.service.d"))
                        .resolve("a.conf"),
                "Environment=\nEnvironment=\"JVMFLAGS=-Da -Db\" CONF=/overridden PATH=/bin");

        assertThat(new ServiceUnit(root, unit)
                        .command(Path.of("/m/zkServer.sh"), Path.of("/conf/zoo.cfg"), Map.of())
                        .line())
                .isEqualTo(
                        "cd / && CONF=/conf JVMFLAGS='-Da -Db' PATH=/bin /m/zkServer.sh --config /conf start-foreground");
    }

    @Test
    void dropIn_replacesTheScriptInEachCommand(@TempDir Path root) throws IOException {
        Path unit = Files.writeString(root.resolve("zk.service"), """
                ExecStartPre=/bin/true
                ExecStart=/bin/sh -c '${ZK}/bin/zkServer.sh start'
                ExecStop=-/zk/bin/zkServer.sh --config /conf stop
                """);

        assertThat(new ServiceUnit(root, unit)
                        .dropInLines(
                                Path.of("/m/zkServer.sh"),
                                Path.of("/conf/zoo.cfg"),
                                Map.of("ZOO_LOG_DIR", "/a \"5%\"")))
                .containsExactly(
                        "[Service]",
                        "Environment=\"ZOO_LOG_DIR=/a \\\"5%%\\\"\"",
                        "ExecStart=",
                        "ExecStart=/bin/sh -c '/m/zkServer.sh --config /conf start'",
                        "ExecStop=",
                        "ExecStop=-/m/zkServer.sh --config /conf stop");
    }

    @Test
    void trial_withholdsOptionsWithSideEffects() {
        assertThat(
                        TrialJvm.harmless(
                                OptionWords.split(
                                        "-agentlib:jdwp=address=5005 -Xlog:gc*:file=gc.log -Xloggc:gc.log -XX:+AlwaysPreTouch"
                                                + " '-XX:OnError=restart it' -XX:StartFlightRecording -Dcom.sun.management.config.file=f -XX:GCLogFileSize=1m")))
                .containsExactly("-Xlog:gc*", "-XX:GCLogFileSize=1m");
    }

    @Test
    void secrets_areMaskedInPropertiesAndAgents() {
        assertThat(
                        OptionWords.shownOutput(
                                "-javaagent:a.jar=port=1,password=x -Djavax.net.ssl.keyStorePassword=x -javaagent:b.jar=7071:b.yml"))
                .isEqualTo("-javaagent:a.jar=*** -Djavax.net.ssl.keyStorePassword=*** -javaagent:b.jar=7071:b.yml");
    }

    @ParameterizedTest
    @CsvSource({"/zk/logs, 0", "/matriarch/logs, 1"})
    void otherLogDirectory_isAProblem(String directory, int problems) {
        LiveComparison comparison = new LiveComparison();
        comparison.compareLogDirectory(
                JvmOptions.of(List.of("-Dzookeeper.log.dir=/zk/bin/../logs")),
                JvmOptions.of(List.of("-Dzookeeper.log.dir=" + directory)));
        assertThat(comparison.problems).hasSize(problems);
    }
}

package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** CVE-2026-24308: the secrets of a client configuration reach no log and no message. */
@VerifyTier
class ClientSecretsTest {
    private static final String SECRET = "hunter2-secret";

    @TempDir
    Path directory;

    @Test
    void secrets_stayOutOfTheDebugLog() throws Exception {
        Files.writeString(directory.resolve("password"), "ann:" + SECRET);
        Files.writeString(directory.resolve("context.properties"), "matriarch.auth=digest:password");
        Files.writeString(
                directory.resolve("client.properties"),
                "zookeeper.ssl.keyStore.password=" + SECRET + "\nzookeeper.ssl.trustStore.password=" + SECRET);
        CommandJvm shell = CommandJvm.run(
                directory,
                List.of(
                        "-Dmatriarch.log.level=DEBUG",
                        "-Dmatriarch.log.libraryLevel=DEBUG",
                        "-Dzookeeper.ssl.keyStore.password=old-" + SECRET),
                "shell --context . --client-configuration client.properties --servers 127.0.0.1:" + FreePorts.next()
                        + " ls /",
                "");
        assertThat(shell.output(1)).contains("Initiating client connection").doesNotContain(SECRET);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "zookeeper.ssl.keyStore.password=\n" + SECRET,
                "zookeeper.ssl.keyStore.pasword=" + SECRET,
                "zookeeper.client.secure=true zookeeper.ssl.keyStore.password=" + SECRET,
                "zookeeper.ssl.keyStore.location=a\\\nzookeeper.ssl.keyStore.password=" + SECRET,
                "matriarch.servers=ann:" + SECRET + "@zk1:2181"
            })
    void secrets_stayOutOfErrorMessages(String text) throws Exception {
        Files.writeString(directory.resolve("context.properties"), text);
        assertThat(CommandJvm.run(directory, List.of(), "context show .", "").output(2))
                .contains("context.properties")
                .doesNotContain(SECRET);
    }
}

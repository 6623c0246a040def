package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands whose {@code jute.maxbuffer} differs from that of the server. */
@VerifyTier
class BufferLimitTest {
    private static final int PORT = FreePorts.next();
    private static final String SHELL = "shell --servers 127.0.0.1:" + PORT;
    private static final String LARGE = "x".repeat(3_000_000);

    @TempDir
    static Path directory;

    private static MatriarchServer server;

    @BeforeAll
    static void start() throws Exception {
        Files.writeString(directory.resolve("context.properties"), "jute.maxbuffer=10485760\n");
        Path config = Files.writeString(
                directory.resolve("zoo.cfg"),
                "admin.enableServer=false\nclientPortAddress=127.0.0.1\nclientPort=" + PORT + "\ndataDir=" + directory);
        System.setProperty("jute.maxbuffer", "4000000");
        ServerConfig loaded;
        try {
            loaded = ServerConfig.load(config);
        } finally {
            System.clearProperty("jute.maxbuffer");
        }
        server = MatriarchServer.start(loaded);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void largeData_isWrittenWithAContext_andReadWithout() throws Exception {
        run(SHELL + " --wait 60s --context .", "create /big " + LARGE).output(0);
        assertThat(run(SHELL, "get /big\nexport /big big.json").output(0).indexOf(LARGE))
                .isZero();
        assertThat(run(SHELL, "import big.json /copy").output(1))
                .contains("this client's jute.maxbuffer allows 1048575", "4000000", "context", "JVMFLAGS");
    }

    @Test
    void writeAboveTheServersLimit_namesTheServer() throws Exception {
        assertThat(run(SHELL + " --wait 60s --context .", "set / " + LARGE + LARGE)
                        .output(1))
                .contains("6000021 bytes", "the server's jute.maxbuffer allows 4000000", "on every server");
    }

    @Test
    void childListAboveTheDefault_isListedAndDeleted() throws Exception {
        String creates = ("create -s /q/" + "n".repeat(20_000) + "\n").repeat(60);
        run(SHELL + " --wait 60s", "create /q\n" + creates).output(0);
        assertThat(run(SHELL, "ls /q\ndeleteall /q").output(0).indexOf("n0000000059"))
                .isGreaterThan(1 << 20);
        run(SHELL + " stat /q", "").output(1);
    }

    private static CommandJvm run(String line, String input) throws Exception {
        return CommandJvm.run(directory, List.of(), line, input);
    }
}

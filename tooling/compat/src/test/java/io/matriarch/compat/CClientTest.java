package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** ZooKeeper's client in C hears the same from our server as from Apache's. Skipped where Debian's zookeeper-bin is missing. */
@Timeout(120)
@VerifyTier
class CClientTest {
    private static final Path CLIENT = Path.of("/usr/lib/zookeeper/bin/cli_mt");

    /** The last one shows that all before it were answered: answers come in order. */
    private static final List<String> COMMANDS = List.of(
            "addauth digest ann:secret",
            "create /a",
            "create /a",
            "set /a one",
            "get /a",
            "exists /b",
            "delete /b",
            "create +e /e",
            "create /e/below",
            "delete /e",
            "create /p",
            "create /p/q",
            "ls /p",
            "delete /p",
            "delete /p/q",
            "delete /p",
            "sync /a",
            "delete /a",
            "get /last");

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    @Test
    void answersAreThoseOfApache() throws Exception {
        assumeTrue(Files.isExecutable(CLIENT), "Debian's zookeeper-bin is not installed");
        List<String> matriarch =
                talk(SERVERS.start("own-c", List.of(Servers.underTest())).connectString());
        assertThat(matriarch).hasSizeGreaterThan(COMMANDS.size() / 2);
        assertThat(matriarch)
                .isEqualTo(
                        talk(SERVERS.start("apache-c", List.of(Flavor.APACHE)).connectString()));
    }

    /** What the client says of each answer: its code, names and values, without times and ids. */
    private static List<String> talk(String server) throws IOException, InterruptedException {
        ChildProcess client = ProcessCommand.of(CLIENT.toString(), "-h", server).start();
        List<String> reported = new ArrayList<>();
        try (BufferedReader out = client.reader();
                Writer in = client.input()) {
            in.write(String.join("\n", COMMANDS) + "\n");
            in.flush();
            String line = out.readLine();
            while (line != null && !line.startsWith("/last: rc")) {
                if (line.contains("rc =") || line.startsWith("\t") || line.contains("value")) {
                    reported.add(line.strip().replaceFirst("(time|zxid) ?=.*", "$1"));
                }
                line = out.readLine();
            }
            assertThat(line)
                    .as("the answer to the last command, after %s", reported)
                    .isNotNull();
            in.write("quit\n");
        } finally {
            assertThat(client.process().waitFor(10, TimeUnit.SECONDS)
                            || client.kill().awaitExit() != 0)
                    .isTrue();
        }
        return reported;
    }
}

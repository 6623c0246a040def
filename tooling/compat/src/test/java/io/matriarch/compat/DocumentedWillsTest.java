package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The lines of docs/reference/libraries.md with which programs in other languages leave a last will, as they stand there: when such
 * a program is killed, its ephemeral znode is gone long before its session would end.
 */
@Timeout(120)
@VerifyTier
class DocumentedWillsTest {
    private static final Path C_HEADER = Path.of("/usr/include/zookeeper/zookeeper.h");
    private static final String SESSION_MILLIS = "40000";
    private static final long SOON_SECONDS = 10;

    private static final String PYTHON_START = """
            import signal, socket
            from kazoo.client import KazooClient
            """;

    private static final String PYTHON_END = """
            zk.create("/will-python", b"", ephemeral=True)
            print("ready", flush=True)
            signal.pause()
            """;

    private static final String C_START = """
            #include <inttypes.h>
            #include <stdio.h>
            #include <string.h>
            #include <sys/socket.h>
            #include <sys/un.h>
            #include <unistd.h>
            #include <zookeeper/zookeeper.h>
            int main(void) {
                zoo_set_debug_level(ZOO_LOG_LEVEL_ERROR);
                zhandle_t *zk = zookeeper_init("127.0.0.1:2181", NULL, %s, NULL, NULL, 0);
                while (zoo_create(zk, "/will-c", "", 0, &ZOO_OPEN_ACL_UNSAFE, ZOO_EPHEMERAL, NULL, 0) != ZOK) usleep(10000);
            """.formatted(SESSION_MILLIS);

    private static final String C_END = """
                puts("ready");
                fflush(stdout);
                pause();
            }
            """;

    @RegisterExtension
    static final Servers SERVERS = Servers.of(1);

    @TempDir
    private Path directory;

    /** The example in this language, with the addresses of this test. */
    private String example(String language) throws IOException {
        String page = Files.readString(Path.of("../../docs/reference/libraries.md"));
        String start = "```" + language + "\n";
        int from = page.indexOf(start, page.indexOf("Any program can leave a will"));
        assertThat(from).as(language + " in docs/reference/libraries.md").isPositive();
        return page.substring(from + start.length(), page.indexOf("```", from + start.length()));
    }

    private String here(String text) {
        return text.replace("/run/matriarch/witness.sock", socket().toString())
                .replace("127.0.0.1:2181", SERVERS.ensemble().connectString());
    }

    private Path socket() {
        return directory.resolve("w.sock");
    }

    private void assertLeavesAtOnce(String znode, String... command) throws Exception {
        ZooKeeper looker = new ZooKeeper(SERVERS.ensemble().connectString(), 30_000, event -> {});
        try (ChildProcess witness = ProcessCommand.of(
                        Installation.launcher().toString(), "witness", "--socket", socket().toString())
                .start()) {
            witness.awaitLine("listening");
            try (ChildProcess program = ProcessCommand.of(command).start()) {
                assertThat(program.awaitLine("")).isEqualTo("ready");
                CompletableFuture<Void> gone = new CompletableFuture<>();
                assertThat(looker.exists(znode, event -> gone.complete(null))).isNotNull();
                program.kill();
                assertThat(gone).succeedsWithin(SOON_SECONDS, TimeUnit.SECONDS);
            }
        } finally {
            looker.close();
        }
    }

    @Test
    void python() throws Exception {
        assumeTrue(Kazoo.isInstalled(), "no kazoo here: apt-get install python3-kazoo");
        String text = PYTHON_START
                + example("python").replace("2181\")", "2181\", timeout=" + SESSION_MILLIS + " / 1000)")
                + PYTHON_END;
        Path script = Files.writeString(directory.resolve("will.py"), here(text));
        assertLeavesAtOnce("/will-python", Kazoo.python(), script.toString());
    }

    @Test
    void c() throws Exception {
        assumeTrue(Files.exists(C_HEADER), "no C client here: apt-get install gcc libzookeeper-mt-dev");
        Path source = Files.writeString(directory.resolve("will.c"), here(C_START + example("c") + C_END));
        Path binary = directory.resolve("will");
        ProcessCommand.of("gcc", "-Wall", "-Werror", "-DTHREADED")
                .arguments("-o", binary.toString(), source.toString(), "-lzookeeper_mt")
                .run()
                .checked();
        assertLeavesAtOnce("/will-c", binary.toString());
    }
}

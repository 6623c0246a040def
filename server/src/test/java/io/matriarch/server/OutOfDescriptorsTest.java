package io.matriarch.server;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.EOFException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A server process that clients leave no file descriptors: it refuses some of them, and goes on writing. */
@Timeout(120)
@EnabledOnOs(OS.LINUX)
@VerifyTier
class OutOfDescriptorsTest {
    private static final int LIMIT = 250;

    @TempDir
    Path dir;

    @Test
    void theLogGetsTheLastOnes() throws Exception {
        int port = FreePorts.next();
        Path config = Files.writeString(
                dir.resolve("zoo.cfg"),
                "tickTime=2000\ndataDir=" + dir + "/data\nclientPort=" + port + "\nsnapCount=20\nmaxClientCnxns=0\n"
                        + "admin.serverAddress=127.0.0.1\nadmin.serverPort=0\n");
        List<Socket> idle = new ArrayList<>();
        try (ChildProcess server = ProcessCommand.java(ServerProcess.class)
                .arguments(config.toString())
                .wrappedIn(List.of("sh", "-c", "ulimit -n " + LIMIT + "; exec \"$0\" \"$@\""))
                .start()) {
            RawSession writer = connect(port);
            for (int i = 0; i < 2 * LIMIT; i++) {
                idle.add(new Socket(InetAddress.getLoopbackAddress(), port));
            }
            for (int i = 0; i < 200; i++) {
                writer.call(new Request.Create(OpCode.CREATE, "/n" + i, Bytes.EMPTY, Acl.OPEN, 0, 0));
            }
            assertThat(server.awaitLine("refused a connection from 127.0.0.1"))
                    .contains(LIMIT + " file descriptors", "ulimit -n");
            for (Socket socket : idle) {
                socket.close();
            }
            connect(port).close();
            writer.close();
        }
    }

    /** The server may need a moment to start, and later to notice that there is room again. */
    private static RawSession connect(int port) {
        return await().atMost(Duration.ofMinutes(2))
                .ignoreExceptionsMatching(e -> e instanceof EOFException || e instanceof SocketException)
                .until(() -> RawSession.open(port, 30_000), Objects::nonNull);
    }
}

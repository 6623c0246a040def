package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** The last line that a server's process logs is an error with the cause and the exit code. */
@VerifyTier
class LastLogLineTest {
    private static final String CLIENT_PORT = "clientPortAddress=127.0.0.1\nclientPort=";

    @TempDir
    Path dir;

    @Test
    void invalidSetting() throws IOException {
        run(CLIENT_PORT + "0\ntickTime=soon", 2, "tickTime=soon");
    }

    @Test
    void floodOfInvalidSettings() throws IOException {
        StringBuilder lines = new StringBuilder(CLIENT_PORT + "0\n");
        for (int id = 1; id <= 200; id++) {
            lines.append("server.").append(id).append("=x\n");
        }
        assertThat(run(lines.toString(), 2, "server.1=x")).hasSizeLessThan(30);
    }

    @Test
    void damagedData() throws IOException {
        Files.writeString(Files.createDirectory(dir.resolve("version-2")).resolve("snapshot.5"), "damaged");
        Files.writeString(dir.resolve("version-2/log.6"), "damaged");
        run(CLIENT_PORT + 0, 10, "version-2");
    }

    @Test
    void clientPortInUse() throws IOException {
        try (ServerSocket taken = listener()) {
            run(CLIENT_PORT + taken.getLocalPort(), 1, "cannot listen on client port");
        }
    }

    @Test
    void electionPortInUse() throws IOException {
        Files.writeString(dir.resolve("myid"), "1");
        try (ServerSocket taken = listener();
                ServerSocket quorum = listener();
                ServerSocket peerQuorum = listener();
                ServerSocket peerElection = listener()) {
            String members = "\ninitLimit=5\nsyncLimit=5\nserver.1=127.0.0.1:%d:%d\nserver.2=127.0.0.1:%d:%d"
                    .formatted(
                            quorum.getLocalPort(),
                            taken.getLocalPort(),
                            peerQuorum.getLocalPort(),
                            peerElection.getLocalPort());
            run(CLIENT_PORT + 0 + members, 14, "cannot listen on election port");
        }
    }

    private static ServerSocket listener() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private List<ILoggingEvent> run(String settings, int exitCode, String cause) throws IOException {
        Path zooCfg =
                Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + dir + "\nadmin.enableServer=false\n" + settings);
        Logger logger = (Logger) LoggerFactory.getLogger("io.matriarch");
        Level level = logger.getLevel();
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.INFO);
        try {
            assertThat(ServerProcess.run(zooCfg)).isEqualTo(exitCode);
        } finally {
            logger.setLevel(level);
            logger.detachAppender(log);
            MDC.remove(LogKeys.SERVER_ID);
        }
        ILoggingEvent last = log.list.get(log.list.size() - 1);
        assertThat(last.getLevel()).isEqualTo(Level.ERROR);
        assertThat(last.getFormattedMessage()).contains(cause, "exit code " + exitCode);
        return log.list;
    }
}

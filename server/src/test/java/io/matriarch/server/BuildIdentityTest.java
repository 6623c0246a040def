package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.admin.JsonValue;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.BuildInfo;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Checks the places where a server reports its build. */
@Timeout(60)
@VerifyTier
class BuildIdentityTest {
    private static final BuildInfo BUILD = BuildInfo.CURRENT;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"tickTime=invalid", "unknownSetting=1"})
    void firstLogLine_precedesWarningsAndErrors(String setting) throws IOException {
        Path zooCfg = zooCfg(setting);
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        Logger logger = (Logger) LoggerFactory.getLogger(MatriarchServer.class);
        Level level = logger.getLevel();
        Thread starter = Thread.currentThread();
        List<String> lines = new ArrayList<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (Thread.currentThread().equals(starter)) {
                    lines.add(event.getFormattedMessage());
                }
            }
        };
        appender.start();
        root.addAppender(appender);
        logger.setLevel(Level.INFO);
        try {
            if (setting.endsWith("invalid")) {
                assertThat(ServerProcess.run(zooCfg)).isEqualTo(2);
            } else {
                MatriarchServer.start(ServerConfig.load(zooCfg)).close();
            }
        } finally {
            logger.setLevel(level);
            root.detachAppender(appender);
        }
        assertThat(lines.get(0)).contains(BUILD.text());
        assertThat(lines).anyMatch(line -> line.contains(setting.split("=")[0]));
    }

    @Test
    void adminPort_hasACommandAndAMetric() throws IOException {
        try (MatriarchServer server = MatriarchServer.start(ServerConfig.load(zooCfg("")))) {
            assertThat(JsonValue.object(get(server, "/commands/version")))
                    .containsEntry("version", BUILD.version())
                    .containsEntry("commit", BUILD.commit())
                    .containsEntry("commit_date", Objects.toString(BUILD.commitDate(), null))
                    .containsEntry("modified", BUILD.isModified())
                    .containsEntry("error", null);
            assertThat(get(server, "/metrics").lines())
                    .contains(
                            "matriarch_build_info{version=\"%s\",commit=\"%s\",commit_date=\"%s\",modified=\"%s\"} 1.0"
                                    .formatted(
                                            BUILD.version(),
                                            Objects.toString(BUILD.commit(), "unknown"),
                                            Objects.toString(BUILD.commitDate(), "unknown"),
                                            BUILD.isModified()));
            assertThat(JsonValue.object(get(server, "/commands/monitor")).keySet())
                    .as("Telegraf rejects other keys in mntr")
                    .allMatch(key -> key.matches("\\w+"));
        }
    }

    private Path zooCfg(String setting) throws IOException {
        return Files.writeString(directory.resolve("zoo.cfg"), """
                dataDir=%s
                clientPort=0
                clientPortAddress=127.0.0.1
                admin.serverAddress=127.0.0.1
                admin.serverPort=0
                %s
                """.formatted(directory.resolve("data"), setting));
    }

    private static String get(MatriarchServer server, String path) throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + server.adminPort() + path);
        try (InputStream in = uri.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

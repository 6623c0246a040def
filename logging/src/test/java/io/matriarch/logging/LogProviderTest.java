package io.matriarch.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.joran.spi.JoranException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogProviderTest {
    @TempDir
    Path directory;

    /** Commands that print for programs switch the log off for their process, which is that of all tests. */
    @BeforeEach
    void resetLevel() {
        System.clearProperty(LogConfigurator.LEVEL_PROPERTY);
    }

    @Test
    void withoutAFileLinesOfInfoGoToTheConsole() {
        Logger root = root();
        assertThat(root.getLevel()).isEqualTo(Level.INFO);
        assertThat(root.getAppender("console")).isInstanceOf(ConsoleAppender.class);
        assertThat(root.getLoggerContext().isStarted()).isTrue();
        assertThat(root.getLoggerContext().getMDCAdapter()).isNotNull();
    }

    @Test
    void logbackConfigurationFile_takesPrecedence() throws IOException {
        Path file = directory.resolve("own.xml");
        Files.writeString(file, "<configuration><root level=\"ERROR\"/></configuration>");
        System.setProperty(LogConfigurator.FILE_PROPERTY, file.toString());
        try {
            assertThat(root().getLevel()).isEqualTo(Level.ERROR);
        } finally {
            System.clearProperty(LogConfigurator.FILE_PROPERTY);
        }
    }

    @Test
    void aFileWrittenForZooKeeperGetsItsLevelAndTheServerIdOnEveryThread()
            throws IOException, InterruptedException, JoranException {
        Path log = directory.resolve("server.log");
        Path file = Files.writeString(directory.resolve("own.xml"), """
                <configuration>
                  <appender name="FILE" class="ch.qos.logback.core.FileAppender">
                    <file>%s</file>
                    <encoder><pattern>[myid:%%X{myid}] %%X{other}%%m%%n</pattern></encoder>
                  </appender>
                  <logger name="org.apache.zookeeper" level="INFO"/>
                  <root level="ERROR"><appender-ref ref="FILE"/></root>
                </configuration>
                """.formatted(log));
        System.setProperty(LogConfigurator.FILE_PROPERTY, file.toString());
        LogProvider provider = new LogProvider();
        try {
            provider.initialize();
        } finally {
            System.clearProperty(LogConfigurator.FILE_PROPERTY);
        }
        LoggerContext context = (LoggerContext) provider.getLoggerFactory();
        Logger logger = context.getLogger("io.matriarch.zab");
        provider.getMDCAdapter().put("myid", "7");
        provider.getMDCAdapter().put("other", "main: ");
        Thread thread = new Thread(() -> logger.info("first"));
        thread.start();
        thread.join();

        // Logback takes these steps for a file with scan="true".
        context.reset();
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(file.toFile());
        logger.info("second");
        context.stop();
        assertThat(log).hasContent("[myid:7] first\n[myid:7] main: second");
    }

    @Test
    void zooKeepersProperties_selectARollingFile() throws IOException {
        System.setProperty(LogConfigurator.ROOT_PROPERTY, "WARN, ROLLINGFILE");
        System.setProperty("zookeeper.log.dir", directory.resolve("logs").toString());
        System.setProperty("zookeeper.log.file", "server.log");
        try {
            Logger root = root();
            assertThat(root.getLevel()).isEqualTo(Level.WARN);
            assertThat(root.getAppender("console")).isNull();
            root.warn("one line");
            root.getLoggerContext().stop();
            assertThat(directory.resolve("logs/server.log")).content().endsWith(" WARN  one line\n");
        } finally {
            Stream.of(LogConfigurator.ROOT_PROPERTY, "zookeeper.log.dir", "zookeeper.log.file")
                    .forEach(System::clearProperty);
        }
    }

    @Test
    void unwritableFile_fallsBackToTheConsole() throws IOException {
        System.setProperty(LogConfigurator.ROOT_PROPERTY, "INFO,ROLLINGFILE");
        System.setProperty(
                "zookeeper.log.dir", Files.createFile(directory.resolve("file")).toString());
        try {
            assertThat(root().getAppender("console")).isNotNull();
        } finally {
            System.clearProperty(LogConfigurator.ROOT_PROPERTY);
            System.clearProperty("zookeeper.log.dir");
        }
    }

    /** Initializes the provider as SLF4J does. */
    private static Logger root() {
        LogProvider provider = new LogProvider();
        provider.initialize();
        LoggerContext context = (LoggerContext) provider.getLoggerFactory();
        return context.getLogger(Logger.ROOT_LOGGER_NAME);
    }
}

package io.matriarch.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.read.ListAppender;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code conf/logback.xml} beside zoo.cfg, at the start and while a server runs. */
class LogbackXmlTest {
    @TempDir
    Path conf;

    private final LoggerContext context = new LoggerContext();
    private long seconds = 1_000;

    @BeforeEach
    void resetLevel() {
        System.clearProperty(LogConfigurator.LEVEL_PROPERTY);
        context.setMDCAdapter(new LogbackMDCAdapter());
    }

    private LogbackXml configured() {
        LogbackXml file = LogbackXml.on("lib/matriarch.jar" + File.pathSeparator + conf, context)
                .orElseThrow();
        file.configure();
        return file;
    }

    private void write(String text) throws IOException {
        Path file = Files.writeString(conf.resolve("logback.xml"), text);
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000 * seconds++));
    }

    private Level level() {
        return context.getLogger(Logger.ROOT_LOGGER_NAME).getLevel();
    }

    @Test
    void classPathWithoutADirectory_hasNoFileToWatch() {
        assertThat(LogbackXml.on("lib/matriarch.jar:lib/other.jar", context)).isEmpty();
    }

    @Test
    void fileOnTheClassPath_isRead() throws IOException {
        write("<configuration><root level=\"ERROR\"/></configuration>");
        configured();
        assertThat(level()).isEqualTo(Level.ERROR);
    }

    @Test
    void fileAboveTheSizeLimit_isNotRead() throws IOException {
        write("<configuration><root level=\"ERROR\"/></configuration>" + " ".repeat(1 << 20));
        configured();
        assertThat(level()).isEqualTo(Level.INFO);
    }

    @Test
    void fileMayBeCreatedChangedAndDeletedAtRunTime() throws IOException {
        LogbackXml file = configured();
        assertThat(level()).isEqualTo(Level.INFO);
        write("<configuration><root level=\"TRACE\"/></configuration>");
        file.reloadIfChanged();
        assertThat(level()).isEqualTo(Level.TRACE);
        write("<configuration><root level=\"WARN\"/></configuration>");
        file.reloadIfChanged();
        assertThat(level()).isEqualTo(Level.WARN);
        Files.delete(conf.resolve("logback.xml"));
        file.reloadIfChanged();
        assertThat(level()).isEqualTo(Level.INFO);
        assertThat(context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("console"))
                .isNotNull();
    }

    @ParameterizedTest
    @CsvSource({
        "org.apache, io.matriarch.server.ServerHost",
        "org.apache.zookeeper, io.matriarch.server.ServerHost",
        "org.apache.zookeeper.server, io.matriarch.storage",
        "org.apache.zookeeper.server.quorum, io.matriarch.zab",
        "org.apache.zookeeper.server.quorum, io.matriarch.election",
        "org.apache.zookeeper.server.quorum.QuorumCnxManager, io.matriarch.server.election.ElectionPort",
        "org.apache.zookeeper.server.NIOServerCnxn, io.matriarch.session",
        "org.apache.zookeeper.server.persistence, io.matriarch.storage"
    })
    void levelsOfZooKeepersLoggersApplyUntilTheyAreRemoved(String zooKeeperLogger, String matriarchLogger)
            throws IOException {
        write("<configuration><logger name='" + zooKeeperLogger
                + "' level='DEBUG'/><root level='ERROR'/></configuration>");
        LogbackXml file = configured();
        assertThat(context.getLogger(matriarchLogger).getEffectiveLevel()).isEqualTo(Level.DEBUG);
        Files.delete(conf.resolve("logback.xml"));
        file.reloadIfChanged();
        assertThat(context.getLogger(matriarchLogger).getEffectiveLevel()).isEqualTo(Level.INFO);
    }

    @Test
    void theMostSpecificLevelApplies() throws IOException {
        write("""
                <configuration>
                  <logger name="org.apache.zookeeper.server.quorum.FastLeaderElection" level="DEBUG"/>
                  <logger name="org.apache.zookeeper.server.quorum" level="WARN"/>
                  <logger name="org.apache.zookeeper.server.persistence" level="OFF"/>
                  <logger name="org.apache.zookeeper" level="ERROR"/>
                  <logger name="io.matriarch.storage" level="TRACE"/>
                </configuration>
                """);
        configured();
        assertThat(List.of("election", "zab", "storage", "session"))
                .map(name -> context.getLogger("io.matriarch." + name).getEffectiveLevel())
                .containsExactly(Level.DEBUG, Level.WARN, Level.TRACE, Level.ERROR);
    }

    @Test
    void appendersOfZooKeepersLoggersReceiveEachEventOnce() throws IOException {
        write("""
                <configuration>
                  <appender name="LIST" class="ch.qos.logback.core.read.ListAppender"/>
                  <logger name="org.apache.zookeeper" level="INFO" additivity="false"><appender-ref ref="LIST"/></logger>
                  <root level="ERROR"><appender-ref ref="LIST"/></root>
                </configuration>
                """);
        configured();
        context.getLogger("io.matriarch.zab").info("one line");
        ListAppender<ILoggingEvent> appender = (ListAppender<ILoggingEvent>)
                context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("LIST");
        assertThat(appender.list).hasSize(1);
    }

    @Test
    void unreadableFile_changesNothing() throws IOException {
        write("<configuration><root level=\"WARN\"/></configuration>");
        LogbackXml file = configured();
        write("<configuration><root level=");
        file.reloadIfChanged();
        assertThat(level()).isEqualTo(Level.WARN);
    }
}

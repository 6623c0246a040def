package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code conf/logback.xml} beside zoo.cfg, at the start and while a server runs. */
class LogbackXmlTest {
    @TempDir
    Path conf;

    private final LoggerContext context = new LoggerContext();
    private long seconds = 1_000;

    @BeforeEach
    void forgetTheLevel() {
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
    void withoutADirectoryThereIsNoneToFollow() {
        assertThat(LogbackXml.on("lib/matriarch.jar:lib/other.jar", context)).isEmpty();
    }

    @Test
    void theOneOfTheClassPathIsRead() throws IOException {
        write("<configuration><root level=\"ERROR\"/></configuration>");
        configured();
        assertThat(level()).isEqualTo(Level.ERROR);
    }

    @Test
    void itMayComeChangeAndGoWhileTheProcessRuns() throws IOException {
        LogbackXml file = configured();
        assertThat(level()).isEqualTo(Level.INFO);
        write("<configuration><root level=\"DEBUG\"/></configuration>");
        file.reloadIfChanged();
        assertThat(level()).isEqualTo(Level.DEBUG);
        write("<configuration><root level=\"WARN\"/></configuration>");
        file.reloadIfChanged();
        assertThat(level()).isEqualTo(Level.WARN);
        Files.delete(conf.resolve("logback.xml"));
        file.reloadIfChanged();
        assertThat(level()).isEqualTo(Level.INFO);
        assertThat(context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("console"))
                .isNotNull();
    }

    @Test
    void oneThatCannotBeReadChangesNothing() throws IOException {
        write("<configuration><root level=\"WARN\"/></configuration>");
        LogbackXml file = configured();
        write("<configuration><root level=");
        file.reloadIfChanged();
        assertThat(level()).isEqualTo(Level.WARN);
    }
}

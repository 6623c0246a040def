package io.matriarch.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.util.FileSize;
import io.matriarch.server.LogKeys;
import org.jspecify.annotations.Nullable;

/**
 * The default audit log appender, used when no logback.xml is present. It writes a rolling file with the same names, sizes and pattern as
 * ZooKeeper's logback.xml. The file is opened on the first event, because most servers and all other commands never write one.
 */
final class AuditFile extends AppenderBase<ILoggingEvent> {
    private static final FileSize MAX_SIZE = FileSize.valueOf("10MB");
    private static final int MAX_OLD_FILES = 10;

    private final LoggerContext loggers;
    private @Nullable OutputStreamAppender<ILoggingEvent> opened;

    private AuditFile(LoggerContext loggers) {
        this.loggers = loggers;
    }

    /** Makes this appender the only destination of the audit log. */
    static void install(LoggerContext context) {
        AuditFile file = new AuditFile(context);
        file.setContext(context);
        file.setName("audit");
        file.start();
        Logger logger = context.getLogger(LogKeys.AUDIT_LOGGER);
        logger.setLevel(Level.INFO);
        logger.setAdditive(false);
        logger.addAppender(file);
    }

    @Override
    protected void append(ILoggingEvent event) {
        OutputStreamAppender<ILoggingEvent> file = opened;
        if (file == null) {
            file = open();
            opened = file;
        }
        file.doAppend(event);
    }

    /** Opens the audit file. Falls back to the console on failure, so that no audit event is lost. */
    private OutputStreamAppender<ILoggingEvent> open() {
        String name = System.getProperty("zookeeper.log.dir", ".") + "/"
                + System.getProperty("zookeeper.auditlog.file", "zookeeper_audit.log");
        // Logback treats a percent sign in a file name as a pattern and has no way to escape it.
        if (!name.contains("%")) {
            OutputStreamAppender<ILoggingEvent> file =
                    LogConfigurator.rollingFile(name, MAX_SIZE, MAX_OLD_FILES, loggers);
            LogConfigurator.started(file, new AuditEncoder(), "audit file", loggers);
            if (file.isStarted()) {
                return file;
            }
        }
        System.err.println(name + ": cannot open this file. The audit log is written to the console instead.");
        return LogConfigurator.started(new ConsoleAppender<>(), new AuditEncoder(), "audit console", loggers);
    }

    @Override
    public void stop() {
        super.stop();
        if (opened != null) {
            opened.stop();
        }
    }
}

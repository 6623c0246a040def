package io.matriarch.cli;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LogbackServiceProvider;
import ch.qos.logback.core.CoreConstants;
import java.util.Optional;

/**
 * An SLF4J provider that configures Logback directly with {@link LogConfigurator}. Logback's default initialization searches all jars for
 * configurations and records each step, which takes a seventh of the server's startup time. Logback still reads a file given by {@code
 * -Dlogback.configurationFile}, and {@link LogbackXml} reads the file that ZooKeeper's scripts put on the class path.
 */
public final class LogProvider extends LogbackServiceProvider {
    /** Called by SLF4J. */
    public LogProvider() {}

    @Override
    public void initialize() {
        if (System.getProperty(LogConfigurator.FILE_PROPERTY) != null) {
            super.initialize();
            return;
        }
        LoggerContext context = (LoggerContext) getLoggerFactory();
        context.setName(CoreConstants.DEFAULT_CONTEXT_NAME);
        context.setMDCAdapter(getMDCAdapter());
        // A level given on the command line takes precedence over logback.xml.
        Optional<LogbackXml> file = System.getProperty(LogConfigurator.LEVEL_PROPERTY) == null
                ? LogbackXml.on(System.getProperty("java.class.path", ""), context)
                : Optional.empty();
        file.ifPresentOrElse(LogbackXml::configure, () -> LogConfigurator.configureInCode(context));
        context.start();
        file.ifPresent(LogbackXml::follow);
    }
}

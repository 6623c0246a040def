package io.matriarch.logging;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LogbackServiceProvider;
import ch.qos.logback.core.CoreConstants;
import io.matriarch.keys.internal.FileLimit;
import java.util.Optional;
import org.slf4j.spi.MDCAdapter;

/**
 * An SLF4J provider that configures Logback directly with {@link LogConfigurator}. Logback's default initialization searches all jars for
 * configurations and records each step, which takes a seventh of the server's startup time. Logback still reads a file given by {@code
 * -Dlogback.configurationFile}, and {@link LogbackXml} reads the file that ZooKeeper's scripts put on the class path.
 */
public final class LogProvider extends LogbackServiceProvider {
    private final MDCAdapter mdc = new ServerIdMdcAdapter();

    /** Called by SLF4J. */
    public LogProvider() {}

    @Override
    public MDCAdapter getMDCAdapter() {
        return mdc;
    }

    @Override
    public void initialize() {
        LoggerContext context = (LoggerContext) getLoggerFactory();
        context.addConfigurationEventListener(new LoggerAliases(context));
        LogFallback fallback = new LogFallback(context);
        context.addConfigurationEventListener(fallback);
        String named = System.getProperty(LogConfigurator.FILE_PROPERTY);
        if (named != null && isWithinLimit(named)) {
            super.initialize();
            // Replace the adapter that the superclass has installed.
            context.setMDCAdapter(mdc);
            // Logback sends no event for a file that it cannot parse.
            fallback.apply(named);
            return;
        }
        context.setName(CoreConstants.DEFAULT_CONTEXT_NAME);
        context.setMDCAdapter(mdc);
        // A level or format given on the command line takes precedence over logback.xml.
        Optional<LogbackXml> file = System.getProperty(LogConfigurator.LEVEL_PROPERTY) == null
                        && System.getProperty(LogConfigurator.FORMAT_PROPERTY) == null
                ? LogbackXml.on(System.getProperty("java.class.path", ""), context)
                : Optional.empty();
        file.ifPresentOrElse(LogbackXml::configure, () -> LogConfigurator.configureInCode(context));
        context.start();
        file.ifPresent(LogbackXml::follow);
    }

    private static boolean isWithinLimit(String file) {
        try {
            FileLimit.SETTINGS.check(file);
            return true;
        } catch (FileLimit.TooLargeException e) {
            System.err.println(e.getMessage() + "; ignoring -D" + LogConfigurator.FILE_PROPERTY);
            return false;
        }
    }
}

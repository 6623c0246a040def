package io.matriarch.spring;

import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;

/** Quiets ZooKeeper's client, which logs every connection attempt with a stack trace. The library reports an outage and its cause. */
final class ClientLogging {
    private static final String CLIENT = "org.apache.zookeeper";

    private ClientLogging() {}

    /** Keeps any level that the application has set for the client's loggers, in a property or in a logging configuration file. */
    static void applyDefault(LoggingSystem logging) {
        try {
            boolean isConfigured =
                    Stream.of(CLIENT, "org.apache", "org").anyMatch(name -> levelOf(logging, name) != null);
            LogLevel root = levelOf(logging, LoggingSystem.ROOT_LOGGER_NAME);
            if (!isConfigured && (root == LogLevel.INFO || root == LogLevel.WARN)) {
                logging.setLogLevel(CLIENT, LogLevel.ERROR);
            }
        } catch (UnsupportedOperationException e) {
            LogFactory.getLog(ClientLogging.class).debug("The logging system cannot change levels", e);
        }
    }

    private static @Nullable LogLevel levelOf(LoggingSystem logging, String name) {
        LoggerConfiguration logger = logging.getLoggerConfiguration(name);
        return logger == null ? null : logger.getConfiguredLevel();
    }
}

package io.matriarch.logging;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.model.Model;
import ch.qos.logback.core.status.Status;
import io.matriarch.keys.internal.FileLimit;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.xml.sax.InputSource;

/**
 * Compat: loads {@code logback.xml} from a class path directory. ZooKeeper's scripts put the directory of zoo.cfg on the class path.
 * Logging is reconfigured whenever the file is created, modified or deleted, so that log levels can change without a restart.
 */
final class LogbackXml {
    static final String NAME = "logback.xml";
    private static final long LOOK_AGAIN_MILLIS = 2_000;

    private final Path file;
    private final LoggerContext context;
    private @Nullable FileTime changedAt;

    private LogbackXml(Path file, LoggerContext context) {
        this.file = file;
        this.context = context;
    }

    /**
     * Returns the first logback.xml in a directory of {@code classPath}. If there is none, returns the path that it would have in the first
     * directory. Returns empty if the class path contains no directory.
     */
    static Optional<LogbackXml> on(String classPath, LoggerContext context) {
        List<Path> places = Stream.of(classPath.split(File.pathSeparator))
                .filter(entry -> !entry.endsWith(".jar") && !entry.isEmpty())
                .map(Path::of)
                .filter(Files::isDirectory)
                .map(directory -> directory.resolve(NAME))
                .toList();
        return places.stream()
                .filter(Files::exists)
                .findFirst()
                .or(() -> places.stream().findFirst())
                .map(file -> new LogbackXml(file, context));
    }

    /** Configures logging from the file, or with {@link LogConfigurator} if the file is missing or unreadable. */
    void configure() {
        changedAt = lastChange();
        if (changedAt == null || !load()) {
            LogConfigurator.configureInCode(context);
        }
    }

    /** Polls the file for changes until the process exits. */
    void follow() {
        Thread thread = new Thread(this::pollForChanges, "logback.xml");
        thread.setDaemon(true);
        thread.start();
    }

    private void pollForChanges() {
        try {
            while (true) {
                Thread.sleep(LOOK_AGAIN_MILLIS);
                reloadIfChanged();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reloads the configuration if the file has changed since the last check. */
    void reloadIfChanged() {
        FileTime now = lastChange();
        // With scan="true", Logback reloads the file itself.
        if (Objects.equals(now, changedAt)
                || !context.getCopyOfScheduledFutures().isEmpty()) {
            return;
        }
        changedAt = now;
        if (now == null) {
            context.reset();
            LogConfigurator.configureInCode(context);
            log().info("{} was removed; using the default logging configuration", file);
        } else if (load()) {
            log().info("reloaded the logging configuration from {}", file);
        }
    }

    /** Loads the file. Returns false and keeps the current configuration if the file cannot be parsed. */
    private boolean load() {
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        long begin = System.currentTimeMillis();
        LogFallback fallback = new LogFallback(context);
        URI place = file.toUri();
        try {
            FileLimit.SETTINGS.check(file.toString());
            configurator.setTopURL(place.toURL());
            Model model = configurator.buildModelFromSaxEventList(configurator
                    .populateSaxEventRecorder(new InputSource(place.toString()))
                    .getSaxEventList());
            context.reset();
            configurator.processModel(model);
            configurator.registerSafeConfiguration(model);
            new LoggerAliases(context).apply();
            fallback.apply(file.toString());
        } catch (JoranException e) {
            // The cause includes the line number.
            printError(String.valueOf(e.getCause() == null ? e.getMessage() : e.getCause()));
            return false;
        } catch (IOException e) {
            printError(e instanceof FileLimit.TooLargeException ? String.valueOf(e.getMessage()) : e.toString());
            return false;
        }
        context.getStatusManager().getCopyOfStatusList().stream()
                .filter(status -> status.getLevel() == Status.ERROR && status.getTimestamp() >= begin)
                .forEach(status -> printError(status.getMessage()));
        return true;
    }

    /** Prints to standard error, because the logging configuration itself is broken. */
    private void printError(String what) {
        System.err.println(file + ": " + what);
    }

    private @Nullable FileTime lastChange() {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException none) {
            return null;
        }
    }

    private Logger log() {
        // Logging configurations refer to this name.
        return context.getLogger("io.matriarch.cli.LogbackXml");
    }
}

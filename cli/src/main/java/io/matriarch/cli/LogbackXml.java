package io.matriarch.cli;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.core.joran.GenericXMLConfigurator;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.model.Model;
import ch.qos.logback.core.status.Status;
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
 * Compat: {@code logback.xml} in a directory of the class path, where ZooKeeper's scripts put the one that holds zoo.cfg. It is read at the
 * start and whenever it comes, changes or goes while the process runs, so that a level can be changed without a restart.
 */
final class LogbackXml {
    private static final String NAME = "logback.xml";
    private static final long LOOK_AGAIN_MILLIS = 2_000;

    private final Path file;
    private final LoggerContext context;
    private @Nullable FileTime changedAt;

    private LogbackXml(Path file, LoggerContext context) {
        this.file = file;
        this.context = context;
    }

    /** The first there is in a directory of {@code classPath}, or else the place in the first directory; empty without a directory. */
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

    /** Sets up logging as the file says, or as {@link LogConfigurator} does if there is none or it cannot be read. */
    void configure() {
        changedAt = lastChange();
        if (changedAt == null || !load()) {
            LogConfigurator.configureInCode(context);
        }
    }

    /** Looks after the file until the process ends. */
    void follow() {
        Thread thread = new Thread(this::lookAgainAndAgain, "logback.xml");
        thread.setDaemon(true);
        thread.start();
    }

    private void lookAgainAndAgain() {
        try {
            while (true) {
                Thread.sleep(LOOK_AGAIN_MILLIS);
                lookAgain();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** What changed since the last look takes effect. */
    void lookAgain() {
        FileTime now = lastChange();
        // With scan="true" Logback itself follows it.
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

    /** Whether the file could be read; if not, all stays as it was. */
    private boolean load() {
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        long begin = System.currentTimeMillis();
        URI place = file.toUri();
        try {
            Model model = configurator.buildModelFromSaxEventList(configurator
                    .populateSaxEventRecorder(new InputSource(place.toString()))
                    .getSaxEventList());
            context.reset();
            GenericXMLConfigurator.informContextOfURLUsedForConfiguration(context, place.toURL());
            configurator.processModel(model);
            configurator.registerSafeConfiguration(model);
        } catch (JoranException e) {
            // The cause knows the line.
            complain(String.valueOf(e.getCause() == null ? e.getMessage() : e.getCause()));
            return false;
        } catch (IOException e) {
            complain(e.toString());
            return false;
        }
        context.getStatusManager().getCopyOfStatusList().stream()
                .filter(status -> status.getLevel() == Status.ERROR && status.getTimestamp() >= begin)
                .forEach(status -> complain(status.getMessage()));
        return true;
    }

    /** To standard error: where the log goes is what is wrong. */
    private void complain(String what) {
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
        return context.getLogger(LogbackXml.class);
    }
}

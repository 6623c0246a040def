package io.matriarch.dist.internal;

import io.matriarch.logging.LogProvider;
import java.util.Optional;
import java.util.ServiceLoader;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * The SLF4J provider of the tarball's jar. If the jar replaces ZooKeeper's in another application, such as Kafka, that application keeps
 * its own logging backend. Otherwise its log configuration would be ignored, and its tools would log to standard output.
 */
public final class HostLogProvider implements SLF4JServiceProvider {
    private final SLF4JServiceProvider provider;
    private final Optional<ILoggerFactory> legacyLoggers;
    private final Optional<MDCAdapter> legacyMdc;

    /** Called by SLF4J. */
    public HostLogProvider() {
        String command = System.getProperty("sun.java.command", "");
        boolean isGuest = !command.startsWith("io.matriarch.") && !command.startsWith("org.apache.zookeeper.");
        Optional<SLF4JServiceProvider> other = isGuest ? otherProvider() : Optional.empty();
        provider = other.orElseGet(LogProvider::new);
        legacyLoggers = isGuest && other.isEmpty()
                ? legacy("StaticLoggerBinder", "getLoggerFactory", ILoggerFactory.class)
                : Optional.empty();
        legacyMdc = legacyLoggers.flatMap(ignored -> legacy("StaticMDCBinder", "getMDCA", MDCAdapter.class));
    }

    private static Optional<SLF4JServiceProvider> otherProvider() {
        return ServiceLoader.load(SLF4JServiceProvider.class, HostLogProvider.class.getClassLoader()).stream()
                .filter(candidate -> candidate.type() != HostLogProvider.class)
                .findFirst()
                .map(ServiceLoader.Provider::get);
    }

    /** Queries a binding for SLF4J 1.7, which the SLF4J 2 in this jar would ignore. */
    private static <T> Optional<T> legacy(String binderName, String accessor, Class<T> type) {
        try {
            Class<?> binder = Class.forName("org.slf4j.impl." + binderName);
            var singleton = binder.getDeclaredField("SINGLETON");
            singleton.setAccessible(true);
            return Optional.of(type.cast(binder.getMethod(accessor).invoke(singleton.get(null))));
        } catch (ReflectiveOperationException | LinkageError absent) {
            return Optional.empty();
        }
    }

    @Override
    public void initialize() {
        if (legacyLoggers.isEmpty()) {
            provider.initialize();
        }
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return legacyLoggers.orElseGet(provider::getLoggerFactory);
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return provider.getMarkerFactory();
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return legacyMdc.orElseGet(provider::getMDCAdapter);
    }

    @Override
    public String getRequestedApiVersion() {
        return provider.getRequestedApiVersion();
    }
}

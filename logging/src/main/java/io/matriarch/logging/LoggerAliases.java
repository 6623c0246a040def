package io.matriarch.logging;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.spi.ConfigurationEvent;
import ch.qos.logback.core.spi.ConfigurationEventListener;
import java.util.List;

/**
 * Compat: applies the settings of ZooKeeper's loggers in a Logback file to the Matriarch loggers that cover the same topics. A level that
 * the file sets for the Matriarch logger itself takes precedence.
 */
final class LoggerAliases implements ConfigurationEventListener {
    private static final String SERVER = "org.apache.zookeeper.server";

    /** Ordered from the most specific ZooKeeper logger to the least specific, because the first level applies. */
    private static final List<Alias> ALIASES = List.of(
            new Alias(SERVER + ".quorum.FastLeaderElection", "io.matriarch.election"),
            new Alias(SERVER + ".quorum.QuorumCnxManager", "io.matriarch.server.election"),
            new Alias(SERVER + ".quorum", "io.matriarch.election"),
            new Alias(SERVER + ".quorum", "io.matriarch.server.election"),
            new Alias(SERVER + ".quorum", "io.matriarch.zab"),
            new Alias(SERVER + ".SessionTrackerImpl", "io.matriarch.session"),
            new Alias(SERVER + ".NIOServerCnxn", "io.matriarch.session"),
            new Alias(SERVER + ".NIOServerCnxnFactory", "io.matriarch.session"),
            new Alias(SERVER + ".NettyServerCnxn", "io.matriarch.session"),
            new Alias(SERVER + ".NettyServerCnxnFactory", "io.matriarch.session"),
            new Alias(SERVER + ".persistence", "io.matriarch.storage"),
            new Alias(SERVER + ".PurgeTxnLog", "io.matriarch.server.AutoPurge"),
            new Alias(SERVER + ".DatadirCleanupManager", "io.matriarch.server.AutoPurge"),
            new Alias(SERVER + ".admin", "io.matriarch.server.admin"),
            new Alias(SERVER, "io.matriarch"),
            new Alias("org.apache.zookeeper", "io.matriarch"),
            new Alias("org.apache", "io.matriarch"));

    private record Alias(String zooKeeper, String matriarch) {}

    private final LoggerContext context;

    LoggerAliases(LoggerContext context) {
        this.context = context;
    }

    /** Applies the aliases whenever Logback itself has loaded a file, at startup or because of {@code scan="true"}. */
    @Override
    public void listen(ConfigurationEvent event) {
        if (event.getEventType() == ConfigurationEvent.EventType.CONFIGURATION_ENDED_SUCCESSFULLY) {
            apply();
        }
    }

    /** Copies levels, appenders and additivity. Call this after a file has been loaded. */
    void apply() {
        for (Alias alias : ALIASES) {
            Logger source = context.exists(alias.zooKeeper());
            if (source == null) {
                continue;
            }
            Logger target = context.getLogger(alias.matriarch());
            if (target.getLevel() == null) {
                target.setLevel(source.getLevel());
            }
            if (target.isAdditive()) {
                source.iteratorForAppenders().forEachRemaining(target::addAppender);
                target.setAdditive(source.isAdditive());
            }
        }
    }
}

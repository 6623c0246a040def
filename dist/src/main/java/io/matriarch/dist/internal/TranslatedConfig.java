package io.matriarch.dist.internal;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.function.UnaryOperator;
import org.apache.zookeeper.server.ServerConfig;
import org.jspecify.annotations.Nullable;

/**
 * Translates ZooKeeper's configuration objects back into a zoo.cfg, so that they get the same validation as a file. Keys that have no field
 * in those objects need no translation: ZooKeeper's parser stores them as system properties, which Matriarch reads.
 */
public final class TranslatedConfig {
    private final Properties settings = new Properties();

    /** Starts with the settings that standalone servers and ensembles share. The data directories become absolute. */
    public TranslatedConfig(ServerConfig config) {
        this(config, File::getAbsoluteFile);
    }

    /** Translates a user's zoo.cfg. Its data directories stay as written, so that the server checks relative paths. */
    static TranslatedConfig ofFile(ServerConfig config) {
        return new TranslatedConfig(config, UnaryOperator.identity());
    }

    private TranslatedConfig(ServerConfig config, UnaryOperator<File> resolver) {
        File data = Optional.ofNullable(config.getDataDir()).map(resolver).orElse(null);
        File log = Optional.ofNullable(config.getDataLogDir()).map(resolver).orElse(null);
        set("dataDir", data);
        setUnlessDefault("dataLogDir", log, data);
        setAddress("clientPort", config.getClientPortAddress());
        setAddress("secureClientPort", config.getSecureClientPortAddress());
        set("tickTime", config.getTickTime());
        set("maxClientCnxns", config.getMaxClientCnxns());
        setUnlessDefault("minSessionTimeout", config.getMinSessionTimeout(), -1);
        setUnlessDefault("maxSessionTimeout", config.getMaxSessionTimeout(), -1);
        setUnlessDefault("clientPortListenBacklog", config.getClientPortListenBacklog(), -1);
        setUnlessDefault("jvm.pause.monitor", config.isJvmPauseMonitorToRun(), false);
        setUnlessDefault(
                "metricsProvider.className",
                config.getMetricsProviderClassName(),
                new ServerConfig().getMetricsProviderClassName());
        config.getMetricsProviderConfiguration().forEach((key, value) -> set("metricsProvider." + key, value));
    }

    /** Adds a setting, unless the value is null. */
    public void set(String key, @Nullable Object value) {
        setUnlessDefault(key, value, null);
    }

    /** Adds a setting only if the user changed it, so that there are no warnings about keys that the user never wrote. */
    public void setUnlessDefault(String key, @Nullable Object value, @Nullable Object defaultValue) {
        if (value != null && !value.equals(defaultValue)) {
            settings.setProperty(key, value.toString());
        }
    }

    /** Adds the server, group and weight lines of a membership. */
    public void setMembers(String lines) throws IOException {
        settings.load(new StringReader(lines));
        settings.remove("version");
    }

    private void setAddress(String portKey, @Nullable InetSocketAddress address) {
        if (address == null) {
            return;
        }
        set(portKey, address.getPort());
        if (address.isUnresolved() || !address.getAddress().isAnyLocalAddress()) {
            set(portKey + "Address", address.getHostString());
        }
    }

    /** Writes the settings to a private temporary file. It exists until the JVM exits, because messages refer to its lines. */
    public Path write() throws IOException {
        Path directory = Files.createTempDirectory("matriarch-");
        Path file = directory.resolve("zoo.cfg");
        directory.toFile().deleteOnExit();
        file.toFile().deleteOnExit();
        try (OutputStream out = Files.newOutputStream(file)) {
            settings.store(out, "Generated from the settings that the application passed to the server");
        }
        return file;
    }
}

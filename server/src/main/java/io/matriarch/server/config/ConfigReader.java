package io.matriarch.server.config;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads a complete configuration. It parses the files, runs the reader for each group of keys, and then validates the values against each
 * other. It continues after an error so that all errors are reported together.
 */
final class ConfigReader {
    /** The timeout of the DNS lookup that checks whether an address is local. */
    private static final int LOOKUP_MILLIS = 2000;

    private final Settings settings;
    private final LocalHosts hosts;
    private final ConfigValues values = new ConfigValues();
    private Collection<String> options = List.of();
    private @Nullable String serverFlags;

    /** Returns a reader that uses the system properties and environment of this process. */
    static ConfigReader ofThisProcess(Path zooCfg) {
        return new ConfigReader(zooCfg, System::getProperty, LocalHosts.bySystem(LOOKUP_MILLIS))
                .withOptions(System.getProperties().stringPropertyNames())
                .withServerFlags(System.getenv("SERVER_JVMFLAGS"));
    }

    /** Returns a reader for a process on this machine that has these system properties. */
    static ConfigReader ofProcess(Path zooCfg, Map<String, String> systemProperties) {
        return new ConfigReader(zooCfg, systemProperties::get, LocalHosts.bySystem(LOOKUP_MILLIS))
                .withOptions(systemProperties.keySet());
    }

    /**
     * Creates a reader that does not check whether addresses are local.
     *
     * @param systemProperties returns null for a property that is not set
     */
    ConfigReader(Path zooCfg, UnaryOperator<String> systemProperties) {
        this(zooCfg, systemProperties, LocalHosts.ANY);
    }

    /**
     * Creates a reader.
     *
     * @param hosts identifies the addresses that this server cannot listen on
     */
    ConfigReader(Path zooCfg, UnaryOperator<String> systemProperties, LocalHosts hosts) {
        this.settings = new Settings(zooCfg, systemProperties);
        this.hosts = hosts;
    }

    /** Supplies the contents of files that do not exist yet. */
    ConfigReader withFiles(Map<Path, String> unwritten) {
        settings.setPendingFiles(unwritten);
        return this;
    }

    /** Supplies the names of the JVM options, so that unsupported ZooKeeper options can be reported. */
    ConfigReader withOptions(Collection<String> propertyNames) {
        options = propertyNames;
        return this;
    }

    /** Supplies SERVER_JVMFLAGS, which ZooKeeper's script reads and Matriarch's launcher does not. */
    ConfigReader withServerFlags(@Nullable String flags) {
        serverFlags = flags;
        return this;
    }

    ServerConfig read() {
        readAll();
        if (!settings.problems().isEmpty()) {
            throw refusal();
        }
        values.warnings.addAll(settings.warnings());
        return new ServerConfig(values);
    }

    /** Reads the configuration like {@link #read}, but returns a report for each line instead of throwing. */
    ConfigCheck check() {
        readAll();
        values.warnings.addAll(settings.warnings());
        int exitCode = settings.problems().isEmpty() ? 0 : refusal().exitCode();
        return new ConfigCheckBuilder(settings, new ServerConfig(values), options).check(exitCode);
    }

    private ConfigException refusal() {
        return new ConfigException(
                settings.file().toString(), settings.orderedProblems(), settings.isOnlyDirectories());
    }

    private void readAll() {
        if (new FilesReader(settings).read(values)) {
            settings.addOptions(options);
            options.stream().sorted().forEach(settings::checkOption);
            new UnreadJvmFlags(settings).check(serverFlags);
            new StorageReader(settings, values).read();
            new ReplicationReader(settings, values).read();
            new ClientReader(settings, values).read();
            QuorumLinkReader links = new QuorumLinkReader(settings, values);
            links.read();
            new EnsembleReader(settings, values, hosts).read();
            links.readSecurity();
            new ZnodeReader(settings, values).read();
            new AuthenticationReader(settings, values).read();
            new ReconfigReader(settings, values).read();
            values.observers = ObserverSettings.read(settings);
            values.admin = new AdminReader(settings).read();
            values.metrics = MetricsSettings.read(settings);
            values.floods = FloodSettings.read(settings);
            values.isAudited = AuditReader.isAudited(settings);
            values.leadership = LeadershipSettings.read(settings, values.leadership.algorithm());
            ConfigRules.check(values, settings);
            new NearMisses(settings, values).check(options);
        }
    }
}

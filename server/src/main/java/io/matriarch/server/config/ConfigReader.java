package io.matriarch.server.config;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.zab.ReplicationConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads a complete configuration. It parses the files and the settings, combines related settings into objects, and then validates them
 * against each other. It continues after an error so that all errors are reported together.
 */
final class ConfigReader {

    /** Compat: with TTLs enabled, the top byte of a session id must differ from the TTL marker, 0xff (ZAB-6.5). */
    private static final int MAX_SID_WITH_TTL = 254;

    /** ZooKeeper's built-in audit loggers, whose behavior Matriarch implements itself. */
    private static final Set<String> ZOOKEEPER_LOGGERS =
            Set.of("org.apache.zookeeper.audit.Slf4jAuditLogger", "org.apache.zookeeper.audit.Log4jAuditLogger");

    private final Settings settings;
    private final LocalHosts hosts;
    private final ConfigValues values;
    private Collection<String> options = List.of();
    private @Nullable String serverFlags;

    /** Returns a reader that uses the system properties and environment of this process. */
    static ConfigReader ofThisProcess(Path zooCfg) {
        return new ConfigReader(zooCfg, System::getProperty, LocalHosts.bySystem(LocalHosts.LOOKUP_MILLIS))
                .withOptions(System.getProperties().stringPropertyNames())
                .withServerFlags(System.getenv("SERVER_JVMFLAGS"));
    }

    /** Returns a reader for a process on this machine that has these system properties. */
    static ConfigReader ofProcess(Path zooCfg, Map<String, String> systemProperties) {
        return new ConfigReader(zooCfg, systemProperties::get, LocalHosts.bySystem(LocalHosts.LOOKUP_MILLIS))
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
        this.values = new ConfigValues(settings.parsed());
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

    /** Like {@link #check()}, and also reports the errors of each restriction by its ID. */
    ConfigCheck check(BiConsumer<String, List<String>> refusals) {
        ConfigCheck check = check();
        settings.refusals().forEach(refusals);
        return check;
    }

    private ConfigException refusal() {
        return new ConfigException(
                settings.file().toString(), settings.orderedProblems(), settings.isOnlyDirectories());
    }

    private void readAll() {
        if (!new FilesReader(settings).read(values)) {
            return;
        }
        settings.addOptions(options);
        options.stream().sorted().forEach(settings::checkOption);
        int first = settings.problems().size();
        new UnreadJvmFlags(settings).check(serverFlags);
        settings.attribute(Restriction.IGNORED_SECURITY, first);
        readStorage();
        readReplication();
        new ClientReader(settings, values).read();
        new EnsembleReader(settings, values, hosts).read();
        readZnodes();
        first = settings.problems().size();
        new AuthenticationReader(settings, values).read();
        settings.attribute(Restriction.SECURITY_SETUP, first);
        readReconfig();
        values.observers = ObserverSettings.read(settings);
        values.admin = new AdminReader(settings).read();
        values.metrics = MetricsSettings.read(settings);
        values.floods = FloodSettings.read(settings);
        checkAuditLogger();
        values.leadership = LeadershipSettings.read(settings, values.leadership.algorithm());
        readRemaining();
        ConfigRules.check(values, settings);
        first = settings.problems().size();
        new NearMisses(settings, values).check(options);
        settings.attribute(Restriction.IGNORED_SECURITY, first);
    }

    /** Parses the settings that need no code beyond their declaration. */
    private void readRemaining() {
        for (Key<?> key : ConfigKeys.all()) {
            if (!key.isConditional()
                    && values.uses(key.feature())
                    && !settings.parsed().containsKey(key)) {
                settings.get(key);
            }
        }
    }

    private void readStorage() {
        PathSettingReader paths = new PathSettingReader(settings);
        values.dataDir = paths.read(ConfigKeys.DATA_DIR);
        values.isDataDirRefused = values.dataDir == null && !settings.problems().isEmpty();
        values.dataLogDir = paths.read(ConfigKeys.DATA_LOG_DIR);
        settings.parse(ConfigKeys.SNAP_COUNT, ConfigKeys.PRE_ALLOC_SIZE, ConfigKeys.FORCE_SYNC);
        values.preAllocBytes = 1024L * values.get(ConfigKeys.PRE_ALLOC_SIZE);
        values.storage = StorageConfig.read(settings);
        if (!settings.get(ConfigKeys.CREATE_DIRECTORIES)) {
            requireVersioned(ConfigKeys.DATA_DIR, values.dataDir);
            requireVersioned(ConfigKeys.DATA_LOG_DIR, values.dataLogDir);
        }
    }

    private void requireVersioned(Key<?> key, @Nullable Path dir) {
        if (dir != null && !Files.exists(dir.resolve(DirectoryRules.VERSIONED))) {
            settings.addDirectory(
                    key,
                    dir.resolve(DirectoryRules.VERSIONED)
                            + " does not exist and datadir.autocreate=false; create it if this is a new server, or"
                            + " mount its disk");
        }
    }

    private void readReplication() {
        ReplicationConfig usual = ReplicationConfig.DEFAULT;
        values.replication = new ReplicationConfig(
                settings.get(ConfigKeys.TREE_DIGESTS),
                settings.get(ConfigKeys.COMMIT_LOG_COUNT),
                settings.get(ConfigKeys.SNAPSHOT_SIZE_FACTOR),
                usual.maxTxnBytes(),
                usual.pieceBytes(),
                usual.rollOverAt(),
                usual.lastCounter());
        int lastCounter = settings.get(ConfigKeys.LAST_COUNTER);
        if (lastCounter > 0) {
            values.replication = values.replication.withLastCounter(lastCounter);
        }
    }

    private void readZnodes() {
        values.znodes = ZnodeConfig.DEFAULT
                .withAclChecks(settings.get(ConfigKeys.SKIP_ACL) ? AclChecks.SKIPPED : AclChecks.ENFORCED)
                .withTtl(settings.get(ConfigKeys.TTL_ZNODES))
                .withKeeper(settings.get(ConfigKeys.KEEPER))
                .withQuotas(settings.get(ConfigKeys.ENFORCE_QUOTA))
                .withRemoval(new ZnodeConfig.Removal(
                        settings.get(ConfigKeys.EXPIRY_INTERVAL),
                        settings.get(ConfigKeys.EXPIRY_RATE),
                        settings.get(ConfigKeys.EXPIRY_NEVER_USED)));
        values.memory = MemoryBudget.of(values.memory.heapBytes(), settings.get(ConfigKeys.TREE_HEAP_PERCENT));
        if (values.znodes.grantsTtl() && values.self.value() > MAX_SID_WITH_TTL) {
            settings.add(
                    ConfigKeys.TTL_ZNODES,
                    "server ids must be at most " + MAX_SID_WITH_TTL + " when TTL znodes are enabled");
        }
    }

    private void readReconfig() {
        boolean isEnabled = settings.get(ConfigKeys.RECONFIG);
        values.configFile = settings.file().toAbsolutePath().normalize();
        String digest = settings.get(ConfigKeys.SUPER_DIGEST);
        if (!digest.isEmpty()) {
            if (!digest.matches("[^:]+:[^:]+")) {
                settings.warn(
                        ConfigKeys.SUPER_DIGEST,
                        "matches no client; it must have the form user:hash, with the hash as in a digest ACL");
            } else {
                values.superDigest = digest;
            }
        }
        Path directory = values.configFile.getParent();
        if (isEnabled && !values.members.isEmpty() && directory != null && !Files.isWritable(directory)) {
            settings.refuse(
                    Restriction.RECONFIG_DIRECTORY,
                    ConfigKeys.RECONFIG,
                    "membership changes are saved in " + directory
                            + ", which is not writable by this process; change its owner to the user that runs the server");
        }
    }

    private void checkAuditLogger() {
        String logger = settings.get(ConfigKeys.AUDIT_LOGGER);
        if (settings.get(ConfigKeys.AUDIT) && !logger.isEmpty() && !ZOOKEEPER_LOGGERS.contains(logger)) {
            settings.refuse(
                    Restriction.PLUGIN,
                    ConfigKeys.AUDIT_LOGGER,
                    "Matriarch cannot load audit loggers written for ZooKeeper, so nothing would be recorded; remove"
                            + " this key and configure an appender for the audit log in logback.xml");
        }
    }
}

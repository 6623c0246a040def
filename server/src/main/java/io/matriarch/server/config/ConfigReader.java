package io.matriarch.server.config;

import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.server.config.Problem.Kind;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads a complete configuration: it loads the files, evaluates the declarations subject by subject, and validates the result. It continues
 * after an error so that all errors are reported together. The order of evaluation is the order of the warnings.
 */
final class ConfigReader {

    private final Settings settings;
    private final LocalHosts hosts;
    private final ServerConfig.Builder builder;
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
        this.builder = new ServerConfig.Builder(settings.parsed());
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
        if (settings.hasErrors()) {
            throw new ConfigException(settings.file().toString(), settings.errors());
        }
        return snapshot();
    }

    /** Reads the configuration like {@link #read}, but returns a report for each line instead of throwing. */
    ConfigCheck check() {
        readAll();
        if (!settings.hasErrors()) {
            // A start does not wait for these lookups. AddressMonitor logs the same findings.
            ServerConfig config = snapshot();
            AddressReview.of(config, config.members(), hosts)
                    .forEach(finding -> settings.warn(finding.key(), finding.text()));
        }
        return new ConfigCheckBuilder(settings, snapshot()).check();
    }

    /** Like {@link #check()}, and also reports the errors of each restriction by its ID. */
    ConfigCheck check(BiConsumer<String, List<String>> refusals) {
        ConfigCheck check = check();
        Map<String, List<Problem>> errorsById = new TreeMap<>();
        for (Problem error : settings.errors()) {
            Restriction restriction = error.kind().restriction;
            if (restriction != null) {
                errorsById
                        .computeIfAbsent(restriction.id(), id -> new ArrayList<>())
                        .add(error);
            }
        }
        errorsById.forEach((id, errors) -> refusals.accept(id, Problem.texts(errors)));
        return check;
    }

    /** Returns the configuration that has been read so far, which can be invalid. */
    private ServerConfig snapshot() {
        return new ServerConfig(builder, Problem.texts(settings.warnings()));
    }

    private void readAll() {
        ConfigFiles files = new ConfigFiles(settings);
        if (!files.read()) {
            return;
        }
        Path file = settings.file().toAbsolutePath().normalize();
        builder.source(file, files.version());
        settings.addOptions(options);
        new UnreadJvmFlags(settings).check(serverFlags);

        boolean isDataDirRefused = settings.get(DataKeys.DATA_DIR).isEmpty() && settings.hasErrors();
        readData();
        HostPort clientAddress = ClientKeys.address(settings, ClientKeys.CLIENT_PORT, ClientKeys.CLIENT_ADDRESS);
        HostPort secureAddress = ClientTlsKeys.secureAddress(settings);
        readSessions();
        LocalMember own = new LocalMember(settings, hosts, clientAddress, secureAddress);
        Membership membership = readEnsemble(own);
        ClientTlsSettings clientTls =
                settings.withErrorsOf(Kind.SECURITY_SETUP, () -> ClientTlsKeys.tls(settings, own.secureAddress()));
        builder.clientTls(clientTls);
        readZnodesAndAccess(own.id(), clientTls != null);
        EnsembleKeys.checkReconfig(settings, membership, file.getParent());
        builder.observers(ObserverKeys.observers(settings));
        AdminSettings admin = AdminKeys.admin(settings, own);
        builder.admin(admin);
        MetricsKeys.read(settings, own, admin.isEnabled(), builder);
        builder.floods(ThrottlingKeys.floods(settings));
        AuditKeys.checkLogger(settings);
        builder.leadership(new LeadershipSettings(
                NetworkKeys.heartbeat(settings),
                EnsembleKeys.standing(settings),
                settings.parsed(NetworkKeys.ELECTION_ALGORITHM)));
        readRemaining();

        ServerConfig config = snapshot();
        ConfigRules.check(config, isDataDirRefused, settings);
        new NearMisses(settings, config).check();
    }

    private void readData() {
        settings.parse(DataKeys.DATA_LOG_DIR, DataKeys.SNAP_COUNT, DataKeys.PRE_ALLOC_SIZE, DataKeys.FORCE_SYNC);
        builder.preAllocBytes(1024L * settings.parsed(DataKeys.PRE_ALLOC_SIZE));
        builder.storage(DataKeys.storage(settings));
        DataKeys.checkAutocreate(settings);
        RelativeDirectories.check(settings);
        builder.replication(SyncKeys.replication(settings));
    }

    private void readSessions() {
        settings.parse(
                ClientKeys.LISTEN_BACKLOG,
                ClientKeys.MAX_CLIENT_CONNECTIONS,
                ClientKeys.MAX_CONNECTIONS,
                ClientKeys.MIN_SESSION_TIMEOUT,
                ClientKeys.MAX_SESSION_TIMEOUT);
        builder.sessionRules(ClientKeys.sessionRules(settings));
        settings.parse(ClientKeys.FOUR_LETTER_WORDS, ZnodeKeys.JUTE_MAX_BUFFER);
    }

    private Membership readEnsemble(LocalMember own) {
        settings.parse(
                NetworkKeys.BIND_RETRIES,
                NetworkKeys.CONNECT_TIMEOUT,
                NetworkKeys.OPENING_TIMEOUT,
                EnsembleKeys.TICK_TIME,
                NetworkKeys.LISTEN_ON_ALL,
                NetworkKeys.ELECTION_ALGORITHM);
        Membership membership = new Membership(settings, own);
        builder.membership(membership, own);
        if (membership.isEnsemble()) {
            settings.withErrorsOf(Kind.SECURITY_SETUP, this::readQuorumSecurity);
        } else {
            warnOfUnusedQuorumSecurity();
        }
        return membership;
    }

    private ServerConfig.Builder readQuorumSecurity() {
        QuorumTls quorumTls = QuorumTlsKeys.tls(settings);
        CertificateKeys.checkAuthorization(settings, quorumTls);
        builder.outgoingQuorumTls(QuorumTlsKeys.separateOutgoingTls(settings));
        return builder.quorumTls(quorumTls).quorumSasl(QuorumSaslKeys.sasl(settings));
    }

    /** Compat: a standalone server needs neither quorum key stores nor quorum JAAS sections. */
    private void warnOfUnusedQuorumSecurity() {
        for (Key<?> key : ConfigKeys.protective()) {
            if (key.feature() == Key.Feature.ENSEMBLE
                    && !settings.textOr(key.name(), "false").strip().equalsIgnoreCase("false")) {
                settings.warn(key, "has no effect on a standalone server, which has no connections to other servers");
            }
        }
    }

    private void readZnodesAndAccess(ServerId self, boolean hasClientTls) {
        ZnodeConfig znodes = ZnodeKeys.znodes(settings);
        builder.memory(ZnodeKeys.memory(settings));
        ZnodeKeys.checkServerId(settings, self);
        ZnodeKeys.checkMultiRead(settings);
        ClientSasl sasl = settings.withErrorsOf(Kind.SECURITY_SETUP, () -> ClientSaslKeys.sasl(settings));
        AuthProviders providers =
                settings.withErrorsOf(Kind.SECURITY_SETUP, () -> new AuthProviders(settings, hasClientTls));
        builder.access(
                settings.withErrorsOf(Kind.SECURITY_SETUP, () -> AuthenticationKeys.access(settings, providers, sasl)));
        builder.superDigest(AuthenticationKeys.superDigest(settings));
        IsolationKeys.checkSuperuser(settings, sasl, hasClientTls);
        builder.znodes(znodes.withSchemes(providers.schemes()));
    }

    /** Parses the settings that need no code beyond their declaration. */
    private void readRemaining() {
        ServerConfig config = snapshot();
        for (Key<?> key : ConfigKeys.all()) {
            if (!key.isConditional()
                    && config.uses(key.feature())
                    && !settings.parsed().containsKey(key)) {
                settings.get(key);
            }
        }
    }
}

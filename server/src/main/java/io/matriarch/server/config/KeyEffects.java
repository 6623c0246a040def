package io.matriarch.server.config;

import static io.matriarch.server.config.Key.bytes;
import static io.matriarch.server.config.Key.time;

import io.matriarch.core.request.AuthenticationRules;
import io.matriarch.core.request.ThrottleRules;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.server.config.QuorumTls.ClientAuth;
import io.matriarch.storage.SnapshotCompression;
import io.matriarch.wire.election.HostPort;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Explains the effect of a setting for {@code --check}, from the effective values and never from the text of the file. Most explanations
 * are declared in {@link ConfigKeys}. This class adds those that depend on several settings.
 */
final class KeyEffects {
    static final String UNEXPLAINED = "is in effect";
    private static final String STANDALONE = "has no effect on a standalone server";

    private final ServerConfig config;
    private final Map<Key<?>, String> computed = new HashMap<>();

    /** Computes the explanations. The configuration can be invalid. */
    KeyEffects(ServerConfig config) {
        this.config = config;
        storage();
        clients();
        clientTls();
        authentication();
        ensemble();
        throttling();
        httpPorts();
    }

    String of(String name) {
        Key<?> key = ConfigKeys.find(name);
        if (key == null) {
            return UNEXPLAINED;
        }
        if (key == ConfigKeys.SERVER) {
            return member(name.substring(key.name().length()));
        }
        if (config.isStandalone()
                && (key.feature() == Key.Feature.ENSEMBLE || key.feature() == Key.Feature.QUORUM_TLS)) {
            return STANDALONE;
        }
        if (key == ConfigKeys.DATA_DIR || key == ConfigKeys.DATA_LOG_DIR) {
            return directory(key);
        }
        return key.isExplained()
                ? key.effectOf(config.get(key), config.tickMillis())
                : computed.getOrDefault(key, UNEXPLAINED);
    }

    private void put(String effect, Key<?>... keys) {
        for (Key<?> key : keys) {
            computed.put(key, effect);
        }
    }

    private void putAll(String effect, String prefix) {
        for (Key<?> key : ConfigKeys.all()) {
            if (key.name().startsWith(prefix)) {
                computed.put(key, effect);
            }
        }
    }

    /** Runs on demand, because an invalid configuration can lack dataDir. */
    private String directory(Key<?> key) {
        if (key == ConfigKeys.DATA_DIR) {
            return "snapshots are in "
                    + config.dataDir().toAbsolutePath().normalize().resolve("version-2");
        }
        return config.isLogWithSnapshots()
                ? "transaction logs are stored with the snapshots; a dedicated disk makes writes faster"
                : "transaction logs are in "
                        + config.dataLogDir().toAbsolutePath().normalize().resolve("version-2");
    }

    private void storage() {
        put(
                config.storage().compression() == SnapshotCompression.NONE
                        ? "snapshots are not compressed"
                        : "snapshots are compressed with "
                                + config.storage().compression().name().toLowerCase(Locale.ROOT),
                ConfigKeys.COMPRESSION);
        put(
                config.storage().retainedSnapshots()
                        + " snapshots are kept by each purge"
                        + (config.storage().purgeIntervalHours() > 0 ? "" : "; autopurge.purgeInterval is off"),
                ConfigKeys.RETAINED_SNAPSHOTS);
        int hours = config.storage().purgeIntervalHours();
        put(
                hours <= 0
                        ? "old snapshots and logs are never purged: the disk fills up unless you delete them"
                        : "old snapshots and logs are purged every " + (hours == 1 ? "hour" : hours + " hours"),
                ConfigKeys.PURGE_INTERVAL);
    }

    private void clients() {
        put(
                config.clientAddress().map(KeyEffects::clientPort).orElse("there is no plaintext client port"),
                ConfigKeys.CLIENT_PORT);
        put(
                config.clientAddress()
                        .map(at -> "clients connect to " + at)
                        .orElse("there is no plaintext client port"),
                ConfigKeys.CLIENT_ADDRESS);
        put(
                "clients get a session timeout of " + time(config.minSessionTimeoutMillis()) + " at least",
                ConfigKeys.MIN_SESSION_TIMEOUT);
        put(
                "clients get a session timeout of " + time(config.maxSessionTimeoutMillis()) + " at most",
                ConfigKeys.MAX_SESSION_TIMEOUT);
        Set<String> words = config.fourLetterWords();
        String others = words.stream()
                .filter(word -> !word.equals("srvr"))
                .map(word -> ", " + word)
                .collect(Collectors.joining());
        put(
                words.contains("*") ? "all four-letter words are enabled" : "enabled four-letter words: srvr" + others,
                ConfigKeys.FOUR_LETTER_WORDS);
        String upgrades = config.sessionRules().mayUpgrade()
                ? "a local session becomes global when it creates an ephemeral znode"
                : "a local session cannot create ephemeral znodes";
        put(
                config.sessionRules().hasLocal() ? upgrades : "has no effect without localSessionsEnabled=true",
                ConfigKeys.SESSION_UPGRADES);
    }

    private void clientTls() {
        put(securePort(), ConfigKeys.SECURE_PORT, ConfigKeys.SECURE_ADDRESS);
        put(
                config.clientTls().map(ClientTlsSettings::isUnified).orElse(false)
                        ? "the client port accepts TLS and plaintext; plaintext clients are logged"
                        : "the client port accepts only plaintext",
                ConfigKeys.CLIENT_UNIFICATION);
        putAll(
                config.clientTls()
                        .map(tls -> switch (tls.keys().clientAuth()) {
                            case NEED -> "TLS clients must present a certificate";
                            case WANT -> "TLS clients may present a certificate";
                            case NONE -> "TLS clients do not need a certificate";
                        })
                        .orElse("has no effect without secureClientPort or client.portUnification"),
                "ssl.");
        int most = config.clientTls().map(ClientTlsSettings::handshakes).orElse(0);
        put(
                (most < 1 ? "as many clients as the heap allows" : "at most " + most + " clients")
                        + " can be in a TLS handshake at a time",
                ConfigKeys.HANDSHAKE_LIMIT);
        put(
                config.clientTls().map(ClientTlsSettings::superUser).isPresent()
                        ? "a client whose certificate has this subject is a superuser"
                        : "no certificate grants superuser access",
                ConfigKeys.X509_SUPER_USER);
    }

    private void authentication() {
        AuthenticationRules rules = config.clientAccess().rules();
        put(
                rules.digestAlgorithm() == null
                        ? "the digest scheme is disabled"
                        : "clients can authenticate with a password (digest scheme)",
                ConfigKeys.DIGEST_SCHEME);
        put(
                rules.digestAlgorithm() == null
                        ? "has no effect: the digest scheme is disabled"
                        : "passwords are hashed with " + rules.digestAlgorithm()
                                + "; use the same value on all servers",
                ConfigKeys.DIGEST_ALGORITHM);
        put(
                rules.ensembles() == null
                        ? "has no effect without authProvider.ensemble"
                        : "clients that request a different ensemble name are rejected",
                ConfigKeys.ENSEMBLE_NAMES);
        put(superUser(), ConfigKeys.SUPER_USER, ConfigKeys.MORE_SUPER_USERS);
        put(
                config.clientAccess().sasl() != null
                        ? "clients can authenticate with SASL, using this section of the JAAS file"
                        : "SASL authentication of clients is disabled",
                ConfigKeys.SASL_SECTION);
        put(names(), ConfigKeys.REMOVE_HOST, ConfigKeys.REMOVE_REALM, ConfigKeys.AUTH_TO_LOCAL);
        put(required(), ConfigKeys.ENFORCE_AUTH, ConfigKeys.ENFORCED_SCHEMES, ConfigKeys.REQUIRE_SASL);
        put(of(ConfigKeys.AUDIT.name()), ConfigKeys.AUDIT_LOGGER);
    }

    private void ensemble() {
        put(
                config.ownEntry().map(MemberConfig::isParticipant).orElse(true)
                        ? "this server is a participant, as its server line specifies"
                        : "this server is an observer, as its server line specifies",
                ConfigKeys.PEER_TYPE);
        HeartbeatConfig heartbeat = config.leadership().heartbeat();
        put(
                heartbeat.isEnabled()
                        ? "the leader is replaced after " + heartbeat.minMillis() + " to " + time(heartbeat.maxMillis())
                                + " without a heartbeat"
                        : "an unresponsive leader is replaced after syncLimit ticks",
                ConfigKeys.HEARTBEAT_MIN,
                ConfigKeys.HEARTBEAT_MAX);
        put(
                switch (config.leadership().algorithm()) {
                    case POLLS -> "each server polls the others for their votes, over UDP on the quorum port";
                    case DATAGRAMS -> "votes are sent over UDP on the election port";
                    case CHALLENGED_DATAGRAMS ->
                        "votes are sent over UDP on the election port and must echo a challenge";
                    case FAST -> "fast leader election, over TCP on the election port";
                },
                ConfigKeys.ELECTION_ALGORITHM);
        put(time(config.openingTimeoutMillis()) + " for another server to identify itself", ConfigKeys.OPENING_TIMEOUT);
        put(tls(), ConfigKeys.SSL_QUORUM_ENABLED, ConfigKeys.QUORUM_UNIFICATION);
        putAll(tls(), "ssl.quorum.");
        put(
                config.quorumTls().map(QuorumTls::isReloaded).orElse(false)
                        ? "changed certificates are reloaded while the server runs"
                        : "certificates are read only at startup",
                ConfigKeys.QUORUM_RELOAD);
        put(
                config.isStandalone()
                        ? STANDALONE
                        : "accepted: host names in certificates are verified regardless of this setting",
                ConfigKeys.FIPS_MODE);
        putAll(
                config.quorumSasl()
                        .map(sasl -> sasl.requires()
                                ? "connecting servers must authenticate with SASL"
                                : "SASL between servers is enabled but not required")
                        .orElse("SASL between servers is disabled: quorum.auth.enableSasl is not true"),
                "quorum.auth.");
        put(
                config.observers().core().isLogging()
                        ? "an observer writes transactions to its disk"
                        : "an observer that is up to date writes nothing to its disk",
                ConfigKeys.SYNC_ENABLED,
                ConfigKeys.OBSERVER_SYNC_ENABLED);
    }

    private void throttling() {
        put(
                "above " + share()
                        + " outstanding requests, this server stops reading from clients that are waiting for a response",
                ConfigKeys.OUTSTANDING_LIMIT);
        put(stale(), ConfigKeys.DROP_STALE, ConfigKeys.STALE_CHECK);
        put(large(), ConfigKeys.LARGE_THRESHOLD, ConfigKeys.LARGE_TOTAL);
        putAll(handshakes(), "connection_throttle_");
    }

    private void httpPorts() {
        putAll(adminPort(), "admin.");
        put(
                config.admin().console().isEnabled()
                        ? "the web console is served at /console on the admin port"
                        : "the web console is disabled",
                ConfigKeys.CONSOLE);
        put(
                config.admin().console().password() != null
                        ? "the web console requires the password in this file"
                        : "has no effect: the web console is disabled",
                ConfigKeys.CONSOLE_PASSWORD_PATH);
        putAll(
                config.metrics().isPrometheus()
                        ? "Prometheus can scrape "
                                + new HostPort(
                                        config.metrics().host(),
                                        config.metrics().port()) + "/metrics"
                        : "there is no dedicated Prometheus port",
                "metricsProvider.");
    }

    private String member(String sid) {
        if (config.isStandalone()) {
            return "the only server, so it runs standalone";
        }
        String what = sid.equals(config.self().toString()) ? "this server, according to myid" : "another server";
        boolean isObserver = config.members().stream()
                .anyMatch(member -> member.sid().toString().equals(sid) && !member.isParticipant());
        return what + (isObserver ? ", a non-voting observer" : "");
    }

    private String securePort() {
        return config.clientTls()
                .map(ClientTlsSettings::address)
                .map(at -> clientPort(at) + " with TLS")
                .orElse("there is no TLS-only port");
    }

    private String adminPort() {
        AdminSettings admin = config.admin();
        return admin.isEnabled()
                ? "admin commands are served over HTTP at " + new HostPort(admin.host(), admin.port())
                        + admin.commandUrl()
                : "the admin port is disabled";
    }

    private static String clientPort(HostPort at) {
        String where = at.host().equals(ConfigKeys.ANY_HOST) ? " on all addresses" : " on " + at.host();
        return "clients connect to " + (at.port() == 0 ? "any free port" : "port " + at.port()) + where;
    }

    private String superUser() {
        return config.clientAccess().sasl() != null
                ? "this SASL user is a superuser"
                : "has no effect: SASL authentication of clients is disabled";
    }

    private String names() {
        ClientSasl sasl = config.clientAccess().sasl();
        return sasl == null
                ? "has no effect: SASL authentication of clients is disabled"
                : "the principal zk/host@REALM appears in ACLs as "
                        + sasl.names().idOf("zk/host@REALM", "REALM");
    }

    private String required() {
        return config.clientAccess().rules().required().isEmpty()
                ? "clients are not required to authenticate"
                : "clients must authenticate with "
                        + String.join(
                                " or ",
                                new TreeSet<>(config.clientAccess().rules().required()));
    }

    private String tls() {
        QuorumTls tls = config.quorumTls().orElse(null);
        if (tls == null) {
            return "connections between servers use plaintext";
        }
        String certificates = tls.clientAuth() == ClientAuth.NEED ? ", with mutual certificate authentication" : "";
        return (tls.isSpoken()
                        ? "connections between servers are encrypted"
                        : "outgoing connections to other servers use plaintext")
                + (tls.isUnified() ? "; both TLS and plaintext are accepted" : "")
                + certificates;
    }

    private int share() {
        return config.floods().outstandingRequests((int)
                config.members().stream().filter(MemberConfig::isParticipant).count());
    }

    private String stale() {
        return config.floods().requests().closesStale()
                ? "the connection is closed if a request is queued longer than its session timeout"
                : "a queued request is dropped only if its connection closes first";
    }

    private String large() {
        ThrottleRules rules = config.floods().requests();
        return rules.largeBytes() < 0
                ? "large requests are not throttled"
                : "outstanding requests larger than " + bytes(rules.largeBytes()) + " are limited to "
                        + bytes(rules.largeBytesInAll()) + " in total; exceeding the limit closes the connection";
    }

    private String handshakes() {
        HandshakeLimits limits = config.floods().handshakes();
        return limits.tokens() == 0
                ? "new connections are not throttled"
                : limits.tokens() / limits.newCost() + " connections can establish a session in a burst, then "
                        + limits.fillCount() / limits.newCost() + " more every "
                        + time(limits.fillMillis());
    }
}

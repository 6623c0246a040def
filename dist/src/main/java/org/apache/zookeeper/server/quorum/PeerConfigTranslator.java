package org.apache.zookeeper.server.quorum;

import io.matriarch.dist.internal.TranslatedConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.apache.zookeeper.server.ServerConfig;
import org.jspecify.annotations.Nullable;

/** Translates the settings of an ensemble member. It is in ZooKeeper's package because the security settings have no accessors. */
final class PeerConfigTranslator {
    /** Compat: autopurge is missing because runFromConfig does not purge. Its callers start a DatadirCleanupManager. */
    private static final Map<String, Function<QuorumPeerConfig, @Nullable Object>> KEYS = Map.ofEntries(
            Map.entry("initLimit", QuorumPeerConfig::getInitLimit),
            Map.entry("syncLimit", QuorumPeerConfig::getSyncLimit),
            Map.entry("connectToLearnerMasterLimit", QuorumPeerConfig::getConnectToLearnerMasterLimit),
            Map.entry("localSessionsEnabled", QuorumPeerConfig::areLocalSessionsEnabled),
            Map.entry("localSessionsUpgradingEnabled", QuorumPeerConfig::isLocalSessionsUpgradingEnabled),
            Map.entry("observerMasterPort", QuorumPeerConfig::getObserverMasterPort),
            Map.entry("quorumListenOnAllIPs", QuorumPeerConfig::getQuorumListenOnAllIPs),
            Map.entry("syncEnabled", QuorumPeerConfig::getSyncEnabled),
            Map.entry("multiAddress.enabled", QuorumPeerConfig::isMultiAddressEnabled),
            Map.entry("oraclePath", config -> config.oraclePath),
            Map.entry("sslQuorum", QuorumPeerConfig::isSslQuorum),
            Map.entry("portUnification", QuorumPeerConfig::shouldUsePortUnification),
            Map.entry("sslQuorumReloadCertFiles", config -> config.sslQuorumReloadCertFiles),
            Map.entry("quorum.auth.enableSasl", config -> config.quorumEnableSasl),
            Map.entry("quorum.auth.learnerRequireSasl", config -> config.quorumLearnerRequireSasl),
            Map.entry("quorum.auth.serverRequireSasl", config -> config.quorumServerRequireSasl),
            Map.entry("quorum.auth.learner.saslLoginContext", config -> config.quorumLearnerLoginContext),
            Map.entry("quorum.auth.server.saslLoginContext", config -> config.quorumServerLoginContext),
            Map.entry("quorum.auth.kerberos.servicePrincipal", config -> config.quorumServicePrincipal));

    private PeerConfigTranslator() {}

    /** Returns a zoo.cfg with the settings of {@code config}. */
    static Path configFile(QuorumPeerConfig config) throws IOException {
        if (QuorumPeerConfig.isReconfigEnabled() || config.dynamicConfigFileStr != null) {
            if (config.getConfigFilename() == null) {
                throw new IOException("reconfigEnabled and dynamicConfigFile need a zoo.cfg, next to which membership"
                        + " changes are stored. Load the configuration with QuorumPeerConfig.parse(path).");
            }
            return Path.of(config.getConfigFilename());
        }
        ServerConfig shared = new ServerConfig();
        shared.readFrom(config);
        TranslatedConfig translated = new TranslatedConfig(shared);
        QuorumPeerConfig defaults = new QuorumPeerConfig();
        KEYS.forEach((key, value) -> translated.setUnlessDefault(key, value.apply(config), value.apply(defaults)));
        translated.set("peerType", config.getPeerType().name().toLowerCase(Locale.ROOT));
        // Compat: runFromConfig runs an ensemble even if it has only one member.
        translated.set("standaloneEnabled", config.getServers().isEmpty());
        translated.setMembers(config.getQuorumVerifier().toString());
        return translated.write();
    }
}

package io.matriarch.server.config;

import static io.matriarch.server.config.Key.Feature.ENSEMBLE;

import io.matriarch.server.config.Key.Feature;
import org.jspecify.annotations.Nullable;

/** The settings of TLS between servers (SURFACE-9). */
final class QuorumTlsKeys {
    static final Section SECTION = new Section("TLS and SASL between servers", ENSEMBLE);

    static final Key<Boolean> SSL_QUORUM_ENABLED = SECTION.bool("sslQuorum", false)
            .sinceZooKeeper3(5)
            .fileOnlyInZooKeeper()
            .protectiveIf(true)
            .doc("If true, servers connect to each other with [TLS](../guide/security.md#tls-between-servers).")
            .explain(Effect.ENCRYPTION);
    static final Key<Boolean> QUORUM_UNIFICATION = SECTION.bool("portUnification", false)
            .sinceZooKeeper3(5)
            .fileOnlyInZooKeeper()
            .protectiveIf(false)
            .doc("If true, the quorum and election ports accept both TLS and plaintext, which lets you migrate to TLS.")
            .explain(Effect.ENCRYPTION);
    static final Key<Boolean> QUORUM_RELOAD = SECTION.bool("sslQuorumReloadCertFiles", false)
            .fileOnlyInZooKeeper()
            .doc("If true, the server reloads changed key and trust stores while it runs.")
            .explain(Effect.RELOAD);

    static final Section OPTIONS = new Section("TLS and SASL between servers", Feature.QUORUM_TLS, Effect.ENCRYPTION);

    static final SslKeys SSL = new SslKeys(OPTIONS, QuorumTls.Use.SERVERS);

    private QuorumTlsKeys() {}

    /** Returns the settings for incoming connections; null if sslQuorum and portUnification are off, or if a store is invalid. */
    static @Nullable QuorumTls tls(Settings settings) {
        return tls(settings, SslKeys.Direction.INCOMING);
    }

    /** Returns the settings for outgoing connections; null unless their stores differ from those of incoming ones and are valid. */
    static @Nullable QuorumTls separateOutgoingTls(Settings settings) {
        return SSL.hasSeparateStores(settings) ? tls(settings, SslKeys.Direction.OUTGOING) : null;
    }

    /** Like {@link #tls(Settings)}, for either direction. */
    static @Nullable QuorumTls tls(Settings settings, SslKeys.Direction direction) {
        boolean isSpoken = settings.get(SSL_QUORUM_ENABLED);
        boolean isUnified = settings.get(QUORUM_UNIFICATION);
        boolean isReloaded = settings.get(QUORUM_RELOAD);
        return isSpoken || isUnified ? SSL.tls(settings, direction, isSpoken, isUnified, isReloaded) : null;
    }

    private enum Effect implements Explanation {
        ENCRYPTION,
        RELOAD;

        @Override
        public String of(ServerConfig config, String name) {
            return switch (this) {
                case ENCRYPTION -> {
                    QuorumTls tls = config.quorumTls().orElse(null);
                    if (tls == null) {
                        yield "connections between servers use plaintext";
                    }
                    String certificates = tls.clientAuth() == QuorumTls.ClientAuth.NEED
                            ? ", with mutual certificate authentication"
                            : "";
                    yield (tls.isSpoken()
                                    ? "connections between servers are encrypted"
                                    : "outgoing connections to other servers use plaintext")
                            + (tls.isUnified() ? "; both TLS and plaintext are accepted" : "")
                            + certificates;
                }
                case RELOAD ->
                    config.quorumTls().map(QuorumTls::isReloaded).orElse(false)
                            ? "changed certificates are reloaded while the server runs"
                            : "certificates are read only at startup";
            };
        }
    }
}

package io.matriarch.server.config;

import io.matriarch.server.config.Key.Feature;
import io.matriarch.server.config.QuorumTls.ClientAuth;
import io.matriarch.server.config.QuorumTls.Use;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings of TLS on the Prometheus port, which apply with {@link MetricsKeys#HTTPS_PORT}. */
final class MetricsTlsKeys {
    private static final String PREFIX = Use.METRICS.key("");

    static final Section SECTION = new Section("Prometheus", Feature.PROMETHEUS, Effect.CERTIFICATES);

    private static final StoreKeys KEY_STORE =
            new StoreKeys(SECTION, PREFIX + "keyStore.", "this server's key and certificate");
    private static final StoreKeys TRUST_STORE =
            new StoreKeys(SECTION, PREFIX + "trustStore.", "the trusted certificates");
    private static final Key<Boolean> NEED_CERTIFICATE = SECTION.bool(PREFIX + "need.client.auth", true)
            .protectiveIf(true)
            .lenient()
            .doc("If true, HTTPS clients must present a trusted certificate.");
    private static final Key<Boolean> WANT_CERTIFICATE = SECTION.boolOrFalse(PREFIX + "want.client.auth", true)
            .doc("If true and there is a trust store, an optional certificate must be trusted.");
    private static final Key<List<String>> PROTOCOLS = SECTION.key(PREFIX + "enabledProtocols", Syntax.LIST, List.of())
            .protective()
            .shownDefault("TLSv1.3, TLSv1.2")
            .doc("This lists the enabled TLS versions, separated by commas.");
    private static final Key<List<String>> CIPHER_SUITES = SECTION.key(PREFIX + "ciphersuites", Syntax.LIST, List.of())
            .protective()
            .shownDefault("the JVM's")
            .doc("This lists the enabled cipher suites by their full names, separated by commas.");

    static {
        for (Key<?> key : SECTION.keys()) {
            key.conditional().fileOnlyInZooKeeper();
        }
    }

    private MetricsTlsKeys() {}

    /** Returns one of these keys that is set, or null. */
    static @Nullable Key<?> anyGiven(Settings settings) {
        return SECTION.keys().stream().filter(settings::isGiven).findFirst().orElse(null);
    }

    /** Returns null if a store is invalid. */
    static @Nullable QuorumTls tls(Settings settings, boolean isUnified) {
        boolean isOptional = settings.get(WANT_CERTIFICATE) && settings.isGiven(TRUST_STORE.location);
        ClientAuth auth =
                settings.get(NEED_CERTIFICATE) ? ClientAuth.NEED : isOptional ? ClientAuth.WANT : ClientAuth.NONE;
        KeyStoreFile keys = KEY_STORE.file(settings, Use.METRICS, "");
        KeyStoreFile trusted = auth == ClientAuth.NONE
                ? keys
                : TRUST_STORE.file(settings, Use.METRICS, ", or " + NEED_CERTIFICATE + "=false");
        List<String> protocols = settings.get(PROTOCOLS);
        List<String> cipherSuites = settings.get(CIPHER_SUITES);
        if (keys == null || trusted == null) {
            return null;
        }

        return new QuorumTls(
                Use.METRICS,
                true,
                isUnified,
                keys,
                trusted,
                protocols.isEmpty() ? SslKeys.DEFAULT_PROTOCOLS : protocols,
                cipherSuites,
                auth,
                false,
                false,
                false,
                QuorumTls.Revocation.UNCHECKED,
                SslKeys.DEFAULT_DETECTION_MILLIS,
                true);
    }

    private enum Effect implements Explanation {
        CERTIFICATES;

        @Override
        public String of(ServerConfig config, String name) {
            for (MetricsPort port : config.metricsPorts()) {
                QuorumTls tls = port.tls();
                if (tls != null) {
                    return tls.clientAuth() == ClientAuth.NEED
                            ? "HTTPS clients of the metrics port must present a certificate"
                            : "HTTPS clients of the metrics port do not need a certificate";
                }
            }
            return "no metrics port uses TLS";
        }
    }
}

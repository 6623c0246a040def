package io.matriarch.server.config;

import io.matriarch.core.request.AclSchemes;
import io.matriarch.core.request.AuthenticationRules;
import io.matriarch.core.request.SaslScheme;
import io.matriarch.server.auth.AuthenticationScheme;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads which authentication schemes are available to clients and ACLs, and which are required (SURFACE-8, CLIENT-11.7). */
final class AuthenticationReader {
    static final String PROVIDER = "authProvider.";
    private static final String APACHE_CLASSES = "org.apache.zookeeper.server.auth.";
    private static final String DIGEST = "digest";
    private static final String SASL = AuthenticationRules.SASL;
    private static final String ALGORITHM = "DigestAuthenticationProvider.digestAlg";
    /** ZooKeeper's default digest algorithm, which every JVM supports. */
    private static final String EVERYWHERE = "SHA1";

    private static final String ENFORCED = "enforce.auth.enabled";
    private static final String ENFORCED_SCHEMES = "enforce.auth.schemes";
    private static final String SASL_REQUIRED = "sessionRequireClientSASLAuth";
    private static final String ENSEMBLES = "ensembleAuthName";

    private final Settings settings;
    private final ConfigValues values;
    private AclSchemes schemes;
    private AuthenticationRules rules = AuthenticationRules.DEFAULT;

    AuthenticationReader(Settings settings, ConfigValues values) {
        this.settings = settings;
        this.values = values;
        this.schemes = values.znodes.schemes();
    }

    void read() {
        values.clientSasl = new ClientSaslReader(settings).read();
        if (values.clientTls != null) {
            addCertificates();
        }
        boolean hasDigest = settings.strictBoolean("DigestAuthenticationProvider.enabled", true);
        for (String key : settings.keysFrom(PROVIDER)) {
            String provider = settings.textOr(key, "").strip();
            // Compat: listing the provider explicitly enables it even if it is disabled.
            hasDigest |= provider.equals(APACHE_CLASSES + "DigestAuthenticationProvider");
            addProvider(key, provider);
        }
        rules = rules.withDigest(hasDigest ? algorithm() : null);
        schemes = hasDigest ? schemes : schemes.without(DIGEST);
        values.znodes = values.znodes.withSchemes(schemes);
        values.authentication = rules.withRequired(required())
                .withFailedSaslAllowed(settings.lenientBoolean("allowSaslFailedClients", false));
    }

    private void addProvider(String key, String provider) {
        switch (provider) {
            case "", APACHE_CLASSES + "DigestAuthenticationProvider", APACHE_CLASSES + "IPAuthenticationProvider" -> {}
            case APACHE_CLASSES + "SASLAuthenticationProvider" -> {
                String anybody = settings.textOr("letAnySaslUserDoX", "");
                schemes = schemes.with(SASL, new SaslScheme(anybody.isEmpty() ? null : anybody));
            }
            case APACHE_CLASSES + "EnsembleAuthenticationProvider" -> rules = rules.withEnsembles(ensembles());
            case APACHE_CLASSES + "X509AuthenticationProvider" -> addCertificates();
            default -> addOwn(key, provider);
        }
    }

    private void addCertificates() {
        schemes = schemes.with("x509", CertificateScheme.SUBJECT);
    }

    private Set<String> ensembles() {
        return words(settings.textOr(ENSEMBLES, ""));
    }

    private void addOwn(String key, String provider) {
        AuthenticationScheme own = new AuthSchemeLoader(settings, key).load(provider);
        if (own == null) {
            return;
        }
        if (schemes.has(own.name())
                || Set.of("world", "auth", "super", SASL, "x509", "ensemble").contains(own.name())) {
            settings.add(
                    key,
                    "the scheme " + own.name() + " is already registered; give the new scheme a different" + " name");
            return;
        }
        schemes = schemes.with(own.name(), own.acl());
        values.ownSchemes.add(own);
    }

    private @Nullable String algorithm() {
        String name = settings.textOr(ALGORITHM, EVERYWHERE).strip();
        if (name.equals(EVERYWHERE)) {
            // Skip the lookup, which would load the security providers and slow down startup.
            return name;
        }
        try {
            MessageDigest.getInstance(name);
            return name;
        } catch (NoSuchAlgorithmException e) {
            settings.add(
                    ALGORITHM,
                    "this JVM does not support that digest algorithm; SHA1, SHA-256 and SHA-512 are"
                            + " always available");
            return null;
        }
    }

    /** Compat: sessionRequireClientSASLAuth takes precedence over enforce.auth.*. */
    private Set<String> required() {
        if (settings.strictBoolean(SASL_REQUIRED, false)) {
            checkRequired(SASL_REQUIRED, SASL);
            return Set.of(SASL);
        }
        if (!settings.strictBoolean(ENFORCED, false)) {
            return Set.of();
        }
        Set<String> required = words(settings.textOr(ENFORCED_SCHEMES, ""));
        if (required.isEmpty()) {
            settings.add(ENFORCED, "requires " + ENFORCED_SCHEMES + ", such as " + ENFORCED_SCHEMES + "=sasl,digest");
        }
        required.forEach(scheme -> checkRequired(ENFORCED_SCHEMES, scheme));
        if (required.contains("ip")) {
            settings.warn(ENFORCED_SCHEMES, "the ip scheme admits every client, because every client has an address");
        }
        return required;
    }

    private void checkRequired(String key, String scheme) {
        if (!schemes.has(scheme)) {
            String remedy = scheme.equals(SASL)
                    ? "add authProvider.sasl=" + APACHE_CLASSES + "SASLAuthenticationProvider"
                    : "use a scheme that is configured";
            settings.add(
                    key,
                    "no client could authenticate with " + scheme + ", because that scheme is not" + " configured; "
                            + remedy);
        } else if (scheme.equals(SASL) && values.clientSasl == null) {
            settings.add(
                    key,
                    "no client could authenticate with sasl: start the server with -D" + JaasFile.OPTION
                            + "=FILE, where FILE has a Server section");
        }
    }

    private static Set<String> words(String text) {
        Set<String> words = new TreeSet<>();
        for (String word : text.split(",")) {
            words.add(word.strip());
        }
        words.remove("");
        return words;
    }
}

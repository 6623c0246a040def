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

    private static final String APACHE_CLASSES = "org.apache.zookeeper.server.auth.";
    private static final String REMEDY =
            "implement " + AuthenticationScheme.class.getName() + " instead, see docs/security.md";

    private static final String DIGEST = "digest";
    private static final String SASL = AuthenticationRules.SASL;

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
        boolean hasDigest = settings.get(ConfigKeys.DIGEST_SCHEME);
        for (String key : settings.keysFrom(ConfigKeys.AUTH_PROVIDER.name())) {
            String provider = settings.textOr(key, "").strip();
            // Compat: listing the provider explicitly enables it even if it is disabled.
            hasDigest |= provider.equals(APACHE_CLASSES + "DigestAuthenticationProvider");
            int first = settings.problems().size();
            addProvider(key, provider);
            settings.attribute(Restriction.PLUGIN, first);
        }
        rules = rules.withDigest(hasDigest ? algorithm() : null);
        schemes = hasDigest ? schemes : schemes.without(DIGEST);
        values.znodes = values.znodes.withSchemes(schemes);
        values.authentication =
                rules.withRequired(required()).withFailedSaslAllowed(settings.get(ConfigKeys.ALLOW_FAILED_SASL));
    }

    private void addProvider(String key, String provider) {
        switch (provider) {
            case "", APACHE_CLASSES + "DigestAuthenticationProvider", APACHE_CLASSES + "IPAuthenticationProvider" -> {}
            case APACHE_CLASSES + "SASLAuthenticationProvider" -> {
                String anybody = settings.get(ConfigKeys.ANY_SASL_USER);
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
        return words(settings.get(ConfigKeys.ENSEMBLE_NAMES));
    }

    private void addOwn(String key, String provider) {
        AuthenticationScheme own = load(key, provider);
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
        String name = settings.get(ConfigKeys.DIGEST_ALGORITHM);
        if (name.equals(ConfigKeys.DIGEST_ALGORITHM.defaultValue())) {
            // Every JVM supports the default. The lookup would load the security providers and slow down startup.
            return name;
        }
        try {
            MessageDigest.getInstance(name);
            return name;
        } catch (NoSuchAlgorithmException e) {
            settings.add(
                    ConfigKeys.DIGEST_ALGORITHM,
                    "this JVM does not support that digest algorithm; SHA1, SHA-256 and SHA-512 are"
                            + " always available");
            return null;
        }
    }

    /** Compat: sessionRequireClientSASLAuth takes precedence over enforce.auth.*. */
    private Set<String> required() {
        if (settings.get(ConfigKeys.REQUIRE_SASL)) {
            checkRequired(ConfigKeys.REQUIRE_SASL, SASL);
            return Set.of(SASL);
        }
        if (!settings.get(ConfigKeys.ENFORCE_AUTH)) {
            return Set.of();
        }
        Set<String> required = words(settings.get(ConfigKeys.ENFORCED_SCHEMES));
        if (required.isEmpty()) {
            settings.add(
                    ConfigKeys.ENFORCE_AUTH,
                    "requires " + ConfigKeys.ENFORCED_SCHEMES + ", such as " + ConfigKeys.ENFORCED_SCHEMES
                            + "=sasl,digest");
        }
        required.forEach(scheme -> checkRequired(ConfigKeys.ENFORCED_SCHEMES, scheme));
        if (required.contains("ip")) {
            settings.warn(
                    ConfigKeys.ENFORCED_SCHEMES,
                    "the ip scheme admits every client, because every client has an address");
        }
        return required;
    }

    private void checkRequired(Key<?> key, String scheme) {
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

    /** Instantiates the custom scheme whose class {@code key} names. Returns null after reporting an error. */
    private @Nullable AuthenticationScheme load(String key, String name) {
        try {
            Object made = Class.forName(name, true, AuthenticationReader.class.getClassLoader())
                    .getConstructor()
                    .newInstance();
            if (made instanceof AuthenticationScheme scheme) {
                return scheme;
            }
            settings.add(key, isOfApache(made.getClass()) ? ofApache() : "is not an authentication scheme; " + REMEDY);
        } catch (ClassNotFoundException e) {
            settings.add(key, "class not found; add its jar to the server's class path");
        } catch (NoClassDefFoundError e) {
            boolean isOfApache = String.valueOf(e.getMessage()).startsWith("org/apache/zookeeper/");
            settings.add(key, isOfApache ? ofApache() : "depends on a missing class: " + e.getMessage());
        } catch (ReflectiveOperationException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            settings.add(key, "cannot be instantiated with a public no-argument constructor: " + cause);
        }
        return null;
    }

    private static String ofApache() {
        return "depends on internal classes of the ZooKeeper server, which Matriarch does not have; " + REMEDY;
    }

    private static boolean isOfApache(Class<?> type) {
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            for (Class<?> implemented : each.getInterfaces()) {
                if (implemented.getName().startsWith("org.apache.zookeeper.")) {
                    return true;
                }
            }
        }
        return false;
    }
}

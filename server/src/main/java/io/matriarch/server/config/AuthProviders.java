package io.matriarch.server.config;

import io.matriarch.core.request.AclSchemes;
import io.matriarch.core.request.AuthenticationRules;
import io.matriarch.core.request.SaslScheme;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.server.auth.AuthenticationScheme;
import io.matriarch.server.config.Problem.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The authentication schemes that the {@code authProvider.*} keys enable or load from the class path (SURFACE-8). */
final class AuthProviders {

    static final String ZOOKEEPER_PACKAGE = "org.apache.zookeeper.server.auth.";
    private static final String REMEDY =
            "implement " + AuthenticationScheme.class.getName() + " instead, see docs/guide/authentication.md";

    private static final String DIGEST = "digest";
    private static final String SASL = AuthenticationRules.SASL;

    private final Settings settings;
    private final List<AuthenticationScheme> custom = new ArrayList<>();
    private boolean hasDigest;
    private AclSchemes schemes = ZnodeConfig.DEFAULT.schemes();
    private AuthenticationRules rules = AuthenticationRules.DEFAULT;

    AuthProviders(Settings settings, boolean hasClientTls) {
        this.settings = settings;
        if (hasClientTls) {
            addCertificates();
        }
        hasDigest = settings.get(AuthenticationKeys.DIGEST_SCHEME);
        for (String key : settings.keysFrom(AuthenticationKeys.AUTH_PROVIDER.name())) {
            String provider = settings.textOr(key, "").strip();
            // Compat: listing the provider explicitly enables it even if it is disabled.
            hasDigest |= provider.equals(ZOOKEEPER_PACKAGE + "DigestAuthenticationProvider");
            addProvider(key, provider);
        }
    }

    AclSchemes schemes() {
        return hasDigest ? schemes : schemes.without(DIGEST);
    }

    /** Returns the default rules, with the ensemble names if that scheme is enabled. */
    AuthenticationRules rules() {
        return rules;
    }

    boolean hasDigest() {
        return hasDigest;
    }

    List<AuthenticationScheme> custom() {
        return custom;
    }

    private void addProvider(String key, String provider) {
        switch (provider) {
            case "",
                    ZOOKEEPER_PACKAGE + "DigestAuthenticationProvider",
                    ZOOKEEPER_PACKAGE + "IPAuthenticationProvider" -> {}
            case ZOOKEEPER_PACKAGE + "SASLAuthenticationProvider" -> {
                String wildcardId = settings.get(ClientSaslKeys.ANY_SASL_USER);
                schemes = schemes.with(SASL, new SaslScheme(wildcardId.isEmpty() ? null : wildcardId));
            }
            case ZOOKEEPER_PACKAGE + "EnsembleAuthenticationProvider" ->
                rules = rules.withEnsembles(settings.get(AuthenticationKeys.ENSEMBLE_NAMES));
            case ZOOKEEPER_PACKAGE + "X509AuthenticationProvider" -> addCertificates();
            default -> addOwn(key, provider);
        }
    }

    private void addCertificates() {
        schemes = schemes.with("x509", CertificateScheme.SUBJECT);
    }

    private void addOwn(String key, String provider) {
        AuthenticationScheme own = load(key, provider);
        if (own == null) {
            return;
        }
        if (schemes.has(own.name())
                || Set.of("world", "auth", "super", SASL, "x509", "ensemble").contains(own.name())) {
            settings.report(
                    Kind.PLUGIN,
                    key,
                    "the scheme " + own.name() + " is already registered; give the new scheme a different" + " name");
            return;
        }
        schemes = schemes.with(own.name(), own.acl());
        custom.add(own);
    }

    /** Instantiates the custom scheme whose class {@code key} names. Returns null after reporting an error. */
    private @Nullable AuthenticationScheme load(String key, String name) {
        try {
            Object instance = Class.forName(name, true, AuthProviders.class.getClassLoader())
                    .getConstructor()
                    .newInstance();
            if (instance instanceof AuthenticationScheme scheme) {
                return scheme;
            }
            settings.report(
                    Kind.PLUGIN,
                    key,
                    dependsOnZooKeeper(instance.getClass())
                            ? zooKeeperDependencyError()
                            : "is not an authentication scheme; " + REMEDY);
        } catch (ClassNotFoundException e) {
            settings.report(Kind.PLUGIN, key, "class not found; add its jar to the server's class path");
        } catch (NoClassDefFoundError e) {
            boolean dependsOnZooKeeper = String.valueOf(e.getMessage()).startsWith("org/apache/zookeeper/");
            settings.report(
                    Kind.PLUGIN,
                    key,
                    dependsOnZooKeeper ? zooKeeperDependencyError() : "depends on a missing class: " + e.getMessage());
        } catch (ReflectiveOperationException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            settings.report(Kind.PLUGIN, key, "cannot be instantiated with a public no-argument constructor: " + cause);
        }
        return null;
    }

    private static String zooKeeperDependencyError() {
        return "depends on internal classes of the ZooKeeper server, which Matriarch does not have; " + REMEDY;
    }

    private static boolean dependsOnZooKeeper(Class<?> type) {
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

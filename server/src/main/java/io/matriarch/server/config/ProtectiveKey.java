package io.matriarch.server.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A key whose loss would leave the server less protected than its operator intends. Key stores and passwords are not listed, because a
 * port that needs them does not open without them.
 *
 * @param protectsWhen for a switch, the state that protects; null for a key with any other kind of value
 * @param defaultValue the value that applies if the key is not set
 * @param isRelevant whether the feature that the key belongs to is in use
 */
record ProtectiveKey(
        String name, @Nullable Boolean protectsWhen, String defaultValue, Predicate<ConfigValues> isRelevant) {
    private static final Set<String> ON = Set.of("true", "yes", "on", "1", "enabled", "need", "required");
    private static final Set<String> OFF = Set.of("false", "no", "off", "0", "disabled", "none", "want", "requested");
    private static final Set<String> FILE_ONLY =
            Set.of("secureClientPort", "secureClientPortAddress", "clientPortAddress");

    static final List<ProtectiveKey> ALL = all();

    private static List<ProtectiveKey> all() {
        List<ProtectiveKey> keys = new ArrayList<>();
        add(
                keys,
                values -> true,
                "",
                "enforce.auth.enabled+false sessionRequireClientSASLAuth+false allowSaslFailedClients-false skipACL-no",
                "DigestAuthenticationProvider.enabled-true DigestAuthenticationProvider.digestAlg=SHA1 enforce.auth.schemes=",
                "authProvider.= sasl.serverconfig=Server ensembleAuthName= audit.enable+false fips-mode+false",
                "secureClientPort= secureClientPortAddress=0.0.0.0 clientPortAddress=0.0.0.0 client.portUnification-false",
                "metricsProvider.httpHost=0.0.0.0",
                JaasFile.OPTION + "=");
        add(
                keys,
                values -> values.admin.isEnabled(),
                "",
                "admin.enableServer-true admin.serverAddress=0.0.0.0 admin.forceHttps+false admin.needClientAuth+false",
                "admin.snapshot.enabled-true admin.restore.enabled-true console.passwordPath= console.allowWrites-false");
        add(
                keys,
                values -> !values.members.isEmpty(),
                "",
                "sslQuorum+false portUnification-false quorum.auth.enableSasl+false",
                "quorum.auth.learnerRequireSasl+false quorum.auth.serverRequireSasl+false");
        String tls =
                "clientAuth+need hostnameVerification+true crl+false ocsp+false protocol= enabledProtocols= ciphersuites=";
        add(
                keys,
                values -> values.clientTls != null,
                "ssl.",
                tls,
                "clientHostnameVerification+false allowReverseDnsLookup-false");
        add(
                keys,
                values -> values.quorumTls != null || values.admin.tls() != null,
                "ssl.quorum.",
                tls,
                "clientHostnameVerification+true allowReverseDnsLookup-true");
        return List.copyOf(keys);
    }

    /** Each word is a key, a sign and the default. The sign is + if the switch protects when on, - when off, and = for other values. */
    private static void add(
            List<ProtectiveKey> keys, Predicate<ConfigValues> isRelevant, String prefix, String... lines) {
        for (String word : String.join(" ", lines).split(" ")) {
            int at = Math.max(word.lastIndexOf('='), Math.max(word.lastIndexOf('+'), word.lastIndexOf('-')));
            Boolean protectsWhen = word.charAt(at) == '=' ? null : Boolean.valueOf(word.charAt(at) == '+');
            keys.add(new ProtectiveKey(
                    prefix + word.substring(0, at), protectsWhen, word.substring(at + 1), isRelevant));
        }
    }

    /** Returns whether the key has no effect as a JVM option. */
    boolean isFileOnly() {
        return FILE_ONLY.contains(name);
    }

    /** Returns whether the server is less protected because a setting with the value {@code intended} is ignored. */
    boolean isLost(String intended, Settings settings) {
        String meant = bare(intended);
        if (name.equals(AuthenticationReader.PROVIDER)) {
            return !meant.isEmpty()
                    && settings.keysFrom(name).stream()
                            .noneMatch(key -> bare(settings.textOr(key, "")).equals(meant));
        }
        String actual = actualValue(settings);
        if (protectsWhen == null) {
            return actual == null && !meant.isEmpty() && !meant.equalsIgnoreCase(defaultValue);
        }
        return !isOpen(meant) && isOpen(bare(actual == null ? defaultValue : actual));
    }

    /** Returns whether the key is set to an invalid value that falls back to the unprotected default, unless that was intended. */
    boolean hasUnsafeValue(Settings settings) {
        String actual = actualValue(settings);
        String text = actual == null ? "" : actual.strip();
        return isOpen(defaultValue)
                && !text.isEmpty()
                && !text.equalsIgnoreCase("true")
                && !text.equalsIgnoreCase("false")
                && !isOpen(bare(text));
    }

    private boolean isOpen(String bareValue) {
        return protectsWhen != null && (protectsWhen ? OFF : ON).contains(bareValue);
    }

    private @Nullable String actualValue(Settings settings) {
        if (name.equals(JaasFile.OPTION)) {
            return settings.systemProperty(name);
        }
        Setting line = settings.line(name);
        if (line != null) {
            return line.value();
        }
        return isFileOnly() ? null : settings.systemProperty(Settings.PREFIX + name);
    }

    /** Returns the first word of a value in lowercase, without quotes, comments and invisible characters. */
    private static String bare(String value) {
        return value.toLowerCase(Locale.ROOT).replaceFirst("^[^a-z0-9]+", "").replaceFirst("(?s)[^a-z0-9.].*", "");
    }
}

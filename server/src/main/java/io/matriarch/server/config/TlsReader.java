package io.matriarch.server.config;

import io.matriarch.server.config.QuorumTls.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Reads the TLS keys for server or client ports (SURFACE-9). Unsupported features are reported as errors. */
final class TlsReader {
    private static final String NO_BCFKS = "BCFKS stores need a library that Matriarch does not include; convert the"
            + " store with keytool -importkeystore -deststoretype PKCS12 and use the new file";

    private final Settings settings;
    private final Use use;

    TlsReader(Settings settings, Use use) {
        this.settings = settings;
        this.use = use;
    }

    /** Reads the settings for TLS between servers. Returns null if sslQuorum and portUnification are off, or if a store is invalid. */
    static @Nullable QuorumTls readForServers(Settings settings) {
        boolean isSpoken = settings.strictBoolean("sslQuorum", false);
        boolean isUnified = settings.strictBoolean("portUnification", false);
        boolean isReloaded = settings.strictBoolean("sslQuorumReloadCertFiles", false);
        return isSpoken || isUnified
                ? new TlsReader(settings, Use.SERVERS).read(isSpoken, isUnified, isReloaded)
                : null;
    }

    /** Reads the stores and options for this kind of port. Returns null if a store is invalid. */
    @Nullable
    QuorumTls read(boolean isSpoken, boolean isUnified, boolean isReloaded) {
        if (!text("context.supplier.class", "").isEmpty()) {
            settings.add(use.key("context.supplier.class"), "is not supported; remove this key");
        }
        QuorumTls.ClientAuth clientAuth = clientAuth();
        KeyStoreFile keys = store("keyStore");
        boolean isTrustNeeded = clientAuth != QuorumTls.ClientAuth.NONE || use == Use.SERVERS;
        KeyStoreFile trusted = isTrustNeeded ? store("trustStore") : keys;
        int detectionTimeoutMillis = settings.number(use.key("handshakeDetectionTimeoutMillis"), 5000);
        if (detectionTimeoutMillis < 1) {
            settings.add(use.key("handshakeDetectionTimeoutMillis"), "must be at least 1");
        }
        // Compat: host name verification is on by default for servers, whose hosts are known, and off for clients.
        boolean areHostsKnown = use == Use.SERVERS;
        boolean verifiesServers = settings.strictBoolean(use.key("hostnameVerification"), true);
        boolean verifiesClients =
                settings.strictBoolean(use.key("clientHostnameVerification"), areHostsKnown) && verifiesServers;
        boolean allowsReverseLookup = settings.strictBoolean(use.key("allowReverseDnsLookup"), areHostsKnown);
        if (keys == null || trusted == null) {
            return null;
        }
        return new QuorumTls(
                use,
                isSpoken,
                isUnified,
                keys,
                trusted,
                protocols(),
                words("ciphersuites"),
                clientAuth,
                verifiesServers,
                verifiesClients,
                allowsReverseLookup,
                revocation(),
                detectionTimeoutMillis,
                isReloaded);
    }

    /** Compat: OCSP falls back to CRLs if the responder is unreachable, whether or not crl is set. */
    private QuorumTls.Revocation revocation() {
        boolean byList = settings.strictBoolean(use.key("crl"), false);
        boolean byAnswer = settings.strictBoolean(use.key("ocsp"), false);
        if (byAnswer) {
            return QuorumTls.Revocation.OCSP;
        }
        return byList ? QuorumTls.Revocation.CRL : QuorumTls.Revocation.UNCHECKED;
    }

    private String text(String key, String otherwise) {
        return settings.textOr(use.key(key), otherwise).strip();
    }

    private List<String> words(String key) {
        String text = text(key, "");
        return text.isEmpty() ? List.of() : Arrays.asList(text.split("\\s*,\\s*"));
    }

    /**
     * Compat: if only {@code protocol} is set, it is the only enabled version, except for Java's generic name "TLS". The default includes
     * TLSv1.2, the only version that ZooKeeper's Java clients up to 3.9.1 enable.
     */
    private List<String> protocols() {
        List<String> enabled = words("enabledProtocols");
        if (!enabled.isEmpty()) {
            return enabled;
        }
        String protocol = text("protocol", "");
        return protocol.isEmpty() || protocol.equalsIgnoreCase("TLS")
                ? List.of("TLSv1.3", "TLSv1.2")
                : List.of(protocol);
    }

    private QuorumTls.ClientAuth clientAuth() {
        String text = text("clientAuth", "need");
        try {
            return QuorumTls.ClientAuth.valueOf(text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            settings.add(use.key("clientAuth"), "must be need, want or none");
            return QuorumTls.ClientAuth.NEED;
        }
    }

    private @Nullable KeyStoreFile store(String which) {
        String location = text(which + ".location", "");
        if (location.isEmpty()) {
            settings.add(
                    use.key(which + ".location"),
                    "is missing; " + use + " needs "
                            + (which.equals("keyStore")
                                    ? "this server's key and certificate"
                                    : "the trusted certificates"
                                            + (use == Use.CLIENTS ? ", or ssl.clientAuth=none" : "")));
            return null;
        }
        Path path;
        try {
            path = Path.of(location);
        } catch (InvalidPathException e) {
            settings.add(use.key(which + ".location"), "is not a valid path: " + e.getReason());
            return null;
        }
        if (!Files.isReadable(path)) {
            settings.add(use.key(which + ".location"), "cannot be read: " + path);
            return null;
        }
        KeyStoreFile.Type type = type(which, location);
        String password = password(which);
        if (type == null || password == null) {
            return null;
        }
        String passwordPath = text(which + ".passwordPath", "");
        return new KeyStoreFile(path, password, type, passwordPath.isEmpty() ? null : Path.of(passwordPath));
    }

    private KeyStoreFile.@Nullable Type type(String which, String location) {
        String text = text(which + ".type", "");
        if (text.isEmpty()) {
            KeyStoreFile.Type type = KeyStoreFile.Type.ofFile(location);
            if (type == null && location.toLowerCase(Locale.ROOT).endsWith(".bcfks")) {
                settings.add(use.key(which + ".location"), NO_BCFKS);
            } else if (type == null) {
                settings.add(
                        use.key(which + ".type"),
                        "is missing, and the file name " + location + " does not end in .jks, .p12 or .pem");
            }
            return type;
        }
        try {
            return KeyStoreFile.Type.valueOf(text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            settings.add(
                    use.key(which + ".type"),
                    text.equalsIgnoreCase("BCFKS") ? NO_BCFKS : "must be JKS, PKCS12 or PEM; others are not supported");
            return null;
        }
    }

    /** Compat: passwordPath takes precedence over password. */
    private @Nullable String password(String which) {
        String path = text(which + ".passwordPath", "");
        if (path.isEmpty()) {
            return settings.textOr(use.key(which + ".password"), "");
        }
        try {
            return KeyStoreFile.readPassword(Path.of(path));
        } catch (IOException | InvalidPathException e) {
            // Omit the exception's message, which quotes the path. The value could be a password entered by mistake.
            settings.add(
                    use.key(which + ".passwordPath"),
                    "cannot be read: " + e.getClass().getSimpleName() + "; must be the path of a file that contains"
                            + " the password");
            return null;
        }
    }
}

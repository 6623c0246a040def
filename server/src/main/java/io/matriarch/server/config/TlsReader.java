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
    private final ConfigKeys.Tls tls;

    TlsReader(Settings settings, Use use) {
        this.settings = settings;
        this.use = use;
        this.tls = use == Use.SERVERS ? ConfigKeys.SSL_QUORUM : ConfigKeys.SSL;
    }

    /** Reads the settings for TLS between servers. Returns null if sslQuorum and portUnification are off, or if a store is invalid. */
    static @Nullable QuorumTls readForServers(Settings settings) {
        boolean isSpoken = settings.get(ConfigKeys.SSL_QUORUM_ENABLED);
        boolean isUnified = settings.get(ConfigKeys.QUORUM_UNIFICATION);
        boolean isReloaded = settings.get(ConfigKeys.QUORUM_RELOAD);
        return isSpoken || isUnified
                ? new TlsReader(settings, Use.SERVERS).read(isSpoken, isUnified, isReloaded)
                : null;
    }

    /** Ignoring a separate store would present or trust other certificates than the operator intended. */
    private void refuseSeparateStore(Key<String> separate, ConfigKeys.Store shared) {
        if (!settings.get(separate).isEmpty()) {
            settings.add(separate, "is not supported; use " + shared.location.name() + " for both directions");
        }
    }

    /** Reads the stores and options for this kind of port. Returns null if a store is invalid. */
    @Nullable
    QuorumTls read(boolean isSpoken, boolean isUnified, boolean isReloaded) {
        if (!settings.get(tls.contextSupplier).isEmpty()) {
            settings.refuse(Restriction.PLUGIN, tls.contextSupplier, "is not supported; remove this key");
        }
        refuseSeparateStore(tls.outgoingKeyStore, tls.keyStore);
        refuseSeparateStore(tls.incomingTrustStore, tls.trustStore);
        QuorumTls.ClientAuth clientAuth = clientAuth();
        KeyStoreFile keys = store(tls.keyStore);
        boolean isTrustNeeded = clientAuth != QuorumTls.ClientAuth.NONE || use == Use.SERVERS;
        KeyStoreFile trusted = isTrustNeeded ? store(tls.trustStore) : keys;
        int detectionTimeoutMillis = settings.get(tls.detectionTimeout);
        boolean verifiesServers = settings.get(tls.hostnameVerification);
        boolean verifiesClients = settings.get(tls.clientHostnameVerification) && verifiesServers;
        boolean allowsReverseLookup = settings.get(tls.reverseLookup);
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
                words(tls.cipherSuites),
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
        boolean byList = settings.get(tls.crl);
        boolean byAnswer = settings.get(tls.ocsp);
        if (byAnswer) {
            return QuorumTls.Revocation.OCSP;
        }
        return byList ? QuorumTls.Revocation.CRL : QuorumTls.Revocation.UNCHECKED;
    }

    private List<String> words(Key<String> key) {
        String text = settings.get(key);
        return text.isEmpty() ? List.of() : Arrays.asList(text.split("\\s*,\\s*"));
    }

    /**
     * Compat: if only {@code protocol} is set, it is the only enabled version, except for Java's generic name "TLS". The default includes
     * TLSv1.2, the only version that ZooKeeper's Java clients up to 3.9.1 enable.
     */
    private List<String> protocols() {
        List<String> enabled = words(tls.enabledProtocols);
        if (!enabled.isEmpty()) {
            return enabled;
        }
        String protocol = settings.get(tls.protocol);
        return protocol.isEmpty() || protocol.equalsIgnoreCase("TLS")
                ? List.of("TLSv1.3", "TLSv1.2")
                : List.of(protocol);
    }

    private QuorumTls.ClientAuth clientAuth() {
        String text = settings.get(tls.clientAuth);
        try {
            return text.isEmpty()
                    ? QuorumTls.ClientAuth.NEED
                    : QuorumTls.ClientAuth.valueOf(text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            settings.add(tls.clientAuth, "must be need, want or none");
            return QuorumTls.ClientAuth.NEED;
        }
    }

    private @Nullable KeyStoreFile store(ConfigKeys.Store store) {
        String location = settings.get(store.location);
        if (location.isEmpty()) {
            settings.add(
                    store.location,
                    "is missing; " + use + " needs "
                            + (store == tls.keyStore
                                    ? "this server's key and certificate"
                                    : "the trusted certificates"
                                            + (use == Use.CLIENTS ? ", or ssl.clientAuth=none" : "")));
            return null;
        }
        Path path;
        try {
            path = Path.of(location);
        } catch (InvalidPathException e) {
            settings.add(store.location, "is not a valid path: " + e.getReason());
            return null;
        }
        if (!Files.isReadable(path)) {
            settings.add(store.location, "cannot be read: " + path);
            return null;
        }
        KeyStoreFile.Type type = type(store, location);
        String password = password(store);
        if (type == null || password == null) {
            return null;
        }
        String passwordPath = settings.get(store.passwordPath);
        return new KeyStoreFile(path, password, type, passwordPath.isEmpty() ? null : Path.of(passwordPath));
    }

    private KeyStoreFile.@Nullable Type type(ConfigKeys.Store store, String location) {
        String text = settings.get(store.type);
        if (text.isEmpty()) {
            KeyStoreFile.Type type = KeyStoreFile.Type.ofFile(location);
            if (type == null && location.toLowerCase(Locale.ROOT).endsWith(".bcfks")) {
                settings.add(store.location, NO_BCFKS);
            } else if (type == null) {
                settings.add(
                        store.type,
                        "is missing, and the file name " + location + " does not end in .jks, .p12 or .pem");
            }
            return type;
        }
        try {
            return KeyStoreFile.Type.valueOf(text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            settings.add(
                    store.type,
                    text.equalsIgnoreCase("BCFKS") ? NO_BCFKS : "must be JKS, PKCS12 or PEM; others are not supported");
            return null;
        }
    }

    /** Compat: passwordPath takes precedence over password. */
    private @Nullable String password(ConfigKeys.Store store) {
        String path = settings.get(store.passwordPath);
        if (path.isEmpty()) {
            return settings.get(store.password);
        }
        try {
            return KeyStoreFile.readPassword(Path.of(path));
        } catch (IOException | InvalidPathException e) {
            // Omit the exception's message, which quotes the path. The value could be a password entered by mistake.
            settings.add(
                    store.passwordPath,
                    "cannot be read: " + e.getClass().getSimpleName() + "; must be the path of a file that contains"
                            + " the password");
            return null;
        }
    }
}

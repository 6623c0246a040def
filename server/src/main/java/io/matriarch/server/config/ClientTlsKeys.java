package io.matriarch.server.config;

import io.matriarch.server.config.Key.Feature;
import io.matriarch.server.config.Problem.Kind;
import io.matriarch.wire.election.HostPort;
import org.jspecify.annotations.Nullable;

/** The settings of TLS for clients (SURFACE-9). */
final class ClientTlsKeys {
    static final Section PORTS = new Section("Security", Feature.ALWAYS);

    static final Key<Integer> SECURE_PORT = PORTS.clientPort("secureClientPort")
            .sinceZooKeeper3(5)
            .protective()
            .doc("The server accepts [TLS connections](../guide/security.md#tls-for-clients) from clients on this port."
                    + " If its server line has the same client port, it ignores that with a warning.")
            .explain(Effect.PORT);
    static final Key<String> SECURE_ADDRESS = PORTS.clientAddress("secureClientPortAddress")
            .doc("The TLS port listens on this address.")
            .explain(Effect.PORT);
    static final Key<Boolean> CLIENT_UNIFICATION = PORTS.boolOrFalse("client.portUnification", false)
            .sinceZooKeeper3(5)
            .protectiveIf(false)
            .doc("If true, `clientPort` accepts both TLS and plaintext, which lets you migrate clients to TLS.")
            .explain(Effect.UNIFICATION);

    static final Section SECTION = new Section("TLS for clients", Feature.CLIENT_TLS, Effect.CERTIFICATES);

    static final SslKeys SSL = new SslKeys(SECTION, QuorumTls.Use.CLIENTS);
    static final Key<String> SSL_AUTH_PROVIDER = SECTION.text("ssl.authProvider", "x509")
            .verbatim()
            .doc("Only `x509` is accepted: certificates are validated against the trust store.");
    static final Key<String> CERTIFICATE_RELOAD = SECTION.text("client.certReload", "")
            .conditional()
            .doc("The server accepts any value, and always reloads changed key and trust stores.")
            .explain("changed key and trust stores are always reloaded, regardless of this setting");
    static final Key<String> X509_SUPER_USER = SECTION.text("X509AuthenticationProvider.superUser", "")
            .doc("A client whose certificate has this subject is a superuser.")
            .explain(Effect.SUPERUSER);
    static final Key<Integer> HANDSHAKE_LIMIT = SECTION.integer("netty.server.outstandingHandshake.limit", -1, "")
            .lenient()
            .doc("At most this many client TLS handshakes run at a time. The server closes additional connections,"
                    + " and the clients retry. -1 allows one handshake per 512 KB of heap.")
            .explain(Effect.HANDSHAKES);

    private ClientTlsKeys() {}

    /** Compat: in ZooKeeper, port 0 means no TLS port. With a key store, Matriarch selects a free port. */
    static @Nullable HostPort secureAddress(Settings settings) {
        HostPort secure = ClientKeys.address(settings, SECURE_PORT, SECURE_ADDRESS);
        if (settings.textOr(SECURE_PORT.name(), "").equals("0") && !settings.isGiven(SSL.keyStore.location)) {
            settings.warn(SECURE_PORT, "opens no TLS port, because there is no key store");
            return null;
        }
        return secure;
    }

    /** Returns null if no client port accepts TLS or if the settings are invalid. */
    static @Nullable ClientTlsSettings tls(Settings settings, @Nullable HostPort secure) {
        boolean isUnified = settings.get(CLIENT_UNIFICATION);
        if (secure == null && !isUnified) {
            return null;
        }
        if (!settings.get(SSL_AUTH_PROVIDER).equals("x509")) {
            settings.refuse(
                    Kind.PLUGIN,
                    SSL_AUTH_PROVIDER,
                    "must be x509 or unset: certificates are validated only against" + " ssl.trustStore");
        }
        // Compat: ZooKeeper reads the files for each connection, regardless of client.certReload.
        QuorumTls keys = SSL.tls(settings, SslKeys.Direction.INCOMING, true, isUnified, true);
        String superUser = settings.get(X509_SUPER_USER);
        int handshakes = settings.get(HANDSHAKE_LIMIT);
        return keys == null
                ? null
                : new ClientTlsSettings(secure, isUnified, keys, handshakes, superUser.isEmpty() ? null : superUser);
    }

    private enum Effect implements Explanation {
        PORT,
        UNIFICATION,
        CERTIFICATES,
        SUPERUSER,
        HANDSHAKES;

        @Override
        public String of(ServerConfig config, String name) {
            return switch (this) {
                case PORT ->
                    config.clientTls()
                            .map(ClientTlsSettings::address)
                            .map(at -> ClientKeys.describe(at) + " with TLS")
                            .orElse("there is no TLS-only port");
                case UNIFICATION ->
                    config.clientTls().map(ClientTlsSettings::isUnified).orElse(false)
                            ? "the client port accepts TLS and plaintext; plaintext clients are logged"
                            : "the client port accepts only plaintext";
                case CERTIFICATES ->
                    config.clientTls()
                            .map(tls -> switch (tls.keys().clientAuth()) {
                                case NEED -> "TLS clients must present a certificate";
                                case WANT -> "TLS clients may present a certificate";
                                case NONE -> "TLS clients do not need a certificate";
                            })
                            .orElse("has no effect without secureClientPort or client.portUnification");
                case SUPERUSER ->
                    config.clientTls().map(ClientTlsSettings::superUser).isPresent()
                            ? "a client whose certificate has this subject is a superuser"
                            : "no certificate grants superuser access";
                case HANDSHAKES -> {
                    int most = config.clientTls()
                            .map(ClientTlsSettings::handshakes)
                            .orElse(0);
                    yield (most < 1 ? "as many clients as the heap allows" : "at most " + most + " clients")
                            + " can be in a TLS handshake at a time";
                }
            };
        }
    }
}

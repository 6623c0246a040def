package io.matriarch.server.tls;

import io.matriarch.server.config.AdminKeys;
import io.matriarch.server.config.CertificateKeys;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Id;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Gives the certificate of an HTTPS caller the identities that it would have on the client port. Thread-safe. */
public final class CallerCertificates {
    private final TlsContext clients;
    private final @Nullable String superUser;
    private final boolean keepsEmptySubject;
    private final boolean admitsClients;

    private CallerCertificates(ServerConfig config, TlsContext clients) {
        this.clients = clients;
        this.superUser = config.clientTls().map(ClientTlsSettings::superUser).orElse(null);
        this.keepsEmptySubject = config.get(CertificateKeys.EMPTY_IDENTITY);
        this.admitsClients = config.get(AdminKeys.TRUST_CLIENT_CA);
    }

    /** Returns null if the client port requests no certificates. */
    public static @Nullable CallerCertificates of(ServerConfig config, @Nullable TlsContext clients) {
        return clients == null || clients.config().clientAuth() == QuorumTls.ClientAuth.NONE
                ? null
                : new CallerCertificates(config, clients);
    }

    TlsMaterial material() {
        return clients.material();
    }

    TrustedConnections connections() {
        return clients.connections();
    }

    /** Whether a client's certificate satisfies {@code admin.needClientAuth}. */
    boolean admitsClients() {
        return admitsClients;
    }

    /**
     * Returns no identities if the client port would reject the chain.
     *
     * @param blocking runs DNS lookups and revocation checks
     */
    public CompletableFuture<List<Id>> identities(
            List<X509Certificate> chain, InetSocketAddress remote, Executor blocking) {
        TlsMaterial material = material();
        if (chain.isEmpty() || !isTrusted(material, chain)) {
            return CompletableFuture.completedFuture(List.of());
        }
        List<Id> identities = ClientTls.identities(chain.get(0), superUser, keepsEmptySubject);
        RevocationCheck revocation = material.revocation();
        if (revocation == null && !clients.config().verifiesClients()) {
            return CompletableFuture.completedFuture(identities);
        }
        return CompletableFuture.supplyAsync(
                () -> matchesHost(chain.get(0), remote) && (revocation == null || revocation.objection(chain) == null)
                        ? identities
                        : List.of(),
                blocking);
    }

    static boolean isTrusted(TlsMaterial material, List<X509Certificate> chain) {
        if (material.trusted().isEmpty()) {
            return false;
        }
        try {
            material.trust()
                    .checkClientTrusted(
                            chain.toArray(X509Certificate[]::new),
                            chain.get(0).getPublicKey().getAlgorithm());
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    private boolean matchesHost(X509Certificate shown, InetSocketAddress remote) {
        QuorumTls config = clients.config();
        return !config.verifiesClients()
                || CertificateNames.of(shown).include(remote.getAddress().getHostAddress())
                || (config.allowsReverseLookup() && PeerHostnameVerifier.isNamedByDns(shown, remote));
    }
}

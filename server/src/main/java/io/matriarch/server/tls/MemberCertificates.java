package io.matriarch.server.tls;

import io.matriarch.server.config.CertificateKeys;
import io.matriarch.server.config.QuorumSasl;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.link.PeerCertificate;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** Identifies members to each other's admin ports, with the certificates that they use on the quorum port. Thread-safe. */
public final class MemberCertificates {
    private final ServerConfig config;
    private final TlsContext servers;
    private volatile @Nullable Outgoing outgoing;

    /** The JDK reuses a connection only for the same factory. */
    private record Outgoing(TlsMaterial material, SSLSocketFactory sockets) {}

    private MemberCertificates(ServerConfig config, TlsContext servers) {
        this.config = config;
        this.servers = servers;
    }

    /** Returns null unless the admin port has TLS, and a certificate alone proves that its holder is a member. */
    public static @Nullable MemberCertificates of(ServerConfig config, @Nullable TlsContext servers) {
        return servers == null
                        || config.admin().tls() == null
                        || !config.get(CertificateKeys.MEMBERS_ONLY)
                        || config.quorumSasl().filter(QuorumSasl::requires).isPresent()
                ? null
                : new MemberCertificates(config, servers);
    }

    /** Whether the chain belongs to a member on one of {@code hosts}. May block for a revocation check. */
    public boolean isMember(List<X509Certificate> chain, Collection<String> hosts) {
        TlsMaterial material = servers.material();
        RevocationCheck revocation = material.revocation();
        return !chain.isEmpty()
                && CallerCertificates.isTrusted(material, chain)
                && !CertificateKeys.backupSubjects(config)
                        .contains(new X500Principal(PeerCertificate.identity(chain.get(0))))
                && PeerAuthorization.namesMember(chain.get(0), hosts, CertificateKeys.allowedSubjects(config))
                && (revocation == null || revocation.objection(chain) == null);
    }

    /** Returns sockets that present this server's current certificate. */
    public SSLSocketFactory sockets() {
        TlsMaterial material = servers.outgoingMaterial();
        Outgoing known = outgoing;
        if (known == null || !known.material().equals(material)) {
            try {
                SSLContext context = SSLContext.getInstance("TLS");
                context.init(material.keys().getKeyManagers(), new TrustManager[] {material.httpTrust()}, null);
                known = new Outgoing(material, context.getSocketFactory());
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("cannot use the quorum key for HTTPS", e);
            }
            outgoing = known;
        }
        return known.sockets();
    }
}

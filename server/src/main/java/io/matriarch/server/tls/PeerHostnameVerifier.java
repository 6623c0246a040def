package io.matriarch.server.tls;

import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.link.AddressBook;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.link.PeerCertificate;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that a trusted certificate belongs to the server at the other end (host name verification).
 *
 * <p>The certificate must name the host of the server line or its IP address. With allowReverseDnsLookup, it may name
 * the reverse DNS name of that address. On an incoming connection, it must match the remote address or the host of a member.
 * As in ZooKeeper, one asterisk matches any text without a dot.
 */
final class PeerHostnameVerifier {
    private final QuorumTls config;
    private final AddressBook book;
    private final NameLookup lookup;

    PeerHostnameVerifier(QuorumTls config, AddressBook book, NameLookup lookup) {
        this.config = config;
        this.book = book;
        this.lookup = lookup;
    }

    /** Verifies the certificate on an outgoing connection to {@code address}. Returns null to accept it, or a one-line reason. */
    @Nullable
    String verifyOutgoing(X509Certificate certificate, HostPort address, InetSocketAddress remote) {
        String objection = verifyOutgoing(config, certificate, address, remote);
        return objection != null && isAddress(address.host()) && hasKnownName(certificate, remote) ? null : objection;
    }

    /** The same check for a caller that is not a member. */
    static @Nullable String verifyOutgoing(
            QuorumTls config, X509Certificate certificate, HostPort address, InetSocketAddress remote) {
        CertificateNames names = CertificateNames.of(certificate);
        String literal = remote.getAddress().getHostAddress();
        if (!config.verifiesServers() || names.include(literal) || names.include(address.host())) {
            return null;
        }
        return "certificate of " + address + " is for " + names + ", not for the configured host " + address.host()
                + " (" + literal + "); issue a certificate with this host as a subject alternative name, use one of"
                + " the certificate's names in the server line, or set"
                + (isAddress(address.host()) && !config.allowsReverseLookup()
                        ? " ssl.quorum.allowReverseDnsLookup=true if you trust DNS, or else"
                        : "")
                + " ssl.quorum.hostnameVerification=false";
    }

    /**
     * Verifies the certificate on an incoming connection. Returns null to accept it, or a one-line reason.
     *
     * <p>Deviation: the host of any configured member is accepted, not only the reverse DNS name of the remote address. In containers, that
     * name rarely matches the certificate. The certificate must be trusted in either case. Its own names are not resolved, because
     * every host with a certificate from a shared CA would then pass, and could copy all data as an observer.
     */
    @Nullable
    String verifyIncoming(X509Certificate certificate, InetSocketAddress remote) {
        CertificateNames names = CertificateNames.of(certificate);
        String literal = remote.getAddress().getHostAddress();
        if (!config.verifiesClients() || names.include(literal)) {
            return null;
        }
        for (ServerId sid : book.sids()) {
            MemberConfig member = book.member(sid);
            if (member != null
                    && member.addresses().stream().map(MemberAddress::host).anyMatch(names::include)) {
                return null;
            }
        }
        if (hasKnownName(certificate, remote)) {
            return null;
        }
        return "certificate of the server that connected from " + literal + " is for " + names
                + ", which matches neither a configured member nor that address; add its host to the server lines,"
                + " or list its subject " + PeerCertificate.identity(certificate)
                + " in matriarch.quorum.allowedSubjects, or for a backup in matriarch.quorum.backupSubjects"
                + (config.allowsReverseLookup()
                        ? ""
                        : ". If you trust DNS, ssl.quorum.allowReverseDnsLookup=true also accepts the name of the address");
    }

    /** Returns whether the certificate matches the last known reverse DNS name of a member's address. Otherwise DNS decides. */
    private boolean hasKnownName(X509Certificate certificate, InetSocketAddress remote) {
        String name = config.allowsReverseLookup() ? lookup.knownName(remote.getAddress()) : null;
        return name != null && CertificateNames.of(certificate).include(name);
    }

    /** Returns whether {@code host} is an IP address literal. */
    static boolean isAddress(String host) {
        return NetUtil.createByteArrayFromIpAddressString(host) != null;
    }

    /** Returns whether the certificate matches the reverse DNS name of the remote address. May block. */
    static boolean isNamedByDns(X509Certificate certificate, InetSocketAddress remote) {
        return CertificateNames.of(certificate).include(remote.getAddress().getCanonicalHostName());
    }
}

package io.matriarch.server.link;

import io.matriarch.core.isolation.IsolationPolicy;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** Reads the certificate of a connection, and derives the identity of its holder. */
public final class PeerCertificate {
    /** The kinds of alternative names, by their tags in RFC 5280. */
    private static final List<String> KINDS =
            List.of("other", "email", "dns", "x400", "directory", "edi", "uri", "ip", "oid");

    private PeerCertificate() {}

    /** Returns null if the other side presented no certificate. */
    public static @Nullable X509Certificate of(Channel channel) {
        List<X509Certificate> chain = chainOf(channel);
        return chain.isEmpty() ? null : chain.get(0);
    }

    /** Returns the certificates that the other side presented, its own first. */
    public static List<X509Certificate> chainOf(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        try {
            return tls == null
                    ? List.of()
                    : Stream.of(tls.engine().getSession().getPeerCertificates())
                            .map(X509Certificate.class::cast)
                            .toList();
        } catch (SSLPeerUnverifiedException e) {
            return List.of();
        }
    }

    /** Returns the time by which a revocation selects the certificates of one identity. */
    public static long issuedSeconds(@Nullable X509Certificate certificate) {
        return certificate == null
                ? IsolationPolicy.NOT_ISSUED
                : certificate.getNotBefore().toInstant().getEpochSecond();
    }

    /** Returns the SHA-256 hash of the DER encoding, in lowercase hexadecimal. */
    public static String fingerprint(X509Certificate certificate) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot hash the certificate " + identity(certificate), e);
        }
    }

    /**
     * Returns the subject in RFC 2253 format. Deviation: in ZooKeeper, all certificates without a subject are one user. Here their
     * alternative names identify them. The result is a distinguished name too, because no server accepts anything else in an ACL.
     */
    public static String identity(X509Certificate certificate) {
        String subject = certificate.getSubjectX500Principal().getName();
        if (!subject.isEmpty()) {
            return subject;
        }
        List<String> names = alternativeNames(certificate);
        // The instances of one SPIFFE workload can have different DNS names.
        List<String> workloads =
                names.stream().filter(name -> name.startsWith("uri:spiffe://")).toList();
        return (workloads.size() == 1 ? workloads : names)
                .stream().map(name -> "UID=" + Rdn.escapeValue(name)).collect(Collectors.joining("+"));
    }

    private static List<String> alternativeNames(X509Certificate certificate) {
        Collection<List<?>> names;
        try {
            names = certificate.getSubjectAlternativeNames();
        } catch (CertificateParsingException e) {
            names = null;
        }
        return names == null || names.isEmpty()
                ? List.of("key:"
                        + HexFormat.of().formatHex(certificate.getPublicKey().getEncoded()))
                : names.stream().map(PeerCertificate::text).distinct().sorted().toList();
    }

    private static String text(List<?> name) {
        String kind = KINDS.get((Integer) name.get(0));
        String value = name.get(1) instanceof byte[] der ? HexFormat.of().formatHex(der) : String.valueOf(name.get(1));
        return kind + ":" + (kind.equals("dns") ? value.toLowerCase(Locale.ROOT) : value);
    }
}

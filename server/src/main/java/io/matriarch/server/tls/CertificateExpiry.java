package io.matriarch.server.tls;

import io.matriarch.keys.internal.CertificateChains;
import io.matriarch.server.config.KeyStoreFile;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The validity of the certificates that a port uses: the chains that it presents and the certificates that it trusts.
 *
 * <p>{@link ClientCertificates} covers those of clients. In a trust store with more than 20 certificates, only the issuers of the server's
 * chain are covered.
 */
final class CertificateExpiry {
    /**
     * A larger trust store is treated as a bundle of public CAs. Some of those are always about to expire, so only the issuers of the
     * server's own chain count.
     */
    static final int MAX_TRUSTED = 20;

    /** In order of expiry; never empty. */
    private final List<Entry> entries = new ArrayList<>();

    private record Entry(X509Certificate certificate, KeyStoreFile file, String remedy) {}

    /**
     * @param materials the stores of each direction
     * @param usesTrustStore whether the port verifies the other side's certificate
     */
    CertificateExpiry(List<TlsMaterial> materials, boolean usesTrustStore, Instant now) {
        List<X509Certificate> own = new ArrayList<>();
        Set<Entry> found = new LinkedHashSet<>();
        for (TlsMaterial material : materials) {
            material.presentedChains(now).stream().flatMap(List::stream).forEach(each -> {
                own.add(each);
                found.add(new Entry(each, material.source().keys().file(), "renew it"));
            });
        }
        if (usesTrustStore) {
            materials.forEach(material -> addTrusted(material, own, found));
        }
        entries.addAll(found);
        entries.sort(Comparator.comparing(entry -> CertificateChains.expiryOf(entry.certificate())));
    }

    private static void addTrusted(TlsMaterial material, List<X509Certificate> own, Set<Entry> found) {
        List<X509Certificate> trusted = material.trusted();
        for (X509Certificate each : trusted) {
            boolean isUsed = trusted.size() <= MAX_TRUSTED
                    || own.stream().anyMatch(issued -> CertificateChains.isIssuedBy(issued, each));
            if (isUsed && !own.contains(each) && trusted.stream().noneMatch(other -> renews(other, each))) {
                found.add(
                        new Entry(each, material.source().trust().file(), "replace it, or remove it if it is unused"));
            }
        }
    }

    private static boolean renews(X509Certificate later, X509Certificate earlier) {
        return later.getSubjectX500Principal().equals(earlier.getSubjectX500Principal())
                && later.getPublicKey().equals(earlier.getPublicKey())
                && CertificateChains.expiryOf(later).isAfter(CertificateChains.expiryOf(earlier));
    }

    /** Returns when the first certificate expires. */
    Instant earliest() {
        return CertificateChains.expiryOf(entries.get(0).certificate());
    }

    /** Returns a line for each certificate that is not valid at {@code now} or expires within {@code notice}. */
    List<String> warnings(Instant now, Duration notice) {
        List<String> warnings = new ArrayList<>();
        for (Entry entry : entries) {
            Instant expiry = CertificateChains.expiryOf(entry.certificate());
            if (!CertificateChains.isValid(entry.certificate(), now)) {
                warnings.add(describeInvalid(entry.certificate(), entry.file(), now, entry.remedy()));
            } else if (now.plus(notice).isAfter(expiry)) {
                long days = Duration.between(now, expiry).toDays();
                warnings.add(CertificateNames.describe(entry.certificate()) + " in "
                        + entry.file().location() + " expires in " + (days < 2 ? "less than 2" : days) + " days, at "
                        + expiry + "; " + entry.remedy());
            }
        }
        return warnings;
    }

    /** Describes a certificate that has expired or is not yet valid. */
    static String describeInvalid(X509Certificate certificate, KeyStoreFile file, Instant now, String remedy) {
        String name = CertificateNames.describe(certificate) + " in " + file.location();
        Instant expiry = CertificateChains.expiryOf(certificate);
        return now.isAfter(expiry)
                ? name + " expired at " + expiry + "; " + remedy
                : name + " is not valid before " + certificate.getNotBefore().toInstant() + "; check the clock";
    }

    /**
     * Returns a certificate of either side that has expired since the full handshake of {@code session}, or null. The JDK does not check
     * the certificates again when it resumes a session.
     */
    static @Nullable X509Certificate expiredDuring(SSLSession session, List<X509Certificate> peerChain, Instant now) {
        List<X509Certificate> certificates = new ArrayList<>(peerChain);
        for (Certificate own : Objects.requireNonNullElse(session.getLocalCertificates(), new Certificate[0])) {
            certificates.add((X509Certificate) own);
        }
        Instant created = Instant.ofEpochMilli(session.getCreationTime());
        for (X509Certificate each : certificates) {
            if (CertificateChains.isValid(each, created) && !CertificateChains.isValid(each, now)) {
                return each;
            }
        }
        return null;
    }
}

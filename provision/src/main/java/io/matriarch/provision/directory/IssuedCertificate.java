package io.matriarch.provision.directory;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HexFormat;

/**
 * The public facts about one certificate in the directory.
 *
 * @param sha256 the fingerprint as servers report it
 */
public record IssuedCertificate(Path file, String subject, Instant expiry, String sha256) {
    static IssuedCertificate read(Path file) throws IOException {
        return of(file, CertifiedKey.read(file).certificate());
    }

    static IssuedCertificate of(Path file, X509Certificate certificate) throws IOException {
        try {
            return new IssuedCertificate(
                    file,
                    certificate.getSubjectX500Principal().getName(),
                    certificate.getNotAfter().toInstant(),
                    HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded())));
        } catch (GeneralSecurityException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }
}

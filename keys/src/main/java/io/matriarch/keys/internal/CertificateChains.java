package io.matriarch.keys.internal;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the certificate of a private key, and its issuers, among unordered certificates. */
public final class CertificateChains {
    private CertificateChains() {}

    /** Orders certificates so that the maximum is valid at {@code now}, if any is, and expires last. */
    public static Comparator<X509Certificate> byUsefulness(Instant now) {
        return Comparator.comparing((X509Certificate certificate) -> isValid(certificate, now))
                .thenComparing(CertificateChains::expiryOf);
    }

    /** Returns {@code leaf} followed by its issuers, as far as {@code candidates} contains them. */
    static List<X509Certificate> chainOf(X509Certificate leaf, List<X509Certificate> candidates, Instant now) {
        List<X509Certificate> chain = new ArrayList<>();
        Optional<X509Certificate> next = Optional.of(leaf);
        while (next.isPresent()) {
            X509Certificate last = next.get();
            chain.add(last);
            // A cross-signed CA is preferred to its self-signed form, because clients may trust only the other root.
            next = candidates.stream()
                    .filter(each -> !chain.contains(each) && isIssuedBy(last, each) && !isIssuedBy(last, last))
                    .max(Comparator.comparing((X509Certificate each) -> isValid(each, now))
                            .thenComparing(each -> !isIssuedBy(each, each))
                            .thenComparing(CertificateChains::expiryOf));
        }
        return chain;
    }

    /** Returns whether {@code certificate} contains the public key that belongs to {@code key}. */
    public static boolean matches(PrivateKey key, X509Certificate certificate) {
        if (key instanceof RSAKey rsa) {
            return certificate.getPublicKey() instanceof RSAKey other
                    && rsa.getModulus().equals(other.getModulus());
        }
        try {
            Signature signature = signerFor(key);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            // The certificate's key has another algorithm or curve.
            return false;
        }
    }

    /** Returns whether the JVM supports the algorithm and curve of {@code key}. */
    public static boolean canSign(PrivateKey key) {
        try {
            return key instanceof RSAKey || signerFor(key).sign().length > 0;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static Signature signerFor(PrivateKey key) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "DSA" -> "SHA256withDSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        return signature;
    }

    public static boolean isIssuedBy(X509Certificate certificate, X509Certificate issuer) {
        if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            // Another CA has the same name.
            return false;
        }
    }

    public static boolean isValid(X509Certificate certificate, Instant now) {
        return !now.isBefore(certificate.getNotBefore().toInstant()) && !now.isAfter(expiryOf(certificate));
    }

    public static Instant expiryOf(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }
}

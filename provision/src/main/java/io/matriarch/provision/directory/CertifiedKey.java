package io.matriarch.provision.directory;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.keys.internal.KeyStoreLoader;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/** A key with its certificate. New keys are P-256. Both are in one PEM file, so that a renewal replaces them together. */
record CertifiedKey(PrivateKey key, X509Certificate certificate) {
    private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3650);

    /** A host whose clock is behind must accept a new certificate. */
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    private static final SecureRandom RANDOM = new SecureRandom();

    /** Creates a self-signed authority that cannot have intermediates. */
    static CertifiedKey authority(String name) throws GeneralSecurityException, IOException {
        KeyPair pair = generate();
        X509v3CertificateBuilder builder = builder(
                        subject(name),
                        name,
                        pair,
                        backdated(Instant.now()),
                        Instant.now().plus(AUTHORITY_VALIDITY))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        return new CertifiedKey(pair.getPrivate(), sign(builder, pair.getPrivate()));
    }

    /** Issues a certificate for a new key. Without {@code hosts}, it is valid only for a client. It starts after {@code afterSeconds}. */
    CertifiedKey issue(String name, List<String> hosts, Duration validity, long afterSeconds)
            throws GeneralSecurityException, IOException {
        KeyPair pair = generate();
        Instant expiry = Collections.min(
                List.of(Instant.now().plus(validity), certificate.getNotAfter().toInstant()));
        KeyPurposeId[] purposes = hosts.isEmpty()
                ? new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth}
                : new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        Instant start = Collections.max(List.of(backdated(Instant.now()), Instant.ofEpochSecond(afterSeconds + 1)));
        X509v3CertificateBuilder builder = builder(certificate.getSubjectX500Principal(), name, pair, start, expiry)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
                .addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate.getPublicKey()));
        if (!hosts.isEmpty()) {
            GeneralName[] names =
                    hosts.stream().distinct().map(PemCertificates::nameOf).toArray(GeneralName[]::new);
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        }
        return new CertifiedKey(pair.getPrivate(), sign(builder, key));
    }

    /** Returns the usual start of a certificate that is issued at {@code time}. */
    static Instant backdated(Instant time) {
        return time.minus(CLOCK_SKEW);
    }

    /** Returns the Unix time at which the validity starts. */
    long issuedSeconds() {
        return certificate.getNotBefore().toInstant().getEpochSecond();
    }

    /** Returns whether this certificate has exactly the subject and the hosts that {@link #issue} would give it. */
    boolean isFor(String name, List<String> hosts) throws IOException {
        return certificate.getSubjectX500Principal().equals(subject(name))
                && PemCertificates.names(certificate)
                        .equals(hosts.stream().map(PemCertificates::nameOf).collect(Collectors.toSet()));
    }

    boolean isSignedBy(X509Certificate authority) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    static CertifiedKey read(Path file) throws IOException {
        byte[] content = FileLimit.KEY_STORE.read(file);
        try {
            return parse(content);
        } catch (GeneralSecurityException | IOException e) {
            throw damaged(file, e);
        }
    }

    static CertifiedKey parse(byte[] content) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStoreLoader.parse(KeyStoreLoader.PEM, content, "", false);
        for (String alias : Collections.list(store.aliases())) {
            if (store.getKey(alias, new char[0]) instanceof PrivateKey key) {
                return new CertifiedKey(key, (X509Certificate) store.getCertificate(alias));
            }
        }
        throw new IOException("it has no private key");
    }

    static IOException damaged(Path file, Exception cause) {
        return new IOException(
                file + " is damaged (" + cause.getMessage() + "). Restore it from your copy of the directory.", cause);
    }

    /** Formats a key that this class has generated. The JDK's encoding omits the public part, which GnuTLS needs. */
    String pem() throws GeneralSecurityException, IOException {
        SubjectPublicKeyInfo publicPart =
                SubjectPublicKeyInfo.getInstance(certificate.getPublicKey().getEncoded());
        BigInteger secret = ECPrivateKey.getInstance(
                        PrivateKeyInfo.getInstance(key.getEncoded()).parsePrivateKey())
                .getKey();
        PrivateKeyInfo complete = new PrivateKeyInfo(
                publicPart.getAlgorithm(), new ECPrivateKey(256, secret, publicPart.getPublicKeyData(), null));
        return block("PRIVATE KEY", complete.getEncoded()) + PemCertificates.format(List.of(certificate));
    }

    static String block(String type, byte[] der) throws IOException {
        StringWriter text = new StringWriter();
        try (PemWriter writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(type, der));
        }
        return text.toString();
    }

    private static X500Principal subject(String name) {
        return new X500Principal("CN=" + name);
    }

    private static KeyPair generate() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
        return generator.generateKeyPair();
    }

    private static X509v3CertificateBuilder builder(
            X500Principal issuer, String name, KeyPair pair, Instant start, Instant expiry)
            throws GeneralSecurityException, IOException {
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(127, RANDOM).add(BigInteger.ONE),
                        Date.from(start),
                        Date.from(expiry),
                        subject(name),
                        pair.getPublic())
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic()));
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey signer)
            throws GeneralSecurityException {
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer)));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }
}

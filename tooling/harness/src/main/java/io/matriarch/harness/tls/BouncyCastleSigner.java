package io.matriarch.harness.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AccessDescription;
import org.bouncycastle.asn1.x509.AuthorityInformationAccess;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLDistPoint;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.DistributionPoint;
import org.bouncycastle.asn1.x509.DistributionPointName;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.cert.ocsp.BasicOCSPRespBuilder;
import org.bouncycastle.cert.ocsp.CertificateID;
import org.bouncycastle.cert.ocsp.CertificateStatus;
import org.bouncycastle.cert.ocsp.OCSPException;
import org.bouncycastle.cert.ocsp.OCSPReq;
import org.bouncycastle.cert.ocsp.OCSPRespBuilder;
import org.bouncycastle.cert.ocsp.RespID;
import org.bouncycastle.cert.ocsp.RevokedStatus;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Encodes with Bouncy Castle, and signs with the JDK's providers. Only {@link SignerLoader} can load this class. */
public final class BouncyCastleSigner implements Signer {
    private final AtomicLong serial = new AtomicLong();

    @Override
    public X509Certificate certificate(
            X500Principal issuer,
            PrivateKey issuerKey,
            X500Principal subject,
            PublicKey subjectKey,
            int fromDays,
            int toDays,
            List<io.matriarch.harness.tls.Extension> extensions) {
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                issuer,
                BigInteger.valueOf(serial.incrementAndGet()),
                inDays(fromDays),
                inDays(toDays),
                subject,
                subjectKey);
        try {
            for (io.matriarch.harness.tls.Extension extension : extensions) {
                builder.addExtension(encode(extension, subject));
            }
            return new JcaX509CertificateConverter().getCertificate(builder.build(signer(issuerKey)));
        } catch (IOException | CertificateException e) {
            throw new IllegalStateException("cannot create a certificate for " + subject, e);
        }
    }

    @Override
    public byte[] revocationList(TestIdentity issuer, List<X509Certificate> revoked) {
        X509v2CRLBuilder list = new JcaX509v2CRLBuilder(issuer.certificate(), inDays(-1)).setNextUpdate(inDays(365));
        revoked.forEach(each -> list.addCRLEntry(each.getSerialNumber(), inDays(-1), CRLReason.keyCompromise));
        try {
            return list.build(signer(issuer.keys().getPrivate())).getEncoded();
        } catch (IOException e) {
            throw new IllegalStateException("cannot encode a revocation list", e);
        }
    }

    @Override
    public byte[] ocspResponse(TestIdentity issuer, byte[] request, List<X509Certificate> revoked) {
        // A revocation has no effect on a check that started before it.
        Date known = Date.from(Instant.now().minusSeconds(60));
        X500Name responder = X500Name.getInstance(
                issuer.certificate().getSubjectX500Principal().getEncoded());
        try {
            CertificateID id = new OCSPReq(request).getRequestList()[0].getCertID();
            boolean isRevoked =
                    revoked.stream().anyMatch(each -> each.getSerialNumber().equals(id.getSerialNumber()));
            BasicOCSPRespBuilder response = new BasicOCSPRespBuilder(new RespID(responder))
                    .addResponse(id, isRevoked ? new RevokedStatus(known) : CertificateStatus.GOOD, known, null, null);
            return new OCSPRespBuilder()
                    .build(
                            OCSPRespBuilder.SUCCESSFUL,
                            response.build(signer(issuer.keys().getPrivate()), null, known))
                    .getEncoded();
        } catch (IOException | OCSPException e) {
            throw new IllegalArgumentException("cannot respond to this OCSP request", e);
        }
    }

    private static Extension encode(io.matriarch.harness.tls.Extension extension, X500Principal subject)
            throws IOException {
        String value = extension.value();
        return switch (extension.kind()) {
            case CA -> Extension.create(Extension.basicConstraints, true, new BasicConstraints(true));
            case SERVER_AUTH ->
                Extension.create(
                        Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
            case CLIENT_AUTH ->
                Extension.create(
                        Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth));
            // The names must be critical if the subject is empty.
            case ALTERNATIVE_NAMES ->
                Extension.create(
                        Extension.subjectAlternativeName, subject.getName().isEmpty(), names(value));
            case CRL_DISTRIBUTION_POINT -> {
                DistributionPointName location = new DistributionPointName(new GeneralNames(name("uri:" + value)));
                DistributionPoint[] points = {new DistributionPoint(location, null, null)};
                yield Extension.create(Extension.cRLDistributionPoints, false, new CRLDistPoint(points));
            }
            case OCSP_RESPONDER ->
                Extension.create(
                        Extension.authorityInfoAccess,
                        false,
                        new AuthorityInformationAccess(AccessDescription.id_ad_ocsp, name("uri:" + value)));
        };
    }

    private static GeneralNames names(String list) {
        return new GeneralNames(
                Arrays.stream(list.split(",")).map(BouncyCastleSigner::name).toArray(GeneralName[]::new));
    }

    private static GeneralName name(String text) {
        String[] parts = text.split(":", 2);
        int type = switch (parts[0]) {
            case "dns" -> GeneralName.dNSName;
            case "uri" -> GeneralName.uniformResourceIdentifier;
            case "ip" -> GeneralName.iPAddress;
            default ->
                throw new IllegalArgumentException(
                        "Invalid alternative name '" + text + "': expected dns:NAME, uri:URI or ip:ADDRESS");
        };
        return new GeneralName(type, parts[1]);
    }

    private static ContentSigner signer(PrivateKey key) {
        try {
            return new JcaContentSignerBuilder("SHA256withECDSA").build(key);
        } catch (OperatorCreationException e) {
            throw new IllegalStateException("cannot sign with a key of type " + key.getAlgorithm() + ": use EC", e);
        }
    }

    private static Date inDays(int days) {
        return Date.from(Instant.now().plus(Duration.ofDays(days)));
    }
}

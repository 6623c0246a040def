package io.matriarch.server.tls;

import io.matriarch.server.config.QuorumTls;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertStore;
import java.security.cert.CertificateRevokedException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.PKIXParameters;
import java.security.cert.PKIXRevocationChecker;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a certificate is revoked, with a CRL or OCSP as the keys crl and ocsp specify (SURFACE-9). The URLs come from the
 * certificate. A check can block on the network for up to 30 seconds, so it must not run on the core thread. Thread-safe.
 *
 * <p>Compat: as in ZooKeeper, a certificate with an unknown status is rejected, and a certificate that is itself in the trust store is not
 * checked.
 */
final class RevocationCheck {
    private static final int MAX_CAUSES = 10;

    private final KeyStore trusted;
    private final QuorumTls.Use use;
    private final Set<PKIXRevocationChecker.Option> options;

    /** Creates a check for certificates that chain to an entry of {@code trusted}. */
    RevocationCheck(KeyStore trusted, QuorumTls.Revocation revocation, QuorumTls.Use use) {
        this.trusted = trusted;
        this.use = use;
        this.options = EnumSet.noneOf(PKIXRevocationChecker.Option.class);
        if (revocation == QuorumTls.Revocation.CRL) {
            options.add(PKIXRevocationChecker.Option.PREFER_CRLS);
            options.add(PKIXRevocationChecker.Option.NO_FALLBACK);
        }
        // Compat: ZooKeeper reads the same JDK security property.
        if (Boolean.parseBoolean(Security.getProperty("com.sun.security.onlyCheckRevocationOfEECert"))) {
            options.add(PKIXRevocationChecker.Option.ONLY_END_ENTITY);
        }
    }

    /**
     * Returns null if the certificate is not revoked, or the reason to reject it.
     *
     * @param chain the certificates that the other side presented, its own first
     */
    @Nullable
    String objection(List<X509Certificate> chain) {
        X509Certificate shown = chain.get(0);
        try {
            if (trusted.getCertificateAlias(shown) != null) {
                return null;
            }
            // Build the path first and validate it separately. A failed path search would not say which certificate
            // caused the failure.
            PKIXCertPathBuilderResult found = path(chain);
            CertPathValidator validator = CertPathValidator.getInstance("PKIX");
            PKIXRevocationChecker checker = (PKIXRevocationChecker) validator.getRevocationChecker();
            checker.setOptions(options);
            PKIXParameters parameters = new PKIXParameters(Set.of(found.getTrustAnchor()));
            parameters.addCertPathChecker(checker);
            validator.validate(found.getCertPath(), parameters);
            return null;
        } catch (CertPathValidatorException e) {
            return describe(e);
        } catch (GeneralSecurityException e) {
            return "cannot determine the revocation status of its certificate: " + e.getMessage();
        }
    }

    private PKIXCertPathBuilderResult path(List<X509Certificate> chain) throws GeneralSecurityException {
        X509CertSelector itself = new X509CertSelector();
        itself.setCertificate(chain.get(0));
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(trusted, itself);
        parameters.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
        parameters.setRevocationEnabled(false);
        return (PKIXCertPathBuilderResult) CertPathBuilder.getInstance("PKIX").build(parameters);
    }

    private String describe(CertPathValidatorException failure) {
        Throwable cause = failure;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            if (cause instanceof CertificateRevokedException revoked) {
                return "its certificate was revoked by " + revoked.getAuthorityName() + " at "
                        + revoked.getRevocationDate().toInstant() + " (" + revoked.getRevocationReason()
                        + "); issue a new certificate";
            }
            cause = cause.getCause();
        }
        return "cannot determine the revocation status of its certificate (" + innermost(failure)
                + "); make the CRL and OCSP URLs in the certificate reachable from this server, or set "
                + use.key("crl") + "=false and " + use.key("ocsp") + "=false";
    }

    private static String innermost(Throwable failure) {
        Throwable cause = failure;
        for (int i = 0; cause.getCause() != null && i < MAX_CAUSES; i++) {
            cause = cause.getCause();
        }
        Throwable[] others = failure.getSuppressed();
        String also = others.length == 0 ? "" : "; " + others[0].getMessage();
        return cause.getMessage() + also;
    }
}

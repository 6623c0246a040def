package io.matriarch.harness.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.security.cert.CRLReason;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;

class TestIdentityTest {
    private final TestIdentity root = TestIdentity.root("root");

    @Test
    void issuedCertificate_hasItsNamesAndTheIssuersSignature() throws Exception {
        X509Certificate issued = root.issue("zk", 20_000, Extension.alternativeNames("dns:zk1,ip:192.0.2.9"))
                .certificate();
        issued.verify(root.keys().getPublic());
        issued.checkValidity();
        assertThat(issued.getSubjectAlternativeNames()).containsExactly(List.of(2, "zk1"), List.of(7, "192.0.2.9"));
    }

    @Test
    void certificateWithoutSubject_hasCriticalNames() {
        X509Certificate issued =
                root.issueWithoutSubject("uri:spiffe://example.com/app").certificate();
        assertThat(issued.getSubjectX500Principal().getName()).isEmpty();
        assertThat(issued.getCriticalExtensionOIDs()).containsExactly("2.5.29.17");
    }

    @Test
    void certificateWithoutExtensions_isValid() {
        assertThat(TestIdentity.selfSigned("zk").certificate().getNonCriticalExtensionOIDs())
                .isNull();
    }

    @Test
    void revocationList_containsOnlyTheRevokedCertificates() throws Exception {
        X509Certificate revoked = root.issue("revoked", 1).certificate();
        X509CRL list = (X509CRL) CertificateFactory.getInstance("X.509")
                .generateCRL(new ByteArrayInputStream(root.revocationList(List.of(revoked))));
        list.verify(root.keys().getPublic());
        assertThat(list.getRevokedCertificate(revoked).getRevocationReason()).isEqualTo(CRLReason.KEY_COMPROMISE);
        assertThat(list.isRevoked(root.issue("valid", 1).certificate())).isFalse();
    }
}

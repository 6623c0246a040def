package io.matriarch.harness.tls;

import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** The operations of {@link TestIdentity} that need Bouncy Castle. Public only because {@link SignerLoader} loads the implementation. */
public interface Signer {
    /** Issues a certificate whose validity is given in days from now. */
    X509Certificate certificate(
            X500Principal issuer,
            PrivateKey issuerKey,
            X500Principal subject,
            PublicKey subjectKey,
            int fromDays,
            int toDays,
            List<Extension> extensions);

    /** See {@link TestIdentity#revocationList}. */
    byte[] revocationList(TestIdentity issuer, List<X509Certificate> revoked);

    /** See {@link TestIdentity#ocspResponse}. */
    byte[] ocspResponse(TestIdentity issuer, byte[] request, List<X509Certificate> revoked);
}

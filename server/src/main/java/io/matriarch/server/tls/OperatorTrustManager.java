package io.matriarch.server.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Decides which certificates may connect to the admin port. {@link CallerCertificates} decides separately whom they identify. */
final class OperatorTrustManager extends X509ExtendedTrustManager {
    private final List<TlsMaterial> stores;
    private final boolean isRequired;

    /** Unless a certificate {@code isRequired}, an untrusted one is as good as none and does not fail the handshake. */
    OperatorTrustManager(List<TlsMaterial> stores, boolean isRequired) {
        this.stores =
                stores.stream().filter(store -> !store.trusted().isEmpty()).toList();
        this.isRequired = isRequired;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        if (!isRequired) {
            return;
        }
        CertificateException failure =
                new CertificateException("neither ssl.quorum.trustStore nor ssl.trustStore trusts the certificate");
        for (TlsMaterial store : stores) {
            try {
                store.httpTrust().checkClientTrusted(chain, type, engine);
                return;
            } catch (CertificateException e) {
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw unsupported();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw unsupported();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        throw unsupported();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw unsupported();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw unsupported();
    }

    private static CertificateException unsupported() {
        return new CertificateException("the admin port verifies only the clients of an SSLEngine");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return stores.stream()
                .flatMap(store -> store.trusted().stream())
                .distinct()
                .toArray(X509Certificate[]::new);
    }
}

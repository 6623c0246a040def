package io.matriarch.server.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** A trust manager that delegates to another one and adds the certificate's subject to any failure. */
final class SubjectReportingTrustManager extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager delegate;

    SubjectReportingTrustManager(X509ExtendedTrustManager delegate) {
        this.delegate = delegate;
    }

    /** Wraps the delegate's exception and carries the subject of the rejected certificate. */
    static final class RejectedCertificateException extends CertificateException {
        private static final long serialVersionUID = 1L;

        private final String subject;

        private RejectedCertificateException(X509Certificate[] chain, CertificateException cause) {
            super(cause.getMessage(), cause);
            this.subject = chain.length == 0
                    ? "without a subject"
                    : chain[0].getSubjectX500Principal().getName();
        }

        String subject() {
            return subject;
        }
    }

    private interface TrustCheck {
        void pass() throws CertificateException;
    }

    private static void verify(X509Certificate[] chain, TrustCheck check) throws CertificateException {
        try {
            check.pass();
        } catch (CertificateException e) {
            throw new RejectedCertificateException(chain, e);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        verify(chain, () -> delegate.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        verify(chain, () -> delegate.checkServerTrusted(chain, type, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        verify(chain, () -> delegate.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        verify(chain, () -> delegate.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        verify(chain, () -> delegate.checkClientTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        verify(chain, () -> delegate.checkServerTrusted(chain, type));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return delegate.getAcceptedIssuers();
    }
}

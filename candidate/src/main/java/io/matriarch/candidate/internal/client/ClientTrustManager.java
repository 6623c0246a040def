package io.matriarch.candidate.internal.client;

import io.matriarch.candidate.internal.FipsMode;
import java.lang.reflect.Constructor;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.X509Util;
import org.apache.zookeeper.common.ZKConfig;
import org.apache.zookeeper.common.ZKTrustManager;

/**
 * Verifies servers as ZooKeeper's client does with a trust store that it has read itself. In FIPS mode, the JDK verifies the host name.
 * Otherwise {@link ZKTrustManager} does, which also accepts a certificate for the server's address. The client enables the JDK's stricter
 * check for every supplied context, so an instance of this class turns that check off where it calls ZKTrustManager.
 */
final class ClientTrustManager extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager verifier;

    private ClientTrustManager(X509ExtendedTrustManager verifier) {
        this.verifier = verifier;
    }

    static boolean isAvailable() {
        return constructor().isPresent();
    }

    /** Compat: Netty 4.2 enables the JDK's check for the client's own contexts too. */
    private static boolean nettyVerifies() {
        try {
            Class.forName("io.netty.channel.IoHandler", false, ZKTrustManager.class.getClassLoader());
            return !"NONE"
                    .equalsIgnoreCase(System.getProperty("io.netty.handler.ssl.defaultEndpointVerificationAlgorithm"));
        } catch (ClassNotFoundException olderNetty) {
            return false;
        }
    }

    /** The flags are: verify servers, verify clients and, in newer releases, allow reverse DNS lookups. */
    private static Optional<Constructor<?>> constructor() {
        return Stream.of(ZKTrustManager.class.getDeclaredConstructors())
                .filter(each -> each.getParameterCount() == 3 || each.getParameterCount() == 4)
                .filter(each -> Stream.of(each.getParameterTypes()).skip(1).allMatch(type -> type == boolean.class))
                .max(Comparator.comparingInt(Constructor::getParameterCount))
                .filter(Constructor::trySetAccessible);
    }

    /** Returns the trust manager for a context, which {@code isSupplied} to ZooKeeper's client or else used directly. */
    static X509ExtendedTrustManager of(KeyStore trusted, ZKClientConfig settings, boolean isSupplied)
            throws GeneralSecurityException {
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(trusted, new X509CertSelector());
        parameters.setRevocationEnabled(false);
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(new CertPathTrustManagerParameters(parameters));
        X509ExtendedTrustManager chains = (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        try (ClientX509Util tls = new ClientX509Util()) {
            if (FipsMode.isEnabled(tls, settings)) {
                return chains;
            }
            boolean verifies = settings.getBoolean(tls.getSslHostnameVerificationEnabledProperty(), true);
            List<Object> arguments = new ArrayList<>(List.of(chains, verifies, false));
            Constructor<?> constructor = constructor().orElseThrow();
            if (constructor.getParameterCount() > arguments.size()) {
                arguments.add(X509Util.class
                        .getMethod("allowReverseDnsLookup", ZKConfig.class)
                        .invoke(tls, settings));
            }
            X509ExtendedTrustManager verifier = (X509ExtendedTrustManager) constructor.newInstance(arguments.toArray());
            return isSupplied && !nettyVerifies() ? new ClientTrustManager(verifier) : verifier;
        } catch (ReflectiveOperationException e) {
            throw new GeneralSecurityException("cannot verify host names with this ZooKeeper client: " + e, e);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("");
        engine.setSSLParameters(parameters);
        verifier.checkServerTrusted(chain, authType, engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        verifier.checkServerTrusted(chain, authType, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        verifier.checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        verifier.checkClientTrusted(chain, authType, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        verifier.checkClientTrusted(chain, authType, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        verifier.checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return verifier.getAcceptedIssuers();
    }
}

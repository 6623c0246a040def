package io.matriarch.admin.connection;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.TlsSocket;
import io.matriarch.candidate.internal.FipsMode;
import io.matriarch.candidate.internal.client.ClientConfigView;
import io.matriarch.candidate.internal.client.ClientKeyStores;
import io.matriarch.candidate.internal.client.ClientLogin;
import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.jspecify.annotations.Nullable;

/**
 * The client settings and credentials with which a command connects to servers.
 *
 * @param settings the ZooKeeper client's settings, including TLS and SASL
 * @param credentials sent on each connection
 */
public record ClientAccess(ZKClientConfig settings, List<Credentials> credentials) {
    public ClientAccess {
        settings = ClientConfigView.forClient(settings);
    }

    /** Returns a view of {@code settings} with other values for some properties. A null value hides the property. */
    public static ZKClientConfig overriding(ZKClientConfig settings, Map<String, @Nullable String> overrides) {
        ClientConfigView view = ClientConfigView.of(settings);
        for (String key : overrides.keySet()) {
            view = view.with(key, overrides.get(key));
        }
        return view;
    }

    /** Returns the settings from the system properties, without credentials. */
    public static ClientAccess plain() {
        return new ClientAccess(new ZKClientConfig(), List.of());
    }

    /** Returns whether the client is anonymous, so that authentication cannot fail. */
    public boolean isAnonymous() {
        return credentials.isEmpty() && settings.getJaasConfKey() == null;
    }

    /** Returns whether the servers can tell this client from others: by a password, a SASL login or a certificate. */
    public boolean hasIdentity() {
        return login().authenticates()
                || hasKeyStore()
                || ClientConfigView.of(settings).configured("zookeeper.ssl.context.supplier.class") != null;
    }

    /** Returns why no session can log in with these settings, with the fix; null if there is no known reason. */
    public @Nullable String loginObstacle() {
        return FipsMode.obstacle(settings, "add zookeeper.fips-mode=false to the file of --client-configuration");
    }

    /** Returns whether connections use TLS. */
    public boolean isSecure() {
        return TlsSocket.isWanted(settings);
    }

    /** Returns whether the settings name a client certificate. */
    public boolean hasKeyStore() {
        return ClientConfigView.of(settings).configured("zookeeper.ssl.keyStore.location") != null;
    }

    /** Returns the TLS context for an admin port. Without a key store or trust store in the settings, it is the JVM's default. */
    public SSLContext httpsContext() throws IOException {
        try (ClientX509Util stores = new ClientX509Util()) {
            boolean hasStores = hasKeyStore()
                    || settings.getProperty(stores.getSslTruststoreLocationProperty()) != null
                    || settings.getProperty(stores.getSslContextSupplierClassProperty()) != null;
            return hasStores ? ClientKeyStores.context(settings) : SSLContext.getDefault();
        } catch (NoSuchAlgorithmException e) {
            throw new IOException("invalid TLS settings in --client-configuration: " + e.getMessage(), e);
        }
    }

    /** Returns the credentials for an admin port, which accepts one identity per request; null if there are none. Prefers digest. */
    public @Nullable Credentials adminCredentials() {
        return credentials.stream()
                .filter(one -> one.scheme().equals("digest"))
                .findFirst()
                .orElse(credentials.isEmpty() ? null : credentials.get(0));
    }

    /** Authenticates {@code client} on its current connection and all later ones. */
    public void authenticate(ZooKeeper client) {
        credentials.forEach(one -> client.addAuthInfo(one.scheme(), one.secret().toByteArray()));
    }

    /** Applies the settings and credentials to an election session. */
    public ElectionSession.Builder apply(ElectionSession.Builder session) {
        BufferLimit.applyToProcess(settings);
        session.clientConfig(BufferLimit.forSession(settings));
        credentials.forEach(one -> session.addAuth(one.scheme(), one.secret().toByteArray()));
        return session;
    }

    /** Returns the settings and credentials in the form that witnesses use. */
    public ClientLogin login() {
        return new ClientLogin(
                settings,
                credentials.stream()
                        .map(one -> new ClientLogin.AuthInfo(
                                one.scheme(), one.secret().toByteArray()))
                        .toList());
    }
}

package io.matriarch.candidate.internal.client;

import java.util.List;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * The settings and credentials with which a client connects.
 *
 * @param credentials sent on each connection
 */
public record ClientLogin(ZKClientConfig settings, List<AuthInfo> credentials) {
    /** The arguments of {@link ZooKeeper#addAuthInfo}. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record AuthInfo(String scheme, byte[] secret) {}

    /** Returns the settings from the system properties, without credentials. */
    public static ClientLogin plain() {
        return new ClientLogin(new ZKClientConfig(), List.of());
    }

    public boolean isSecure() {
        return settings.getBoolean(ZKClientConfig.SECURE_CLIENT);
    }

    /** Returns whether the client sends credentials or may log in with SASL. */
    public boolean authenticates() {
        return !credentials.isEmpty() || (settings.isSaslClientEnabled() && settings.getJaasConfKey() != null);
    }

    public void authenticate(ZooKeeper client) {
        credentials.forEach(one -> client.addAuthInfo(one.scheme(), one.secret()));
    }
}

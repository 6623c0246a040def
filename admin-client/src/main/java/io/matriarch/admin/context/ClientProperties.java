package io.matriarch.admin.context;

import io.matriarch.candidate.TlsSocket;
import io.matriarch.candidate.internal.client.ClientKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.zookeeper.client.ZKClientConfig;

/** Turns properties into the settings of ZooKeeper's client. Errors are IllegalArgumentExceptions that start with {@code origin}. */
public final class ClientProperties {
    private static final String NETTY = "org.apache.zookeeper.ClientCnxnSocketNetty";

    private ClientProperties() {}

    public static Map<String, String> read(String origin, Path file) {
        SettingsFile settings = SettingsFile.read(origin, file);
        settings.values().forEach((key, value) -> {
            String problem = ClientKeys.problem(key, value, settings.values().keySet());
            if (problem != null) {
                throw new IllegalArgumentException(
                        origin + ", line " + settings.lines().get(key) + ": " + problem);
            }
        });
        return settings.values();
    }

    /** Returns the settings from the system properties and {@code values}, which take precedence. */
    public static ZKClientConfig of(String origin, Map<String, String> values) {
        ZKClientConfig settings = new ZKClientConfig();
        values.forEach((key, value) -> {
            if (key.startsWith("ssl.") || key.startsWith("client.") || key.startsWith("sasl.")) {
                throw new IllegalArgumentException(
                        origin + ": " + key + " has no effect; the client setting is zookeeper." + key);
            }
            if (key.equals(ContextKeys.JAAS)) {
                JaasFiles.add(origin, value);
            } else if (key.equals(ContextKeys.KRB5) && System.getProperty(key) == null) {
                System.setProperty(key, value);
            }
            settings.setProperty(key, value);
        });
        // The files are checked already, so only a system property can be at fault.
        String size = settings.getProperty(ZKClientConfig.JUTE_MAXBUFFER);
        String mistake = size == null ? null : ClientKeys.problem(ZKClientConfig.JUTE_MAXBUFFER, size.strip());
        mistake = mistake != null ? mistake : ClientKeys.problem(settings);
        if (mistake != null) {
            throw new IllegalArgumentException("JVMFLAGS: " + mistake);
        }
        if (settings.getBoolean(ZKClientConfig.SECURE_CLIENT)
                && settings.getProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET) == null) {
            // Compat: the client's default socket ignores the TLS setting and would connect in plaintext.
            settings.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, NETTY);
        }
        if (TlsSocket.isWanted(settings)) {
            try {
                TlsSocket.check(settings);
            } catch (IOException e) {
                throw new IllegalArgumentException((origin.isEmpty() ? "" : origin + ": ") + e.getMessage(), e);
            }
        }
        return settings;
    }
}

package io.matriarch.cli.contact;

import io.matriarch.candidate.TlsSocket;
import io.matriarch.storage.TextFileDecoder;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.zookeeper.client.ZKClientConfig;

/** Turns properties into the settings of ZooKeeper's client. Errors are IllegalArgumentExceptions that start with {@code origin}. */
final class ClientProperties {
    private static final String NETTY = "org.apache.zookeeper.ClientCnxnSocketNetty";

    private ClientProperties() {}

    static Map<String, String> read(String origin, Path file) {
        Properties lines = new Properties();
        try {
            lines.load(new StringReader(TextFileDecoder.decode(Files.readAllBytes(file), StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new IllegalArgumentException(origin + ": " + TextFileDecoder.describeReadError(e), e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(origin + ": " + e.getMessage(), e);
        }
        Map<String, String> values = new TreeMap<>();
        lines.stringPropertyNames()
                .forEach(key -> values.put(key, lines.getProperty(key).strip()));
        return values;
    }

    /** Returns the settings from the system properties and {@code values}, which take precedence. */
    static ZKClientConfig of(String origin, Map<String, String> values) {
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

package io.matriarch.console.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.jspecify.annotations.Nullable;

/** Derives the client settings for the sessions of users, which never have the console's key store or SASL login. */
final class UserSettings {
    private UserSettings() {}

    /**
     * Returns a view of {@code users} without each source of identity that it shares with {@code own}. Even separate settings share the
     * system properties and the JAAS file.
     */
    static ZKClientConfig withoutIdentityOf(ZKClientConfig own, ZKClientConfig users) {
        Map<String, @Nullable String> overrides = new HashMap<>();
        for (String key : certificateKeys()) {
            if (isSame(own.getProperty(key, ""), users.getProperty(key, ""))) {
                overrides.put(key, null);
            }
        }
        if (section(own).equals(section(users))) {
            overrides.put(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
        }
        // ZKClientConfig can neither list nor remove its properties.
        return new ZKClientConfig() {
            @Override
            public @Nullable String getProperty(String key) {
                return overrides.containsKey(key) ? overrides.get(key) : users.getProperty(key);
            }

            @Override
            public String getProperty(String key, String defaultValue) {
                String value = getProperty(key);
                return value == null ? defaultValue : value;
            }
        };
    }

    /** A copy of a key store, or another path to it, has the same identity. */
    private static boolean isSame(String own, String other) {
        try {
            return own.equals(other) || Files.mismatch(Path.of(own), Path.of(other)) < 0;
        } catch (IOException notFiles) {
            return false;
        }
    }

    private static List<String> certificateKeys() {
        try (ClientX509Util names = new ClientX509Util()) {
            return List.of(names.getSslKeystoreLocationProperty(), names.getSslContextSupplierClassProperty());
        }
    }

    private static String section(ZKClientConfig settings) {
        return settings.getProperty(
                ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, ZKClientConfig.LOGIN_CONTEXT_NAME_KEY_DEFAULT);
    }
}

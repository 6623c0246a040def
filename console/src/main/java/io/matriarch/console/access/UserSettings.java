package io.matriarch.console.access;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.keys.internal.KeyStoreLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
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
            if (isSame(configured(own, key), configured(users, key))) {
                overrides.put(key, null);
            }
        }
        if (section(own).equals(section(users))) {
            overrides.put(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
        }
        return ClientAccess.overriding(users, overrides);
    }

    /** A view also reports a separate key store for clients under the common key. */
    private static String configured(ZKClientConfig settings, String key) {
        return ClientAccess.overriding(settings, Map.of()).getProperty(key, "");
    }

    /** A copy of a key store, another path to it, or the other file of its pair has the same identity. */
    private static boolean isSame(String own, String other) {
        try {
            return own.equals(other)
                    || Arrays.equals(
                            KeyStoreLoader.read(Path.of(own), false), KeyStoreLoader.read(Path.of(other), false));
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

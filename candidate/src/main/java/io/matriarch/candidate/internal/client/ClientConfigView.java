package io.matriarch.candidate.internal.client;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * A view of a client's settings that can replace or hide properties, which ZKClientConfig can neither list nor remove. With TLS, the view
 * also selects the Netty socket, the types of the stores and {@link ClientKeyStores}. Writes go to the underlying settings.
 */
public final class ClientConfigView extends ZKClientConfig {
    private static final String SEPARATE_KEYS = "zookeeper.ssl.client.keyStore.";

    private final ZKClientConfig base;
    private final Map<String, @Nullable String> overrides;

    volatile ClientKeyStores.@Nullable Loaded loaded;

    private ClientConfigView(ZKClientConfig base, Map<String, @Nullable String> overrides) {
        this.base = base;
        this.overrides = overrides;
    }

    /** Returns the settings to pass to ZooKeeper's client. */
    public static ZKClientConfig forClient(ZKClientConfig settings) {
        return settings.getBoolean(SECURE_CLIENT) ? of(settings) : settings;
    }

    public static ClientConfigView of(ZKClientConfig settings) {
        return settings instanceof ClientConfigView view ? view : new ClientConfigView(settings, new HashMap<>());
    }

    /** Returns a view in which {@code key} has this value. Null hides the property. */
    public ClientConfigView with(String key, @Nullable String value) {
        Map<String, @Nullable String> changed = new HashMap<>(overrides);
        changed.put(key, value);
        return new ClientConfigView(base, changed);
    }

    /** Returns a property without the defaults that this view adds. */
    public @Nullable String configured(String key) {
        if (key.startsWith(SEPARATE_KEYS)) {
            return null; // the common keys stand for these, so that hiding a key store hides both
        }
        String value = overrides.containsKey(key) ? overrides.get(key) : inBase(key);
        // Settings that were derived from another view must not use that view's stores.
        return ClientKeyStores.class.getName().equals(value) ? null : value;
    }

    /** Compat: ZooKeeper 3.10 prefers a separate key store for clients. Older clients do not know its keys or its system properties. */
    private @Nullable String inBase(String key) {
        if (key.startsWith(ClientKeyStores.KEYS)
                && !Objects.toString(separate("location"), "").isEmpty()) {
            return separate(key.substring(ClientKeyStores.KEYS.length()));
        }
        return base.getProperty(key);
    }

    private @Nullable String separate(String part) {
        String key = SEPARATE_KEYS + part;
        String value = overrides.containsKey(key) ? overrides.get(key) : base.getProperty(key);
        return value != null || overrides.containsKey(key) ? value : System.getProperty(key);
    }

    @Override
    public @Nullable String getProperty(String key) {
        String value = configured(key);
        if (value != null) {
            return value;
        }
        return switch (key) {
            // Compat: the client's default socket ignores the TLS setting and would send plaintext.
            case ZOOKEEPER_CLIENT_CNXN_SOCKET ->
                getBoolean(SECURE_CLIENT) ? "org.apache.zookeeper.ClientCnxnSocketNetty" : null;
            case ClientKeyStores.KEYS + "type" -> ClientKeyStores.typeOf(this, ClientKeyStores.KEYS);
            case ClientKeyStores.TRUST + "type" -> ClientKeyStores.typeOf(this, ClientKeyStores.TRUST);
            case ClientKeyStores.SUPPLIER -> ClientKeyStores.supplierFor(this);
            default -> null;
        };
    }

    @Override
    public String getProperty(String key, String defaultValue) {
        String value = getProperty(key);
        return value == null ? defaultValue : value;
    }

    @Override
    public void setProperty(String key, String value) {
        // The constructor of the superclass copies the system properties before the field is set.
        if (base != null) {
            base.setProperty(key, value);
            loaded = null;
        }
    }

    @Override
    public boolean isSaslClientEnabled() {
        return overrides.containsKey(ENABLE_CLIENT_SASL_KEY) ? super.isSaslClientEnabled() : base.isSaslClientEnabled();
    }

    @Override
    public @Nullable String getJaasConfKey() {
        return base.getJaasConfKey();
    }
}

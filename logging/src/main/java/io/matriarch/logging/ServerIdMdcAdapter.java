package io.matriarch.logging;

import ch.qos.logback.classic.util.LogbackMDCAdapter;
import io.matriarch.server.LogKeys;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Compat: an MDC that shares {@link LogKeys#SERVER_ID} among all threads, for the {@code %X{myid}} in ZooKeeper's log patterns. All other
 * values belong to one thread, as usual.
 */
final class ServerIdMdcAdapter extends LogbackMDCAdapter {
    private volatile Map<String, String> shared = Map.of();

    @Override
    public void put(String key, @Nullable String value) {
        if (LogKeys.SERVER_ID.equals(key) && value != null) {
            shared = Map.of(key, value);
        } else {
            super.put(key, value);
        }
    }

    /** Returns the values that Logback attaches to an event of the current thread. */
    @Override
    public Map<String, String> getPropertyMap() {
        return getCopyOfContextMap();
    }

    @Override
    public @Nullable String get(String key) {
        return getCopyOfContextMap().get(key);
    }

    @Override
    public Map<String, String> getCopyOfContextMap() {
        Map<String, String> own = super.getPropertyMap();
        Map<String, String> all = new HashMap<>(shared);
        if (own != null) {
            all.putAll(own);
        }
        return all;
    }
}

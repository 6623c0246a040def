package io.matriarch.server.config;

import io.matriarch.server.internal.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Judges a planned change of one setting by its declaration, for a tool that has no access to the server's files.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public final class SettingReview {
    private SettingReview() {}

    /** Returns whether Matriarch or ZooKeeper has this key. An option is named without {@code -Dzookeeper.}. */
    public static boolean isKnown(String name, boolean isOption) {
        return IgnoredZooKeeperKeys.meaningOf(name) != null
                || IgnoredZooKeeperKeys.isListed(name)
                || (isOption ? !KeySpelling.isUnreadOption(Settings.PREFIX + name) : ConfigKeys.isSupported(name));
    }

    /** Returns the advice for an unknown key that resembles a real one, or null if it resembles none. */
    public static @Nullable String correction(String name, boolean isOption) {
        String meant = KeySpelling.suggestion(name);
        return meant == null ? null : KeySpelling.remedy(meant, isOption);
    }

    /** Returns whether a server is less protected with the value {@code after}. Null means that the key is not set. */
    public static boolean removesProtection(String name, @Nullable String before, @Nullable String after) {
        Key<?> key = ConfigKeys.find(name);
        return key != null && key.isProtective() && protects(key, before) && !protects(key, after);
    }

    private static boolean protects(Key<?> key, @Nullable String value) {
        Boolean state = key.protectiveState();
        if (state != null) {
            return state.equals(value == null ? key.defaultValue() : (Boolean) value.matches("(?i)true|yes"));
        } else if (key.name().endsWith(".clientAuth")) {
            return value == null || value.equalsIgnoreCase("need");
        }
        return value != null && !value.isEmpty();
    }
}

package io.matriarch.server.config;

import org.jspecify.annotations.Nullable;

/**
 * The effect of one setting.
 *
 * @param file the file that contains it, as the user named it; null for a JVM option or a default
 * @param number the line number, starting at 1; 0 if the setting is not in a file
 * @param key the key as in zoo.cfg, or the full name of a JVM option
 * @param value the value, with passwords masked; empty for a default
 * @param meaning what the setting does, why it has no effect, or what is wrong and how to fix it
 */
public record ConfigLine(@Nullable String file, int number, String key, String value, Effect effect, String meaning) {
    /** The effect of a setting on the server. */
    public enum Effect {
        /** The setting is invalid and prevents startup. */
        REFUSED,
        /** The setting has an effect, but possibly not the intended one. */
        DOUBTFUL,
        /** The setting has no effect. */
        IGNORED,
        /** The setting is applied. */
        USED,
        /** The key is not set, and its default applies. */
        DEFAULT
    }
}

package io.matriarch.server.config;

import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The syntax of a fixed set of words. Any other word is an error with {@code message}, or a warning if the key is lenient. */
record Choice<T>(Map<String, T> byWord, boolean ignoresCase, String message) implements Syntax<T> {
    static <T> Choice<T> of(Map<String, T> byWord, String message) {
        return new Choice<>(byWord, false, message);
    }

    static <T> Choice<T> ignoringCase(Map<String, T> byLowercaseWord, String message) {
        return new Choice<>(byLowercaseWord, true, message);
    }

    @Override
    public @Nullable T parse(Key<T> key, String text, Settings settings) {
        T value = byWord.get(ignoresCase ? text.toLowerCase(Locale.ROOT) : text);
        if (value == null && key.isLenient) {
            settings.warn(key, message);
        } else if (value == null) {
            settings.add(key, message);
        }
        return value;
    }
}

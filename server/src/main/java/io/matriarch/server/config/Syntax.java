package io.matriarch.server.config;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Converts the text of a setting to its value, and reports an invalid one. */
interface Syntax<T> {
    /** A floating-point number. */
    Syntax<Double> DECIMAL = new Syntax<>() {
        @Override
        public @Nullable Double parse(Key<Double> key, String text, Settings settings) {
            if (key.isEmptyProperty(text, settings)) {
                return null;
            }
            try {
                double value = Double.parseDouble(text);
                if (!Double.isNaN(value)) {
                    return value;
                }
            } catch (NumberFormatException e) {
                // Reported below.
            }
            key.reportInvalid("must be a decimal number such as 0.33", settings);
            return null;
        }
    };

    /** A comma-separated list whose order matters. */
    Syntax<List<String>> LIST = new Syntax<>() {
        @Override
        public List<String> parse(Key<List<String>> key, String text, Settings settings) {
            return text.isEmpty() ? List.of() : List.of(text.split("\\s*,\\s*"));
        }
    };

    /** A comma-separated set of names. */
    Syntax<Set<String>> NAMES = new Syntax<>() {
        @Override
        public Set<String> parse(Key<Set<String>> key, String text, Settings settings) {
            Set<String> words = new TreeSet<>();
            for (String word : text.split(",")) {
                words.add(word.strip());
            }
            words.remove("");
            return words;
        }
    };

    /**
     * Parses a value. An invalid value is reported to {@code settings} and never thrown, so that the other settings are still checked.
     *
     * @param text the value, without surrounding whitespace unless the key is {@linkplain Key#verbatim verbatim}
     * @return the value, or null if the default applies
     */
    @Nullable
    T parse(Key<T> key, String text, Settings settings);

    /** Returns a hint to append to an error if {@code value} contains quotes or a character outside ASCII. */
    static String remedyFor(String value) {
        if (value.startsWith("\"") || value.startsWith("'")) {
            return "; remove the quotes";
        }
        int length = TrailingComment.removeFrom(value).length();
        for (int i = 0; i < length; i++) {
            if (value.charAt(i) > '~') {
                return "; retype it without invisible or non-ASCII characters";
            }
        }
        return "";
    }
}

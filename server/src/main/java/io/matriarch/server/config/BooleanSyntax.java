package io.matriarch.server.config;

import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The syntaxes of switches. They differ in the handling of an invalid value. */
enum BooleanSyntax implements Syntax<Boolean> {
    /** An invalid value is an error. */
    STRICT,
    /** An invalid value causes a warning, and the default applies. */
    OR_DEFAULT,
    /** Compat: any value other than true means false. An invalid value causes a warning. */
    OR_FALSE,
    /** Compat: any value other than true means false, without a warning. */
    TRUE_OR_ANYTHING,
    /** Like {@link #OR_DEFAULT}, with the words yes and no. */
    YES_NO,
    /** Like {@link #YES_NO}, but case-sensitive. */
    EXACT_YES_NO;

    private static final Set<String> OFF = Set.of("no", "off", "0", "disabled");

    @Override
    public @Nullable Boolean parse(Key<Boolean> key, String text, Settings settings) {
        String word = this == STRICT || this == YES_NO ? text.toLowerCase(Locale.ROOT) : text;
        return isYesNo() ? parseYesNo(key, word, settings) : parseBoolean(key, word, settings);
    }

    boolean isYesNo() {
        return this == YES_NO || this == EXACT_YES_NO;
    }

    private @Nullable Boolean parseBoolean(Key<?> key, String text, Settings settings) {
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false") || this == TRUE_OR_ANYTHING) {
            return text.equalsIgnoreCase("true");
        }
        boolean isOff = key.isLenient
                && (OFF.contains(text) || (text.isEmpty() && key.defaultValue().equals(false)));
        if (this == STRICT && !isOff) {
            settings.add(key, "must be true or false" + Syntax.remedyFor(text));
        } else if (this == OR_FALSE || isOff) {
            settings.warn(key, "is treated as false, like any value other than true in ZooKeeper; use true or false");
        } else if (!text.isEmpty()) {
            settings.warn(key, "must be true or false; using " + key.defaultValue());
        }
        return this == OR_DEFAULT ? null : Boolean.FALSE;
    }

    private static @Nullable Boolean parseYesNo(Key<?> key, String text, Settings settings) {
        String usual = key.defaultValue().equals(true) ? "yes" : "no";
        if (!text.equals("yes") && !text.equals("no")) {
            settings.warn(key, "must be yes or no; using " + usual + ", so " + key.defaultEffect);
            return null;
        }
        if (!text.equals(usual)) {
            settings.warn(key, key.warning);
        }
        return text.equals("yes");
    }
}

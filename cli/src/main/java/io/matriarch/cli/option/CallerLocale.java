package io.matriarch.cli.option;

import java.util.Map;

/** Undoes, for a user's command, the change of locale that {@code libexec/environment.sh} makes for the JVM. */
public final class CallerLocale {
    /** Empty if the caller had no LC_ALL, and otherwise {@code =} followed by its value. Absent if the launcher changed nothing. */
    private static final String SAVED = "MATRIARCH_CALLER_LC_ALL";

    private CallerLocale() {}

    /** Restores the caller's locale in the environment of {@code builder}, and returns it. */
    public static ProcessBuilder restore(ProcessBuilder builder) {
        Map<String, String> environment = builder.environment();
        String saved = environment.remove(SAVED);
        if (saved != null && saved.isEmpty()) {
            environment.remove("LC_ALL");
        } else if (saved != null) {
            environment.put("LC_ALL", saved.substring(1));
        }
        return builder;
    }
}

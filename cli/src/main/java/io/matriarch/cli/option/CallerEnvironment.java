package io.matriarch.cli.option;

import java.nio.charset.Charset;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** Undoes, for a user's command, the changes that the launcher and its shell make to the environment. See {@code libexec/environment.sh}. */
public final class CallerEnvironment {
    /** The launcher's original environment, as Base64 of /proc/PID/environ. Absent if that is unavailable or too large. */
    private static final String SAVED_ENVIRONMENT = "MATRIARCH_CALLER_ENVIRONMENT";

    /** Empty if the caller had no LC_ALL, and otherwise {@code =} followed by its value. Absent if the launcher changed nothing. */
    private static final String SAVED_LOCALE = "MATRIARCH_CALLER_LC_ALL";

    private CallerEnvironment() {}

    /** Restores the caller's environment in {@code builder}, and returns it. */
    public static ProcessBuilder restore(ProcessBuilder builder) {
        Map<String, String> environment = builder.environment();
        String locale = environment.remove(SAVED_LOCALE);
        String whole = environment.remove(SAVED_ENVIRONMENT);
        if (whole != null) {
            Map<String, String> original = parse(whole);
            environment.entrySet().removeIf(variable -> !original.containsKey(variable.getKey()));
            // An inherited value keeps its bytes, even invalid ones, only while it is not set again.
            original.entrySet().removeIf(variable -> variable.getValue().equals(environment.get(variable.getKey())));
            environment.putAll(original);
        } else if (locale != null && locale.isEmpty()) {
            environment.remove("LC_ALL");
        } else if (locale != null) {
            environment.put("LC_ALL", locale.substring(1));
        }
        return builder;
    }

    /** Returns the character set in which this JVM encodes the arguments and the environment of a new process. */
    public static Charset processCharset() {
        return Runtime.version().feature() > 17 ? ArgumentEncoding.charset() : Charset.defaultCharset();
    }

    private static Map<String, String> parse(String saved) {
        Map<String, String> variables = new HashMap<>();
        for (String entry : new String(Base64.getMimeDecoder().decode(saved), processCharset()).split("\0", -1)) {
            int equals = entry.indexOf('=');
            if (equals > 0) {
                variables.putIfAbsent(entry.substring(0, equals), entry.substring(equals + 1));
            }
        }
        return variables;
    }
}

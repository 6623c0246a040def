package io.matriarch.admin.context;

import java.nio.charset.Charset;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Undoes, for a user's command, the changes that the launcher and its shell make to the environment. See {@code libexec/environment.sh}. */
public final class CallerEnvironment {
    /** The launcher's original environment, as Base64 of /proc/PID/environ. Absent if that is unavailable or too large. */
    private static final String SAVED_ENVIRONMENT = "MATRIARCH_CALLER_ENVIRONMENT";

    /** The variables that the launcher may change for the JVM. */
    private static final List<String> CHANGED =
            List.of("LC_ALL", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** The prefix of the copy of a changed variable. The copy is {@code =} followed by the value, or empty if the caller had none. */
    private static final String SAVED_PREFIX = "MATRIARCH_CALLER_";

    private CallerEnvironment() {}

    /** Restores the caller's environment in {@code builder}, and returns it. */
    public static ProcessBuilder restore(ProcessBuilder builder) {
        Map<String, String> environment = builder.environment();
        for (String name : CHANGED) {
            String saved = environment.remove(SAVED_PREFIX + name);
            if (saved != null && saved.isEmpty()) {
                environment.remove(name);
            } else if (saved != null) {
                environment.put(name, saved.substring(1));
            }
        }
        String whole = environment.remove(SAVED_ENVIRONMENT);
        if (whole != null) {
            Map<String, String> original = parse(whole);
            environment.entrySet().removeIf(variable -> !original.containsKey(variable.getKey()));
            // An inherited value keeps its bytes, even invalid ones, only while it is not set again.
            original.entrySet().removeIf(variable -> variable.getValue().equals(environment.get(variable.getKey())));
            environment.putAll(original);
        }
        return builder;
    }

    private static Map<String, String> parse(String saved) {
        Map<String, String> variables = new HashMap<>();
        for (String entry : new String(
                        Base64.getMimeDecoder().decode(saved), Charset.forName(System.getProperty("sun.jnu.encoding")))
                .split("\0", -1)) {
            int equals = entry.indexOf('=');
            if (equals > 0) {
                variables.putIfAbsent(entry.substring(0, equals), entry.substring(equals + 1));
            }
        }
        return variables;
    }
}

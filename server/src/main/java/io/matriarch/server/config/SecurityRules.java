package io.matriarch.server.config;

import java.util.Locale;

/**
 * Identifies settings that restrict client access. If such a setting were ignored, the server would silently serve clients that it should
 * reject, so it refuses to start instead.
 */
final class SecurityRules {
    private SecurityRules() {}

    /** Returns whether ignoring {@code key=value} would admit clients that the setting rejects. */
    static boolean restrictsAccess(String key, String value) {
        String text = value.strip().toLowerCase(Locale.ROOT);
        return switch (key) {
            case "enforce.auth.enabled", "sessionRequireClientSASLAuth" -> text.equals("true");
            case "DigestAuthenticationProvider.enabled" -> !text.equals("true");
            default -> false;
        };
    }
}

package io.matriarch.core.request;

import org.jspecify.annotations.Nullable;

/**
 * The ACL scheme for SASL identities, which are user names or Kerberos principals (CLIENT-11.4).
 *
 * @param anybody an ACL id that matches every SASL user ({@code letAnySaslUserDoX}); null if there is none
 */
public record SaslScheme(@Nullable String anybody) implements AclScheme {
    /** Compat: this user matches every SASL entry of an ACL. */
    private static final String SUPER = "super";

    /** Compat: accepts {@code name@REALM}, {@code name/host@REALM}, and any id without a realm. */
    @Override
    public boolean isWellFormed(String id) {
        int at = id.indexOf('@');
        if (at < 0) {
            return true;
        }
        int slash = id.indexOf('/');
        return id.indexOf('@', at + 1) < 0 && (slash < 0 || (slash < at && id.indexOf('/', slash + 1) < 0));
    }

    @Override
    public boolean matches(String entry, String identity) {
        return identity.equals(SUPER) || entry.equals(identity) || entry.equals(anybody);
    }
}

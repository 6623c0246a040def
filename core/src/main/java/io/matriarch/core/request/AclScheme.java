package io.matriarch.core.request;

/**
 * An ACL scheme, which defines the format of ids and how they match identities (CLIENT-11.4). Its methods are called for every request, so
 * they must be deterministic and must not block.
 */
@FunctionalInterface
public interface AclScheme {
    /** Whether {@code id} is valid in an ACL entry of this scheme. */
    boolean isWellFormed(String id);

    /** Whether an ACL entry with the id {@code entry} matches a client that authenticated as {@code identity}. */
    default boolean matches(String entry, String identity) {
        return entry.equals(identity);
    }

    /** Whether identities of this scheme count as authenticated, and so replace {@code auth} in an ACL. */
    default boolean isAuthenticated() {
        return true;
    }

    /** Returns the part of an identity that a whoAmI response may show. */
    default String userOf(String identity) {
        return identity;
    }
}

package io.matriarch.core.request;

/** Whether this server enforces ACLs (CLIENT-11.2, first rule). ACLs are stored and returned in all modes. */
public enum AclChecks {
    /** An operation is allowed only if the ACL grants it to the client. */
    ENFORCED,
    /** Compat: {@code skipACL=yes} allows every operation to every client, including those reserved for the super user. */
    SKIPPED,

    /** Like {@link #ENFORCED}, and the tree's isolation policy applies first ({@code matriarch.isolation}). */
    ISOLATED
}

package io.matriarch.server.config;

import java.util.Set;

/**
 * The SASL settings for clients (SURFACE-8.2).
 *
 * @param acceptor how clients are verified: by password or by Kerberos ticket
 * @param names the mapping from authenticated principals to ACL ids
 * @param superUsers the ACL ids of the superusers
 */
public record ClientSasl(QuorumSasl.Acceptor acceptor, PrincipalNames names, Set<String> superUsers) {
    /** Copies the set. */
    public ClientSasl {
        superUsers = Set.copyOf(superUsers);
    }
}

package io.matriarch.server.config;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The SASL settings for clients (SURFACE-8.2).
 *
 * @param acceptor how clients are verified: by password or by Kerberos ticket
 * @param names the mapping from authenticated principals to ACL ids
 * @param superUsers the ACL ids of the superusers
 * @param reloadable the credentials from the latest valid JAAS file; null if they never change
 */
public record ClientSasl(
        QuorumSasl.Acceptor acceptor,
        PrincipalNames names,
        Set<String> superUsers,
        @Nullable ReloadableJaas<QuorumSasl.Acceptor> reloadable) {
    /** Copies the set. */
    public ClientSasl {
        superUsers = Set.copyOf(superUsers);
    }

    /** Creates settings with credentials that never change. */
    public ClientSasl(QuorumSasl.Acceptor acceptor, PrincipalNames names, Set<String> superUsers) {
        this(acceptor, names, superUsers, null);
    }
}

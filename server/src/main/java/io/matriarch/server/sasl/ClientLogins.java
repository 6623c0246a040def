package io.matriarch.server.sasl;

import io.matriarch.core.request.AuthenticationRules;
import io.matriarch.server.config.ClientSasl;
import io.matriarch.server.config.QuorumSasl;
import io.matriarch.wire.Id;
import java.util.List;
import java.util.Objects;
import javax.security.auth.kerberos.KerberosPrincipal;
import org.jspecify.annotations.Nullable;

/** Creates SASL exchanges for the client port and maps authenticated users to ACL identities. Thread-safe. */
final class ClientLogins {
    private static final Digest.Service SERVICE = new Digest.Service("zookeeper", "zk-sasl-md5");
    private static final Id SUPER = new Id("super", "");

    private final ClientSasl config;
    private final @Nullable KerberosKeys keys;

    ClientLogins(ClientSasl config) {
        this.config = config;
        this.keys = config.acceptor() instanceof QuorumSasl.Keys known
                ? new KerberosKeys(known.section(), new KerberosModules(config.reloadable()))
                : null;
    }

    /** Creates the exchange for one client. */
    AcceptorExchange dialogue() {
        return current() instanceof QuorumSasl.Passwords known
                ? Digest.acceptor(SERVICE, known, this::authorize)
                : Kerberos.acceptor(Objects.requireNonNull(keys), this::authorize);
    }

    /** Whether a new login with this password would succeed. */
    boolean accepts(QuorumSasl.Password used) {
        return Digest.accepts(current(), used);
    }

    private QuorumSasl.Acceptor current() {
        return config.reloadable() == null
                ? config.acceptor()
                : config.reloadable().current();
    }

    /**
     * Ignores the authorization id that the client requests, so a client acts only as its authenticated identity. Deviation: ZooKeeper
     * 3.9.7 rejects a login whose two ids differ. Earlier releases accept it, and their clients keep working here.
     */
    private String authorize(String proved, String wanted, AcceptorExchange.Claim claim) {
        claim.by((keys == null ? "user " : "principal ") + proved);
        return config.names().idOf(proved, defaultRealm());
    }

    /** Returns the default realm from krb5.conf, or "" if there is none. */
    private static String defaultRealm() {
        try {
            return new KerberosPrincipal("anybody", KerberosPrincipal.KRB_NT_PRINCIPAL).getRealm();
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** Returns the ACL identities of the user {@code id}, including {@code super} for a superuser. */
    List<Id> identities(String id) {
        Id own = new Id(AuthenticationRules.SASL, id);
        return config.superUsers().contains(id) ? List.of(own, SUPER) : List.of(own);
    }
}

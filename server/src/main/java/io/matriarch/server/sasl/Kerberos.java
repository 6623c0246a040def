package io.matriarch.server.sasl;

import io.matriarch.server.config.QuorumSasl;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;

/** GSSAPI (Kerberos) authentication, compatible with ZooKeeper's authentication between servers (ELECTION-1.10, ZAB-2.3). */
final class Kerberos {
    private static final String MECHANISM = "GSSAPI";

    private Kerberos() {}

    /**
     * Creates the client side of an exchange.
     *
     * @param host the configured host of the server being connected to
     */
    static SaslExchange initiator(QuorumSasl.Ticket ticket, KerberosLogin login, String host) {
        String named = ticket.host().equals("_HOST") ? host : ticket.host();
        String description = "ticket for " + ticket.service() + "/" + named;
        return new InitiatorExchange(description, login, subject -> {
            if (subject == null) {
                throw new SaslException("not logged in to Kerberos");
            }
            SaslClient client = Sasl.createSaslClient(
                    new String[] {MECHANISM},
                    KerberosLogin.principalOf(subject),
                    ticket.service(),
                    named,
                    Map.of(),
                    callbacks -> {
                        throw new UnsupportedCallbackException(callbacks[0]);
                    });
            if (client == null) {
                throw new SaslException(
                        "this JVM does not support the SASL mechanism GSSAPI (module" + " jdk.security.jgss)");
            }
            return client;
        });
    }

    static AcceptorExchange acceptor(SaslExchange.Login login, Authorizer authorizer) {
        return new AcceptorExchange(login, (subject, claim) -> {
            if (subject == null) {
                throw new SaslException("not logged in to Kerberos");
            }
            String[] parts = KerberosLogin.principalOf(subject).split("[/@]", -1);
            if (parts.length != 3) {
                throw new SaslException("this server's principal " + KerberosLogin.principalOf(subject)
                        + " must have the form name/host@REALM; check the JAAS file");
            }
            SaslServer server = Sasl.createSaslServer(
                    MECHANISM, parts[0], parts[1], Map.of(), callbacks -> authorize(callbacks, authorizer, claim));
            if (server == null) {
                throw new SaslException(
                        "this JVM does not support the SASL mechanism GSSAPI (module" + " jdk.security.jgss)");
            }
            return server;
        });
    }

    private static void authorize(Callback[] callbacks, Authorizer authorizer, AcceptorExchange.Claim claim)
            throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (!(callback instanceof AuthorizeCallback authorize)) {
                throw new UnsupportedCallbackException(callback);
            }
            claim.authorize(authorize, authorizer);
        }
    }

    /**
     * Returns an authorizer for servers. Compat: it accepts any authenticated principal whose host component is a member's host.
     *
     * @param hosts the hosts of the members
     */
    static Authorizer members(Set<String> hosts) {
        return (proved, wanted, claim) -> {
            String[] parts = proved.split("[/@]", -1);
            boolean isMember = parts.length == 3 && hosts.contains(parts[1]);
            claim.by("principal " + proved + (isMember ? "" : ", whose host is not an ensemble member"));
            return isMember && proved.equals(wanted) ? proved : null;
        };
    }
}

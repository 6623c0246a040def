package io.matriarch.server.sasl;

import io.matriarch.server.config.QuorumSasl;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.jspecify.annotations.Nullable;

/** DIGEST-MD5 authentication with ZooKeeper's protocol and server names (ELECTION-1.10). */
final class Digest {
    static final String MECHANISM = "DIGEST-MD5";

    /** The names used between servers. */
    static final Service QUORUM = new Service("zookeeper-quorum", "zk-quorum-sasl-md5");

    /** The protocol and server name, on which both sides must agree. */
    record Service(String protocol, String serverName) {}

    private Digest() {}

    static SaslExchange initiator(QuorumSasl.Password own) {
        return new InitiatorExchange("user " + own.user(), SaslExchange.Login.NONE, subject -> {
            SaslClient client = Sasl.createSaslClient(
                    new String[] {MECHANISM},
                    own.user(),
                    QUORUM.protocol(),
                    QUORUM.serverName(),
                    Map.of(),
                    callbacks -> answer(callbacks, own));
            if (client == null) {
                throw new SaslException("this JVM does not support the SASL mechanism " + MECHANISM);
            }
            return client;
        });
    }

    static AcceptorExchange acceptor(Service service, QuorumSasl.Passwords known, Authorizer authorizer) {
        return new AcceptorExchange(SaslExchange.Login.NONE, (subject, claim) -> {
            SaslServer server = Sasl.createSaslServer(
                    MECHANISM,
                    service.protocol(),
                    service.serverName(),
                    Map.of(),
                    callbacks -> answer(callbacks, known, authorizer, claim));
            if (server == null) {
                throw new SaslException("this JVM does not support the SASL mechanism " + MECHANISM);
            }
            return server;
        });
    }

    private static void answer(Callback[] callbacks, QuorumSasl.Password own) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name) {
                name.setName(own.user());
            } else if (callback instanceof PasswordCallback password) {
                password.setPassword(own.password().toCharArray());
            } else if (callback instanceof RealmCallback realm) {
                realm.setText(realm.getDefaultText());
            } else {
                throw new UnsupportedCallbackException(callback);
            }
        }
    }

    /** Accepts a user only if the authorization id equals the authentication id. */
    static @Nullable String authorize(String proved, String wanted, AcceptorExchange.Claim claim) {
        return proved.equals(wanted) ? proved : null;
    }

    private static void answer(
            Callback[] callbacks, QuorumSasl.Passwords known, Authorizer authorizer, AcceptorExchange.Claim claim)
            throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name) {
                claim.by("user " + name.getDefaultName());
                name.setName(name.getDefaultName());
                String password = passwordOf(name.getDefaultName(), known, claim.token());
                if (password != null) {
                    claim.verifiedWith(new QuorumSasl.Password(name.getDefaultName(), password));
                    givePassword(callbacks, password);
                }
            } else if (callback instanceof RealmCallback realm) {
                realm.setText(realm.getDefaultText());
            } else if (callback instanceof AuthorizeCallback authorize) {
                claim.authorize(authorize, authorizer);
            } else if (!(callback instanceof PasswordCallback)) {
                throw new UnsupportedCallbackException(callback);
            }
        }
    }

    /** Whether a new login with this password would succeed. A connection is closed once that no longer holds for its password. */
    static boolean accepts(QuorumSasl.@Nullable Acceptor acceptor, QuorumSasl.Password used) {
        return acceptor instanceof QuorumSasl.Passwords known
                && (used.password().equals(known.byUser().get(used.user()))
                        || used.password().equals(known.alternatesByUser().get(used.user())));
    }

    private static @Nullable String passwordOf(String user, QuorumSasl.Passwords known, byte[] response) {
        String alternate = known.alternatesByUser().get(user);
        return alternate != null && new DigestResponse(response).isComputedWith(user, alternate)
                ? alternate
                : known.byUser().get(user);
    }

    /** Translates the JDK's errors for a wrong user name or password into actionable messages. */
    static String explain(String why) {
        if (why.contains("Mismatched response")) {
            return "the password does not match the one in this server's JAAS file";
        } else if (why.contains("cannot acquire password")) {
            return "the user is not listed in this server's JAAS file";
        }
        return why;
    }

    private static void givePassword(Callback[] callbacks, String known) {
        for (Callback callback : callbacks) {
            if (callback instanceof PasswordCallback password) {
                password.setPassword(known.toCharArray());
            }
        }
    }
}

package io.matriarch.server.sasl;

import io.matriarch.server.config.QuorumSasl;
import java.util.Objects;
import javax.security.auth.Subject;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.jspecify.annotations.Nullable;

/** The server side of a SASL exchange, which authenticates the other side. */
final class AcceptorExchange implements SaslExchange {
    private final Login login;
    private final ServerOpener opening;
    private final Claim claim = new Claim();
    private @Nullable Subject subject;
    private @Nullable SaslServer server;

    /** The identity that the other side claims. Written by the thread that runs the exchange and read by the core thread. */
    static final class Claim {
        private volatile String user = "";
        private volatile byte[] token = new byte[0];
        private volatile QuorumSasl.@Nullable Password password;

        /** Returns the token that the mechanism is evaluating. */
        byte[] token() {
            return token;
        }

        void by(String name) {
            user = name;
        }

        /** Records the password against which the mechanism verifies the token. */
        void verifiedWith(QuorumSasl.Password expected) {
            password = expected;
        }

        String user() {
            return user;
        }

        /** Responds to the mechanism's {@link AuthorizeCallback} with the decision of {@code authorizer}. */
        void authorize(AuthorizeCallback callback, Authorizer authorizer) {
            String id = authorizer.authorize(callback.getAuthenticationID(), callback.getAuthorizationID(), this);
            callback.setAuthorized(id != null);
            callback.setAuthorizedID(id);
        }
    }

    /** Creates the {@link SaslServer} for one exchange. */
    @FunctionalInterface
    interface ServerOpener {
        SaslServer open(@Nullable Subject subject, Claim claim) throws SaslException;
    }

    AcceptorExchange(Login login, ServerOpener opening) {
        this.login = login;
        this.opening = opening;
    }

    /** Returns an empty token, because the client sends the first one. */
    @Override
    public byte[] begin() {
        return new byte[0];
    }

    @Override
    public byte @Nullable [] answer(byte[] token) throws SaslException {
        SaslServer opened = server;
        if (opened == null) {
            Subject self = login.subject();
            subject = self;
            opened = SubjectRunner.of(self, () -> opening.open(self, claim));
            server = opened;
        }
        SaslServer evaluator = opened;
        claim.token = token;
        return SubjectRunner.of(subject, () -> evaluator.evaluateResponse(token));
    }

    @Override
    public boolean isComplete() {
        return server != null && server.isComplete();
    }

    /** Returns the authorized id. Valid only after the exchange is complete. */
    String authorizedId() {
        return Objects.requireNonNull(server).getAuthorizationID();
    }

    /** Returns the password that the other side had to know, or null if the mechanism has looked up none. */
    QuorumSasl.@Nullable Password password() {
        return claim.password;
    }

    @Override
    public String user() {
        return claim.user();
    }

    @Override
    public void end() {
        if (server != null) {
            SubjectRunner.end(server::dispose);
        }
    }
}

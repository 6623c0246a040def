package io.matriarch.server.sasl;

import javax.security.auth.Subject;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** The client side of a SASL exchange, which authenticates itself. */
final class InitiatorExchange implements SaslExchange {
    private final String user;
    private final Login login;
    private final ClientOpener opening;
    private @Nullable Subject subject;
    private @Nullable SaslClient client;

    /** Creates the {@link SaslClient} for one exchange. */
    @FunctionalInterface
    interface ClientOpener {
        SaslClient open(@Nullable Subject subject) throws SaslException;
    }

    /**
     * Creates the client side of an exchange.
     *
     * @param user a description of this server's identity for log messages
     */
    InitiatorExchange(String user, Login login, ClientOpener opening) {
        this.user = user;
        this.login = login;
        this.opening = opening;
    }

    @Override
    public byte[] begin() throws SaslException {
        Subject self = login.subject();
        subject = self;
        SaslClient opened = SubjectRunner.of(self, () -> opening.open(self));
        client = opened;
        byte[] first = opened.hasInitialResponse()
                ? SubjectRunner.of(self, () -> opened.evaluateChallenge(new byte[0]))
                : null;
        return first == null ? new byte[0] : first;
    }

    @Override
    public byte @Nullable [] answer(byte[] token) throws SaslException {
        SaslClient opened = client;
        if (opened == null) {
            throw new SaslException("the server sent a response before the exchange started");
        }
        return opened.isComplete() ? null : SubjectRunner.of(subject, () -> opened.evaluateChallenge(token));
    }

    @Override
    public boolean isComplete() {
        return client != null && client.isComplete();
    }

    @Override
    public String user() {
        return user;
    }

    @Override
    public void end() {
        if (client != null) {
            SubjectRunner.end(client::dispose);
        }
    }
}

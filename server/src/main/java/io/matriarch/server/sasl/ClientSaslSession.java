package io.matriarch.server.sasl;

import io.matriarch.server.config.QuorumSasl;
import io.matriarch.wire.Id;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** The SASL state of one client, from its first token until its connection closes. */
final class ClientSaslSession {
    private final ClientLogins logins;
    private final AcceptorExchange dialogue;
    private final ReentrantLock mechanismLock = new ReentrantLock();
    private volatile boolean isOver;

    ClientSaslSession(ClientLogins logins) {
        this.logins = logins;
        this.dialogue = logins.dialogue();
    }

    /** Returns a task that evaluates the client's next token. Only one such task runs at a time. */
    ClientProofs.CredentialCheck step(byte[] token) {
        return () -> answer(token);
    }

    private ClientProofs.Verdict answer(byte[] token) {
        mechanismLock.lock();
        try {
            if (isOver) {
                // The connection has closed, so the result is not used.
                return new ClientProofs.Verdict(null, null, List.of());
            }
            byte[] answer = dialogue.answer(token);
            List<Id> gained = dialogue.isComplete() ? logins.identities(dialogue.authorizedId()) : List.of();
            return new ClientProofs.Verdict(null, answer, gained);
        } catch (SaslException e) {
            String user = dialogue.user();
            return ClientProofs.Verdict.refused(
                    (user.isEmpty() ? "" : user + ": ") + Digest.explain(String.valueOf(e.getMessage())));
        } finally {
            mechanismLock.unlock();
        }
    }

    /** Returns the client's user name if its password is no longer in the JAAS file, or else null. */
    @Nullable
    String withdrawnUser() {
        QuorumSasl.Password used = dialogue.password();
        return used == null || logins.accepts(used) ? null : used.user();
    }

    /** Disposes of the mechanism. If it is currently evaluating a token, it is left to the garbage collector. */
    void end() {
        isOver = true;
        if (mechanismLock.tryLock()) {
            try {
                dialogue.end();
            } finally {
                mechanismLock.unlock();
            }
        }
    }
}

package io.matriarch.server.sasl;

import javax.security.auth.Subject;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** One side of a SASL exchange, independent of the mechanism. Only one thread calls it at a time. */
interface SaslExchange {
    /**
     * Starts the exchange.
     *
     * @return the initial token; empty if the other side sends the first one
     */
    byte[] begin() throws SaslException;

    /** Evaluates a token and returns the response, or null if there is nothing more to send. */
    byte @Nullable [] answer(byte[] token) throws SaslException;

    /** Returns whether the mechanism has completed successfully. */
    boolean isComplete();

    /** Returns a description of the identity being authenticated, or "" if it is not known yet. */
    String user();

    /** Disposes of the mechanism. */
    void end();

    /** Supplies the JAAS subject for an exchange. */
    @FunctionalInterface
    interface Login {
        /** For password authentication, which needs no subject. */
        Login NONE = () -> null;

        /** Returns a subject with valid credentials, or null if the mechanism needs none. May block on the network. */
        @Nullable
        Subject subject() throws SaslException;
    }
}

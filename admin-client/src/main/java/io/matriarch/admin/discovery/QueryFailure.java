package io.matriarch.admin.discovery;

import java.io.IOException;
import java.net.ConnectException;

/**
 * The reason why a server has not reported its state.
 *
 * @param reason the explanation for the user
 */
public record QueryFailure(Kind kind, String reason) {
    /** The conclusion that a failure allows. */
    public enum Kind {
        /** The server's host has refused the connection, so nothing listens on its client port. */
        DOWN,
        /** The server may be serving and voting, as after a timeout, a closed connection or a TLS error. */
        UNREADABLE
    }

    /** Classifies the exception of a query. The JDK uses {@link ConnectException} also when the operating system stops waiting. */
    public static QueryFailure of(IOException failure) {
        String reason = String.valueOf(failure.getMessage());
        boolean isRefused = failure instanceof ConnectException && !reason.contains("timed out");
        return new QueryFailure(isRefused ? Kind.DOWN : Kind.UNREADABLE, reason);
    }

    static QueryFailure unreadable(String reason) {
        return new QueryFailure(Kind.UNREADABLE, reason);
    }
}

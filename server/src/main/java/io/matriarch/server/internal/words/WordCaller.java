package io.matriarch.server.internal.words;

import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.internal.inspection.ConnectionStatus;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The connection on which a four-letter word arrived, and its client port. Event loop only, except for the port numbers. */
public interface WordCaller {
    SocketAddress remoteAddress();

    /** Returns the identities from the caller's certificate. */
    default List<Id> identities() {
        return List.of();
    }

    /** Returns the caller's role under the current isolation policy. */
    CallerAccess access();

    /** Whether the caller may list the sessions and measure their load regardless of the whitelist. */
    default boolean isOperator() {
        return false;
    }

    /** Returns the warnings about those connected clients that the caller may learn of. */
    default List<String> clientWarnings() {
        return List.of();
    }

    /** Sends the response and closes the connection. */
    default void respond(String text) {
        respondEncoded(Bytes.utf8(text));
    }

    /** Like {@link #respond}, for text in UTF-8. */
    void respondEncoded(Bytes text);

    /** Returns the number of client connections, including this one. */
    int connectionCount();

    /** Lists the client connections that the caller may see, including this one. */
    List<ConnectionStatus> connections();

    /** Measures the load on the client port and returns the response to {@code busy}. The future completes on the event loop. */
    CompletableFuture<String> measureLoad();

    /** Returns the bound plaintext port, or -1 if there is none. */
    int clientPort();

    /** Returns the bound TLS port, or -1 if there is none. */
    int secureClientPort();
}

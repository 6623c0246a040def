package io.matriarch.server.client;

import io.matriarch.core.request.ClientStats;
import io.matriarch.server.internal.inspection.ConnectionStatus;
import org.jspecify.annotations.Nullable;

/**
 * A client connection as {@code stat} and {@code cons} show it (SURFACE-3.2).
 *
 * @param isOwn whether the four-letter word arrived on this connection
 * @param received the number of frames received
 * @param sent the number of frames sent
 * @param core the core's statistics for the connection, or null before its first frame
 * @param isSecure whether the connection uses TLS
 * @deprecated replaced by {@link ConnectionStatus}
 */
@Deprecated
public record ConnectionLine(
        String address, boolean isOwn, long received, long sent, ClientStats.@Nullable Link core, boolean isSecure) {

    static ConnectionLine of(ConnectionStatus status) {
        return new ConnectionLine(
                status.address(), status.isOwn(), status.received(), status.sent(), status.core(), status.isSecure());
    }

    /** Converts this connection to the type that replaces it. */
    public ConnectionStatus toStatus() {
        return new ConnectionStatus(address, isOwn, received, sent, core, isSecure);
    }

    /** Returns the abbreviation of the last completed operation, or NA if there is none. */
    public String lastOperation() {
        return toStatus().lastOperation();
    }
}

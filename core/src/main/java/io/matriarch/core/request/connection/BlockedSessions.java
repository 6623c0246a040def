package io.matriarch.core.request.connection;

import io.matriarch.core.request.BlockedSession.Contact;
import io.matriarch.wire.text.Hex;
import java.util.HashMap;
import java.util.Map;

/** The sessions that a test has cut off from this server, so that their clients are silent, as they are before a real expiry. */
public final class BlockedSessions {
    private final ClientSessions sessions;
    private final ClientConnections connections;
    private final Map<Long, Contact> blocked = new HashMap<>();

    public BlockedSessions(ClientSessions sessions, ClientConnections connections) {
        this.sessions = sessions;
        this.connections = connections;
    }

    /** Closes the session's connection, and refuses its further connections until it ends. May be repeated. */
    public void block(long sessionId) {
        blocked.keySet().removeIf(id -> !sessions.isKnown(id));
        blocked.putIfAbsent(sessionId, Contact.NONE);
        ClientConnection link = connections.of(sessionId);
        if (link != null) {
            close(link, Contact.DISCONNECTED);
        }
    }

    /** Closes {@code link} if it resumes a blocked session, and returns whether it did. The client is not told of an expiry. */
    boolean refuses(ClientConnection link) {
        boolean isBlocked = blocked.containsKey(link.sessionId()) && sessions.isKnown(link.sessionId());
        if (isBlocked) {
            close(link, Contact.RETURNED);
        }
        return isBlocked;
    }

    private void close(ClientConnection link, Contact contact) {
        blocked.put(link.sessionId(), contact);
        connections.close(link, "a test blocked session " + Hex.of(link.sessionId()));
    }

    public Contact contact(long sessionId) {
        return blocked.getOrDefault(sessionId, Contact.NONE);
    }
}

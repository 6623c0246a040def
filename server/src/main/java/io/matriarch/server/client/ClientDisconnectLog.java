package io.matriarch.server.client;

import io.matriarch.server.link.Outbox;
import io.matriarch.server.link.RemoteAddress;

/** Logs warnings about clients that are disconnected for misbehavior. Core thread only. */
final class ClientDisconnectLog {
    private final ClientPort port;

    ClientDisconnectLog(ClientPort port) {
        this.port = port;
    }

    /** Warns that {@code client} is disconnected because it does not read its responses. Returns the reason without {@code more}. */
    String unread(ClientLink client, long stalledMillis, int timeoutMillis, Outbox outbox, String more) {
        String why = "has read nothing for " + stalledMillis + " ms (session timeout " + timeoutMillis + " ms), and "
                + outbox.backlogBytes() + " bytes are queued for it";
        port.warn(ClientWarnings.Kind.NOT_READING, who(client) + " " + why + "; closing its connection" + more);
        return why;
    }

    /** Warns that {@code client} is disconnected because it sent an invalid frame length. Returns the reason. */
    String badLength(ClientLink client, int length) {
        if (length > 0) {
            port.warn(
                    ClientWarnings.Kind.TOO_LARGE,
                    who(client) + " sent a request of " + length + " bytes, but jute.maxbuffer allows "
                            + port.maxFrameBytes() + "; closing its connection. Send smaller requests, or raise"
                            + " -Djute.maxbuffer on every server and client");
        }
        return "sent a frame of " + length + " bytes; the limit is jute.maxbuffer=" + port.maxFrameBytes();
    }

    private static String who(ClientLink client) {
        String address = RemoteAddress.of(client.conduit.remoteAddress());
        return client.sessionId == 0
                ? "a client at " + address
                : "session 0x" + Long.toHexString(client.sessionId) + " at " + address;
    }
}

package io.matriarch.server.client;

import io.matriarch.server.link.Outbox;
import io.matriarch.server.link.RemoteAddress;

/** What operators are told of single clients that lose their connections by what they do. For the core thread only. */
final class ClientComplaints {
    private final ClientPort port;

    ClientComplaints(ClientPort port) {
        this.port = port;
    }

    /** {@code client} takes nothing of what waits for it, and is hung up on; answers why, without {@code more}. */
    String unread(ClientLink client, long stalledMillis, int timeoutMillis, Outbox outbox, String more) {
        String why = "has read nothing for " + stalledMillis + " ms (session timeout " + timeoutMillis + " ms), and "
                + outbox.backlogBytes() + " bytes are queued for it";
        port.warn(ClientWarnings.Kind.NOT_READING, who(client) + " " + why + "; closing its connection" + more);
        return why;
    }

    /** {@code client} announces a frame of {@code length} bytes, and is hung up on; answers why. */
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

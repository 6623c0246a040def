package io.matriarch.compat.session;

import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.client.RejectedException;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.util.List;

/** Describes the outcomes of handshakes and requests, so that those of two implementations can be compared. */
public final class Outcomes {
    private Outcomes() {}

    interface Handshake {
        RawSession run() throws IOException;
    }

    /** Returns "granted", "granted read-only", "expired" or "closed", and drops the connection. */
    static String handshake(Handshake handshake) throws IOException {
        try (RawSession session = handshake.run()) {
            return granted(session);
        } catch (RejectedException e) {
            return e.error() == ErrorCode.SESSION_EXPIRED ? "expired" : "closed";
        }
    }

    static String granted(RawSession session) {
        return session.granted().readOnly() ? "granted read-only" : "granted";
    }

    /** Sends the requests in one packet, and returns the xid and error code of each reply. */
    public static List<String> replies(RawSession session, Request... requests) throws IOException {
        return session.attemptAll(List.of(requests)).stream()
                .map(reply -> reply.xid() + " " + reply.err())
                .toList();
    }
}

package io.matriarch.bench.soak.endurance;

import io.matriarch.bench.soak.framework.Checks;
import io.matriarch.harness.client.RawSession;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Builds and sends the requests of a run. */
final class SessionRequests {
    static final int PERSISTENT = 0;
    static final int EPHEMERAL = 1;
    static final int EPHEMERAL_SEQUENTIAL = 3;

    private static final Set<Integer> INTERRUPTIONS =
            Set.of(ErrorCode.CONNECTION_LOSS, ErrorCode.SESSION_EXPIRED, ErrorCode.SESSION_MOVED);

    private SessionRequests() {}

    static Request create(String path, int flags, List<Acl> acl) {
        return new Request.Create(OpCode.CREATE, path, Bytes.utf8(path), acl, flags, Request.Create.NO_TTL);
    }

    /**
     * Sends requests that must succeed, in one packet.
     * @throws IOException if the connection or the session is lost, which a fault can cause
     * @throws IllegalStateException on any other error
     */
    static List<Reply> callAll(RawSession session, List<Request> requests) throws IOException {
        List<Reply> replies = session.attemptAll(requests);
        for (Reply reply : replies) {
            if (INTERRUPTIONS.contains(reply.err())) {
                throw new IOException("the session was interrupted with " + ErrorCode.name(reply.err()));
            }
        }
        for (int i = 0; i < replies.size(); i++) {
            int error = replies.get(i).err();
            Checks.require(error == ErrorCode.OK, "%s failed with %s", requests.get(i), ErrorCode.name(error));
        }
        return replies;
    }
}

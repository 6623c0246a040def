package io.matriarch.compat.advisories;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.WatchEvent;
import java.io.IOException;
import java.net.SocketException;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.jspecify.annotations.Nullable;

/** A session that sends any request, including those that client libraries do not offer, and collects its watch events. */
final class WireSession implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 30_000;

    private final RawConnection connection;
    private final List<String> eventPaths = new ArrayList<>();

    WireSession(ServerProcess server) throws IOException {
        connection = new RawConnection(server.clientAddress(), TIMEOUT_MILLIS);
        connection.openSession(TIMEOUT_MILLIS);
    }

    /** Opens a session with the digest identity of {@code user}. */
    static WireSession of(ServerProcess server, String user) throws IOException {
        WireSession session = new WireSession(server);
        session.require(new Request.Auth(0, "digest", Bytes.utf8(credentialsOf(user))));
        return session;
    }

    static String credentialsOf(String user) {
        return user + ":secret";
    }

    /** Returns an ACL entry for the digest identity of {@code user}. */
    static Acl grant(int permissions, String user) throws NoSuchAlgorithmException {
        return new Acl(permissions, new Id("digest", DigestAuthenticationProvider.generateDigest(credentialsOf(user))));
    }

    static Request create(String path, List<Acl> acl) {
        return create(path, Bytes.utf8(""), acl);
    }

    static Request create(String path, @Nullable Bytes data, List<Acl> acl) {
        return new Request.Create(OpCode.CREATE, path, data, acl, 0, Request.Create.NO_TTL);
    }

    static Request setData(String path, String data) {
        return new Request.SetData(path, Bytes.utf8(data), -1);
    }

    /** Sends a request that must succeed. */
    Reply require(Request request) throws IOException {
        Reply reply = send(request);
        if (reply.err() != ErrorCode.OK) {
            throw new IOException(OpCode.name(request.opcode()) + " failed with " + ErrorCode.name(reply.err()));
        }
        return reply;
    }

    Reply send(Request request) throws IOException {
        return pipeline(List.of(request)).get(0);
    }

    /** Sends all requests before it reads a reply. A closed connection is reported as ConnectionLoss. */
    List<Reply> pipeline(List<Request> requests) throws IOException {
        try {
            for (Request request : requests) {
                connection.enqueue(request);
            }
            connection.flush();
        } catch (SocketException closed) {
            return Collections.nCopies(requests.size(), connectionLoss());
        }
        List<Reply> replies = new ArrayList<>();
        for (Request request : requests) {
            replies.add(receive(request.opcode()));
        }
        return replies;
    }

    /** Returns the paths of the events for all changes so far. A server sends an event before any later reply. */
    List<String> eventPaths() throws IOException {
        require(new Request.Sync("/"));
        return List.copyOf(eventPaths);
    }

    private Reply receive(int opcode) throws IOException {
        for (byte[] frame = connection.receive(); frame != null; frame = connection.receive()) {
            Reply reply = Reply.decode(opcode, Bytes.wrap(frame));
            if (!(reply.body() instanceof WatchEvent event)) {
                return reply;
            }
            eventPaths.add(event.path());
        }
        return connectionLoss();
    }

    private static Reply connectionLoss() {
        return Reply.failed(0, 0, ErrorCode.CONNECTION_LOSS);
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}

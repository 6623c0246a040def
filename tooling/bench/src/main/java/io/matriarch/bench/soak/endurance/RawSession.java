package io.matriarch.bench.soak.endurance;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** A session without threads, pings or retries. Closing the object only drops the connection. Not thread-safe. */
final class RawSession implements AutoCloseable {
    static final int PERSISTENT = 0;
    static final int EPHEMERAL = 1;
    static final int EPHEMERAL_SEQUENTIAL = 3;

    private static final int EVENT_XID = -1;
    private static final int AUTH_XID = -4;
    private static final int CONNECTION_LOSS = -4;
    private static final int SESSION_EXPIRED = -112;
    private static final int SESSION_MOVED = -118;

    record Reply(int xid, long zxid, int error, JuteReader body) {}

    private final RawConnection connection;
    private final ConnectResponse session;
    private int nextXid = 1;
    private long lastZxid;
    private int events;

    private RawSession(RawConnection connection, ConnectResponse session) {
        this.connection = connection;
        this.session = session;
    }

    static RawSession open(Socket socket, int timeoutMillis) throws IOException {
        return connect(
                socket,
                new ConnectRequest(
                        0, 0, timeoutMillis, 0, Bytes.wrap(new byte[ConnectResponse.PASSWORD_BYTES]), true, false));
    }

    /** Continues this session on another connection. */
    RawSession resumeOn(Socket socket) throws IOException {
        // A server that is behind the client's last zxid would close the connection.
        return connect(
                socket,
                new ConnectRequest(0, 0, session.timeoutMillis(), session.sessionId(), session.passwd(), true, false));
    }

    private static RawSession connect(Socket socket, ConnectRequest request) throws IOException {
        try {
            RawConnection connection = new RawConnection(socket);
            ConnectResponse response = connection.connect(request);
            if (response == null || response.timeoutMillis() <= 0) {
                throw new IOException("the server refused the session");
            }
            return new RawSession(connection, response);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    static Request create(String path, int flags, List<Acl> acl) {
        return new Request.Create(OpCode.CREATE, path, Bytes.utf8(path), acl, flags, Request.Create.NO_TTL);
    }

    void setNextXid(int xid) {
        nextXid = xid;
    }

    long lastZxid() {
        return lastZxid;
    }

    /** Returns the number of watch events so far. */
    int events() {
        return events;
    }

    /** Sends a request that must succeed. */
    Reply call(Request request) throws IOException {
        return callAll(List.of(request)).get(0);
    }

    /** Sends requests that must succeed, in one packet. */
    List<Reply> callAll(List<Request> requests) throws IOException {
        List<Reply> replies = tryAll(requests);
        for (int i = 0; i < replies.size(); i++) {
            Checks.require(replies.get(i).error == 0, "%s failed with error %d", requests.get(i), replies.get(i).error);
        }
        return replies;
    }

    /** @throws IOException if the connection or the session is lost */
    List<Reply> tryAll(List<Request> requests) throws IOException {
        int[] xids = new int[requests.size()];
        connection.sendRaw(out -> {
            for (int i = 0; i < xids.length; i++) {
                Request request = requests.get(i);
                xids[i] = request instanceof Request.Auth ? AUTH_XID : takeXid();
                Bytes frame = new ClientRequest(xids[i], request.opcode(), request.encode()).encode();
                out.writeInt(frame.length());
                out.write(frame.array(), frame.offset(), frame.length());
            }
        });
        List<Reply> replies = new ArrayList<>();
        for (int xid : xids) {
            Reply reply = nextReply();
            Checks.require(reply.xid == xid, "expected the reply to xid %d, but got the one to %d", xid, reply.xid);
            replies.add(reply);
        }
        return replies;
    }

    /** Wraps as in ZooKeeper's client, because negative xids have special meanings. */
    private int takeXid() {
        int xid = nextXid;
        nextXid = xid == Integer.MAX_VALUE ? 1 : xid + 1;
        return xid;
    }

    private Reply nextReply() throws IOException {
        while (true) {
            JuteReader in = new JuteReader(Bytes.wrap(connection.read()));
            Reply reply = new Reply(in.readInt(), in.readLong(), in.readInt(), in);
            if (reply.error == CONNECTION_LOSS || reply.error == SESSION_EXPIRED || reply.error == SESSION_MOVED) {
                throw new IOException("the session was interrupted with error " + reply.error);
            }
            if (reply.xid != EVENT_XID) {
                lastZxid = Math.max(lastZxid, reply.zxid);
                return reply;
            }
            events++;
        }
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}

package io.matriarch.admin.discovery;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.connection.SaslLogin;
import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.connection.TimedConnection;
import io.matriarch.admin.connection.TlsMismatchException;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A minimal read-only client session with one server. Requests can be pipelined, and responses arrive in order (CLIENT-4). Unlike a client
 * library, it exposes the zxid of each response.
 */
public final class ReadingSession implements Closeable {
    private static final int SESSION_TIMEOUT_MILLIS = 30_000;
    private static final int LAST_XID = -1;

    private final Address server;
    private final TimedConnection socket;
    private final int timeoutMillis;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final Deque<Integer> sentOpcodes = new ArrayDeque<>();
    private final long id;

    /** Why this session has no SASL identity although one is configured; otherwise empty. */
    private final String loginFailure;

    private int nextXid = 1;
    private boolean isResponsePending;

    /** Connects, opens a session (which creates a transaction) and authenticates with the credentials of {@code network}. */
    public static ReadingSession open(Address server, Network network) throws CannotVerifyException {
        ReadingSession session = new ReadingSession(server, network, "");
        SaslLogin login = new SaslLogin(network.access());
        try {
            if (login.isConfigured()) {
                login.run(server, session::exchange);
            }
            return session;
        } catch (IOException | MalformedException e) {
            // The JAAS file may be there only for the quorum port, and the server may not need a login.
            session.close();
            return new ReadingSession(server, network, reason(e));
        }
    }

    private ReadingSession(Address server, Network network, String loginFailure) throws CannotVerifyException {
        this.loginFailure = loginFailure;
        this.server = server;
        this.timeoutMillis = network.timeoutMillis();
        try {
            this.socket = network.connect(server);
        } catch (IOException e) {
            throw new CannotVerifyException("cannot connect to " + server + ": " + e.getMessage());
        }
        try {
            this.in = new DataInputStream(new BufferedInputStream(socket.input()));
            this.out = new DataOutputStream(new BufferedOutputStream(socket.output(), 1 << 16));
            write(new ConnectRequest(
                            0,
                            0,
                            SESSION_TIMEOUT_MILLIS,
                            0,
                            Bytes.wrap(new byte[ConnectResponse.PASSWORD_BYTES]),
                            true,
                            false)
                    .encode());
            out.flush();
            this.id = ConnectResponse.decode(readFrame()).sessionId();
            for (Credentials credentials : network.access().credentials()) {
                authenticate(credentials);
            }
        } catch (IOException | MalformedException e) {
            close();
            if (e instanceof SocketTimeoutException
                    || !(network.diagnosed(server, new IOException(e)) instanceof TlsMismatchException mismatch)) {
                throw new CannotVerifyException(server + " did not open a session (" + reason(e)
                        + "): it may not be serving clients, or " + FourLetterWord.CONNECTION_LIMIT);
            }
            throw new CannotVerifyException("cannot connect to " + server + ": " + mismatch.getMessage());
        }
    }

    void authenticate(Credentials credentials) throws IOException, CannotVerifyException {
        Request.Auth auth = new Request.Auth(0, credentials.scheme(), credentials.secret());
        write(new ClientRequest(Reply.XID_AUTH, auth.opcode(), auth.encode()).encode());
        out.flush();
        Reply reply = Reply.decode(OpCode.AUTH, readFrame());
        if (reply.err() != ErrorCode.OK) {
            throw new CannotVerifyException(server + " rejected the credentials for scheme " + auth.scheme() + ": "
                    + ErrorCode.name(reply.err()));
        }
    }

    private byte[] exchange(byte[] token) throws IOException {
        Request.Sasl sasl = new Request.Sasl(Bytes.wrap(token));
        write(new ClientRequest(nextXid++, sasl.opcode(), sasl.encode()).encode());
        out.flush();
        Reply reply = Reply.decode(sasl.opcode(), readFrame());
        if (reply.err() != ErrorCode.OK || !(reply.body() instanceof Response.SaslToken response)) {
            throw new IOException("the server rejected the credentials");
        }
        Bytes challenge = response.token();
        return challenge == null ? new byte[0] : challenge.toByteArray();
    }

    long id() {
        return id;
    }

    /** The low byte of the id of the server that created this session. It is the top byte of every session ID. */
    public int serverIdByte() {
        return (int) (id >>> 56);
    }

    public Address server() {
        return server;
    }

    /** Queues a request. */
    public void send(Request request) throws CannotVerifyException {
        try {
            write(new ClientRequest(nextXid++, request.opcode(), request.encode()).encode());
            sentOpcodes.addLast(request.opcode());
        } catch (IOException e) {
            throw lost(e);
        }
    }

    /** Returns the response to the oldest outstanding request. */
    public Reply receive() throws CannotVerifyException {
        try {
            out.flush();
            int opcode = sentOpcodes.removeFirst();
            Reply reply = Reply.decode(opcode, readFrame());
            while (reply.xid() == Reply.XID_WATCH || reply.xid() == Reply.XID_PING) {
                reply = Reply.decode(opcode, readFrame());
            }
            if (reply.err() == ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH) {
                throw new CannotVerifyException(server + " requires authentication"
                        + (loginFailure.isEmpty() ? "" : ", and the SASL login failed (" + loginFailure + ")")
                        + ": check --auth and --client-configuration");
            }
            return reply;
        } catch (IOException | MalformedException e) {
            throw lost(e);
        }
    }

    /** Sends one request and waits for its response. No other request may be outstanding. */
    public Reply call(Request request) throws CannotVerifyException {
        send(request);
        return receive();
    }

    /** Closes the session (which creates a transaction) if the server is still reachable. */
    @Override
    public void close() {
        try {
            if (out != null) {
                write(new ClientRequest(LAST_XID, OpCode.CLOSE_SESSION, Bytes.EMPTY).encode());
                out.flush();
                // Wait until the server has processed the request. The response is ignored.
                readFrame();
            }
        } catch (IOException | MalformedException e) {
            // The session will expire.
        }
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is being discarded anyway.
        }
    }

    private void write(Bytes frame) throws IOException {
        out.writeInt(frame.length());
        out.write(frame.array(), frame.offset(), frame.length());
    }

    private Bytes readFrame() throws IOException {
        // A response that has timed out keeps its deadline, so that closing the session does not wait again.
        if (!isResponsePending) {
            socket.readWithin(TimeLimit.after(timeoutMillis));
        }
        isResponsePending = true;
        int length = in.readInt();
        if (length < 0 || length > Network.MAX_LENGTH_BYTES) {
            throw new MalformedException(
                    "a response of " + length + " bytes exceeds the limit of " + Network.MAX_LENGTH_BYTES);
        }
        byte[] frame = in.readNBytes(length);
        if (frame.length < length) {
            throw new EOFException();
        }
        isResponsePending = false;
        return Bytes.wrap(frame);
    }

    private CannotVerifyException lost(Exception e) {
        return new CannotVerifyException(
                "lost the connection to " + server + " while reading from it (" + reason(e) + ")");
    }

    private static String reason(Exception e) {
        return e instanceof EOFException ? "it closed the connection" : String.valueOf(e.getMessage());
    }
}

package io.matriarch.bench.minority;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/** A session with one request in flight. An error code is reported as an {@link IOException}. */
final class WriterSession implements AutoCloseable {
    static final int TIMEOUT_MILLIS = 30_000;

    private static final int ERROR_AT = 12;
    private static final int MZXID_AT = Reply.HEADER_BYTES + Long.BYTES;
    private static final int VERSION_AT = Reply.HEADER_BYTES + 4 * Long.BYTES;

    private final RawConnection connection;

    /** The state of a znode after a write. */
    record Revision(long zxid, int version) {
        /** Returns whether this state can be the earlier one or a successor. A write that replaces a lost write repeats its version. */
        boolean includes(Revision earlier) {
            return equals(earlier) || (zxid > earlier.zxid && version > earlier.version);
        }
    }

    WriterSession(InetSocketAddress server) throws IOException {
        connection = new RawConnection(server, TIMEOUT_MILLIS);
        try {
            if (connection.openSession(TIMEOUT_MILLIS) == null) {
                throw new IOException("the server at " + server + " refused a session");
            }
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    void create(String path, Bytes data) throws IOException {
        call(new Request.Create(OpCode.CREATE, path, data, Acl.OPEN, 0, Request.Create.NO_TTL));
    }

    Revision write(String path, Bytes data) throws IOException {
        return revision(call(new Request.SetData(path, data, -1)));
    }

    /** Reads the znode after the server has caught up with the leader. */
    Revision read(String path) throws IOException {
        call(new Request.Sync(path));
        return revision(call(new Request.Exists(path, false)));
    }

    private static Revision revision(ByteBuffer response) {
        return new Revision(response.getLong(MZXID_AT), response.getInt(VERSION_AT));
    }

    private ByteBuffer call(Request request) throws IOException {
        connection.send(request);
        ByteBuffer response;
        do {
            response = ByteBuffer.wrap(connection.read());
        } while (response.getInt(0) == Reply.XID_PING); // a server may send these to a client that waits
        if (response.getInt(ERROR_AT) != ErrorCode.OK) {
            throw new IOException("a request failed with " + ErrorCode.name(response.getInt(ERROR_AT)));
        }
        return response;
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}

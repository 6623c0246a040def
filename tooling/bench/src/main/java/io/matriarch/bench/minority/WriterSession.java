package io.matriarch.bench.minority;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.harness.client.RawSession;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Stat;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.io.IOException;
import java.net.InetSocketAddress;

/** A session with one request in flight. An error code is reported as an {@link IOException}. */
final class WriterSession implements AutoCloseable {
    static final int TIMEOUT_MILLIS = 30_000;

    private final RawSession session;

    /** The state of a znode after a write. */
    record Revision(long zxid, int version) {
        /** Returns whether this state can be the earlier one or a successor. A write that replaces a lost write repeats its version. */
        boolean includes(Revision earlier) {
            return equals(earlier) || (zxid > earlier.zxid && version > earlier.version);
        }
    }

    WriterSession(InetSocketAddress server) throws IOException {
        session = RawSession.open(new RawConnection(server, TIMEOUT_MILLIS), TIMEOUT_MILLIS);
    }

    void create(String path, Bytes data) throws IOException {
        session.call(new Request.Create(OpCode.CREATE, path, data, Acl.OPEN, 0, Request.Create.NO_TTL));
    }

    Revision write(String path, Bytes data) throws IOException {
        return revision(new Request.SetData(path, data, -1));
    }

    /** Reads the znode after the server has caught up with the leader. */
    Revision read(String path) throws IOException {
        session.call(new Request.Sync(path));
        return revision(new Request.Exists(path, false));
    }

    private Revision revision(Request request) throws IOException {
        Stat stat = session.call(request, Response.StatOnly.class).stat();
        return new Revision(stat.mzxid(), stat.version());
    }

    @Override
    public void close() throws IOException {
        session.close();
    }
}

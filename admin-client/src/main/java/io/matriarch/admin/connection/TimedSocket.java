package io.matriarch.admin.connection;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/** A socket whose reads share a deadline, including those of a TLS socket above it. A read timeout alone restarts with each byte. */
final class TimedSocket extends Socket {
    private final long firstMillis;
    private @Nullable TimeLimit limit;

    /** The first deadline starts with the first read, so that the time to load key stores is not blamed on the server. */
    TimedSocket(long firstMillis) {
        this.firstMillis = firstMillis;
    }

    void readWithin(TimeLimit next) {
        limit = next;
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read() throws IOException {
                applyLimit();
                return super.read();
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                applyLimit();
                return super.read(into, offset, length);
            }
        };
    }

    /** Bytes that have already arrived can still be read after the deadline, because this process may have been the slow one. */
    private void applyLimit() throws IOException {
        if (limit == null) {
            limit = TimeLimit.after(firstMillis);
        }
        setSoTimeout(limit.socketTimeoutMillis());
    }
}

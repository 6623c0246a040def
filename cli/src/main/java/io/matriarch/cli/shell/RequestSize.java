package io.matriarch.cli.shell;

import io.matriarch.admin.connection.BufferLimit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException;

/** Checks a request's size before it is sent. A server closes the connection without a response if a request is too large. */
final class RequestSize {
    private static final int HEADER_BYTES = 8;

    private RequestSize() {}

    /** A request to the server. */
    interface Write<T> {
        T send() throws KeeperException, InterruptedException;
    }

    /** Rejects a request that exceeds this shell's {@code jute.maxbuffer}. */
    static void check(BufferLimit limit, String path, Record request) throws ShellException {
        String refusal = limit.refusal(HEADER_BYTES + lengthOf(request));
        if (refusal != null) {
            throw ShellException.failed("TOO_LARGE", path + ": " + refusal);
        }
    }

    /** Runs {@code write}, which sends {@code request}, unless it exceeds the limit of this shell. Also reports the limit of the server. */
    static <T> T send(BufferLimit limit, String path, Record request, Write<T> write)
            throws ShellException, KeeperException, InterruptedException {
        check(limit, path, request);
        try {
            return write.send();
        } catch (KeeperException.ConnectionLossException e) {
            String size = limit.explainLostWrite(HEADER_BYTES + lengthOf(request));
            if (size == null) {
                throw e;
            }
            throw ShellException.failed(
                    e.code().name(), ErrorMessages.of(e, path).text() + "; " + size);
        }
    }

    private static int lengthOf(Record request) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            request.serialize(BinaryOutputArchive.getArchive(bytes), "request");
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return bytes.size();
    }
}

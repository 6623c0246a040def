package io.matriarch.cli.shell;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;

/** Checks a request's size before it is sent. A server closes the connection without a response if a request is too large. */
final class RequestSize {
    private static final int HEADER_BYTES = 8;

    private RequestSize() {}

    /** Rejects a request that exceeds this shell's {@code jute.maxbuffer}. */
    static void check(ZKClientConfig config, String path, Record request) throws ShellException {
        int limit = limitOf(config);
        int length = HEADER_BYTES + lengthOf(request);
        if (length > limit) {
            throw ShellException.failed(
                    "TOO_LARGE",
                    path + ": the request has " + length + " bytes, and jute.maxbuffer allows " + limit
                            + "; write less, or raise -Djute.maxbuffer on every server and client"
                            + " (for this shell, in JVMFLAGS)");
        }
    }

    static int limitOf(ZKClientConfig config) {
        return config.getInt(ZKConfig.JUTE_MAXBUFFER, ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT);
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

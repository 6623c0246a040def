package io.matriarch.admin.znode;

import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.znode.ZnodeCommandException.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.jspecify.annotations.Nullable;

/** Checks a request's size before it is sent. A server closes the connection without a response if a request is too large. */
public final class RequestSize {
    private static final int HEADER_BYTES = 8;

    private RequestSize() {}

    /** Rejects a request that exceeds this client's {@code jute.maxbuffer}. */
    public static void check(BufferLimit limit, String path, Record request) throws ZnodeCommandException {
        String refusal = limit.refusal(HEADER_BYTES + lengthOf(request));
        if (refusal != null) {
            throw new ZnodeCommandException(Kind.TOO_LARGE, path + ": " + refusal);
        }
    }

    /** Returns how a server's limit explains that {@code request} lost the connection; null if it does not. */
    public static @Nullable String explainLoss(BufferLimit limit, Record request) {
        return limit.explainLostWrite(HEADER_BYTES + lengthOf(request));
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

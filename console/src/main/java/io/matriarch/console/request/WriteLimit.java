package io.matriarch.console.request;

import io.matriarch.admin.report.Outcome;
import io.matriarch.server.config.ServerConfig;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException;

/**
 * Applies {@code jute.maxbuffer} to writes. A server responds to a larger request by closing the connection, which the caller cannot
 * distinguish from an outage.
 *
 * @param maxBytes the size of the largest request that a server accepts
 * @param isKnown false if {@code maxBytes} is only the default, because the console runs outside the servers
 */
public record WriteLimit(int maxBytes, boolean isKnown) {
    /** The limit on bodies when the servers' setting is unknown. It has room for the default setting and the overhead of JSON. */
    private static final int DEFAULT_BODY_BYTES = 4 << 20;

    private static final int JSON_OVERHEAD_FACTOR = 4;
    private static final int REQUEST_HEADER_BYTES = 8;

    /** A write to the servers. */
    public interface Write<T> {
        T send() throws KeeperException, InterruptedException;
    }

    /** Returns the limit for a console outside the servers: its own {@code -Djute.maxbuffer}, if that is set. */
    public static WriteLimit ofThisProcess() {
        Integer configured = Integer.getInteger("jute.maxbuffer");
        return new WriteLimit(
                configured == null ? ServerConfig.DEFAULT_JUTE_MAX_BUFFER : configured, configured != null);
    }

    /** Returns the size of the largest HTTP body that is worth reading. */
    public int maxBodyBytes(boolean isJson) {
        if (isJson) {
            return (int) Math.min(
                    Integer.MAX_VALUE - 8, Math.max(DEFAULT_BODY_BYTES, (long) JSON_OVERHEAD_FACTOR * maxBytes));
        }
        return isKnown ? maxBytes : DEFAULT_BODY_BYTES;
    }

    /** Runs {@code write}, which sends {@code request}, or rejects it with 413. An error carries the write's outcome. */
    public <T> T send(String path, Record request, Write<T> write) throws ApiException, InterruptedException {
        int sizeBytes = sizeOf(request);
        if (sizeBytes > maxBytes && isKnown) {
            throw tooLarge("The write takes " + sizeBytes + " bytes");
        }
        try {
            return write.send();
        } catch (KeeperException e) {
            if (e.code() == KeeperException.Code.CONNECTIONLOSS && sizeBytes > maxBytes) {
                // The servers may have a higher limit, and the connection may have been lost for another reason.
                throw tooLarge("The server closed the connection after a write of " + sizeBytes + " bytes")
                        .with(Outcome.UNKNOWN);
            }
            throw ApiException.ofWrite(e, path);
        }
    }

    public ApiException tooLarge(String problem) {
        return new ApiException(
                413,
                "TOO_LARGE",
                problem + ", and jute.maxbuffer allows " + maxBytes + (isKnown ? "" : " by default")
                        + ". Write less at a time, or raise jute.maxbuffer on all servers and clients.");
    }

    private static int sizeOf(Record request) {
        DataOutputStream counter = new DataOutputStream(OutputStream.nullOutputStream());
        try {
            request.serialize(new BinaryOutputArchive(counter), "request");
        } catch (IOException e) {
            throw new UncheckedIOException("counting bytes cannot fail", e);
        }
        return REQUEST_HEADER_BYTES + counter.size();
    }
}

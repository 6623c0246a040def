package io.matriarch.wire.quorum;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import org.jspecify.annotations.Nullable;

/**
 * The data of a learner's REVALIDATE (ZAB-4, ZAB-12): sessionId long, timeout int.
 *
 * @param sessionId the session that a client wants to resume on the learner
 * @param timeoutMillis the newly negotiated timeout
 */
public record Revalidation(long sessionId, int timeoutMillis) {
    /**
     * Decodes the packet's data.
     *
     * @throws MalformedException if the data is missing or truncated
     */
    public static Revalidation decode(@Nullable Bytes data) {
        if (data == null) {
            throw new MalformedException("REVALIDATE without data");
        }
        JuteReader in = new JuteReader(data);
        long sessionId = in.readLong();
        return new Revalidation(sessionId, in.readInt());
    }

    /** The packet's data: 12 bytes. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter(16);
        out.writeLong(sessionId);
        out.writeInt(timeoutMillis);
        return out.toBytes();
    }
}

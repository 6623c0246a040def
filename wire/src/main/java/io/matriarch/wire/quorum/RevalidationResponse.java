package io.matriarch.wire.quorum;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import org.jspecify.annotations.Nullable;

/**
 * The data of the leader's REVALIDATE (ZAB-4, ZAB-12): sessionId long, valid boolean.
 *
 * @param sessionId the session in the request
 * @param valid whether the session is alive and now owned by the requesting learner
 */
public record RevalidationResponse(long sessionId, boolean valid) {
    /**
     * Decodes the packet's data.
     *
     * @throws MalformedException if the data is missing or truncated
     */
    public static RevalidationResponse decode(@Nullable Bytes data) {
        if (data == null) {
            throw new MalformedException("REVALIDATE without data");
        }
        JuteReader in = new JuteReader(data);
        long sessionId = in.readLong();
        return new RevalidationResponse(sessionId, in.readBoolean());
    }

    /** The packet's data: 9 bytes. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter(16);
        out.writeLong(sessionId);
        out.writeBoolean(valid);
        return out.toBytes();
    }
}

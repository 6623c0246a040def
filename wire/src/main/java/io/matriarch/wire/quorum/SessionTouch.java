package io.matriarch.wire.quorum;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a learner's PING response (ZAB-4, ZAB-12): sessionId long, timeout int.
 *
 * @param sessionId a session that was active since the last response
 * @param timeoutMillis the session timeout
 */
public record SessionTouch(long sessionId, int timeoutMillis) {
    /** Encoded length of one entry. */
    public static final int SIZE_BYTES = 12;

    /**
     * Decodes all entries of a PING response. Returns an empty list if there is no data.
     *
     * @throws MalformedException if the last entry is truncated
     */
    public static List<SessionTouch> decodeAll(@Nullable Bytes data) {
        if (data == null || data.isEmpty()) {
            return List.of();
        }
        if (data.length() % SIZE_BYTES != 0) {
            throw new MalformedException("invalid session list length in PING: " + data.length() + " bytes");
        }
        JuteReader in = new JuteReader(data);
        SessionTouch[] touches = new SessionTouch[data.length() / SIZE_BYTES];
        for (int i = 0; i < touches.length; i++) {
            long sessionId = in.readLong();
            touches[i] = new SessionTouch(sessionId, in.readInt());
        }
        return Collections.unmodifiableList(Arrays.asList(touches));
    }

    /** Encodes the data of a PING response. An empty list yields empty data, never null. */
    public static Bytes encodeAll(List<SessionTouch> touches) {
        JuteWriter out = new JuteWriter(touches.size() * SIZE_BYTES);
        for (SessionTouch touch : touches) {
            out.writeLong(touch.sessionId);
            out.writeInt(touch.timeoutMillis);
        }
        return out.toBytes();
    }
}

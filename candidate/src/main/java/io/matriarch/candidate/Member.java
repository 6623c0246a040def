package io.matriarch.candidate;

import io.matriarch.candidate.internal.znode.HexIds;
import java.util.Arrays;

/**
 * A candidate in an election or a member of a group.
 *
 * @param path the path of its znode
 * @param sequence the znode's sequence number; the lowest comes first
 * @param sessionId the session that owns the znode
 * @param czxid the zxid that created the znode, which is a leader's fencing token
 * @param createdMillis the creation time by the ensemble's clock, in milliseconds since 1970
 * @param content the data of the znode
 */
@SuppressWarnings("ArrayRecordComponent") // equals compares the content
public record Member(String path, long sequence, long sessionId, long czxid, long createdMillis, byte[] content) {
    /** Compares the path, the czxid and the bytes of the content. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Member that
                && path.equals(that.path)
                && czxid == that.czxid
                && Arrays.equals(content, that.content);
    }

    @Override
    public int hashCode() {
        return path.hashCode();
    }

    @Override
    public String toString() {
        return path + " of session " + HexIds.of(sessionId);
    }
}

package io.matriarch.backup.subtree;

import io.matriarch.candidate.internal.znode.QueuePosition;
import io.matriarch.server.history.ZnodeChange;
import io.matriarch.wire.Bytes;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Applies {@link QueuePosition} without copying or loading large data. */
public final class QueuePositions {
    private QueuePositions() {}

    public static boolean matches(String path, @Nullable Bytes data) {
        return data == null
                ? QueuePosition.matches(path, null)
                : mayMatch(path, data.length()) && QueuePosition.matches(path, data.toByteArray());
    }

    /** Returns whether the change only replaces one position with another. */
    public static boolean isAdvance(ZnodeChange change, @Nullable Bytes before) {
        return change.operation() == ZnodeChange.Operation.SET_DATA
                && matches(change.path(), before)
                && matches(change.path(), change.data());
    }

    static boolean matches(String path, SourceZnode saved) throws IOException {
        return mayMatch(path, saved.dataBytes()) && QueuePosition.matches(path, saved.data());
    }

    /** Returns whether the znode has data other than a position. */
    static boolean hasOtherData(String path, SourceZnode saved) throws IOException {
        return saved.dataBytes() > 0 && !matches(path, saved);
    }

    private static boolean mayMatch(String path, int dataBytes) {
        return dataBytes <= QueuePosition.MAX_BYTES && QueuePosition.matches(path, null);
    }
}

package io.matriarch.server.history;

import io.matriarch.wire.Zxid;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One page of a subtree's history, which is read backward in time.
 *
 * @param changes the changes that the reader may see, newest first, without their data
 * @param older the newest zxid of the next page; null if the history starts here
 * @param gaps the zxids, newest first, up to which some changes in this page's range are unknown
 * @param clients the session record's entries for the sessions in {@code changes}; null if the reader may not see them
 */
public record HistoryPage(
        List<ZnodeChange> changes,
        @Nullable Zxid older,
        List<Zxid> gaps,
        @Nullable Map<Long, List<SessionClient>> clients) {
    public HistoryPage withClients(Map<Long, List<SessionClient>> entries) {
        return new HistoryPage(changes, older, gaps, entries);
    }
}

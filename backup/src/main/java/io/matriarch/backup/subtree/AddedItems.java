package io.matriarch.backup.subtree;

import io.matriarch.wire.ZnodePath;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.data.Stat;

/**
 * The numbered znodes that one request adds. After a lost reply, their absence does not show that the request failed, because a consumer
 * may have taken them. Only the sequence counters of their parents show that.
 */
final class AddedItems {
    private final LiveTree live;

    /** For each parent, the lowest value that its counter has after the request. */
    private final Map<String, Long> counters = new HashMap<>();

    /** Reads the counters. Call it before the request is sent. */
    AddedItems(LiveTree live, List<Change> request) throws IOException, InterruptedException {
        this.live = live;
        request.stream()
                .filter(Change::addsItem)
                .forEach(item -> counters.merge(ZnodePath.parentOrRoot(item.path()), 1L, Long::sum));
        // The counter of a parent that the request creates or replaces starts at 0.
        Set<String> existing = new HashSet<>(counters.keySet());
        request.forEach(change -> existing.remove(change.path()));
        if (!existing.isEmpty()) {
            live.stats(List.copyOf(existing))
                    .forEach((parent, stat) -> counters.merge(parent, LiveZnode.nextSequence(stat), Long::sum));
        }
    }

    /** Whether repeating the request could add an item twice. The session must be synced. */
    boolean mayBeAdded() throws IOException, InterruptedException {
        for (Map.Entry<String, Long> counter : counters.entrySet()) {
            LiveZnode parent = live.read(counter.getKey(), false);
            Stat stat = parent == null ? null : parent.stat();
            if (parent == null || (stat != null && LiveZnode.nextSequence(stat) < counter.getValue())) {
                return false;
            }
        }
        return !counters.isEmpty();
    }
}

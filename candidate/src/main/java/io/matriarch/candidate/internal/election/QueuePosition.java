package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.EndReason;
import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.znode.Contenders;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A candidate's position in the queue, and the one znode that it watches. That is its own znode while it is first, and otherwise its
 * predecessor's, so a failure wakes only one candidate (CLIENT-20.1, step 3).
 */
final class QueuePosition {
    private final CampaignSettings settings;
    private final Outbox outbox;
    private final Tenure tenure;
    private @Nullable String watchedPath;

    /** Whether the read that watches {@link #watchedPath} waits for {@link CampaignEvent.WatchRequested}. */
    private boolean isWatchPutOff;

    /** When a waiting lock reads and watches its own znode. NEVER while another request is in flight, which the read would supersede. */
    private long readOwnAtNanos = Deadline.NEVER;

    QueuePosition(CampaignSettings settings, Outbox outbox, Tenure tenure) {
        this.settings = settings;
        this.outbox = outbox;
        this.tenure = tenure;
    }

    boolean isWatched(String path) {
        return path.equals(watchedPath);
    }

    /** The watched path, or null while the candidate is not in the queue or is finding its position. */
    @Nullable
    String watchedPath() {
        return watchedPath;
    }

    /** The watched path for messages, or "nothing". */
    String watched() {
        String path = watchedPath;
        return path == null ? "nothing" : path;
    }

    /** Ignores further changes to the watched znode. */
    void leave() {
        watchedPath = null;
        isWatchPutOff = false;
        readOwnAtNanos = Deadline.NEVER;
    }

    long readOwnAtNanos() {
        return readOwnAtNanos;
    }

    /** Puts off {@link #readOwn}. Leaving the position cancels it. */
    void readOwnAt(long nanos) {
        readOwnAtNanos = nanos;
    }

    /** Reads and watches the znode of a waiting candidate. */
    void readOwn(String path) {
        readOwnAtNanos = Deadline.NEVER;
        outbox.request(generation -> new CampaignEffect.ReadOwnNode(generation, path));
    }

    /** Sets the watch that a lock has put off. */
    void watchIfPutOff() {
        String path = watchedPath;
        if (path != null && isWatchPutOff) {
            isWatchPutOff = false;
            outbox.request(generation -> new CampaignEffect.ReadOwnNode(generation, path));
        }
    }

    /** Acts on a new list: waits for a predecessor, yields to a higher priority, or starts to lead. */
    void take(Contenders contenders, String name, long now, long sessionId, int timeoutMillis) {
        String predecessor = contenders.before(name, settings.blocks());
        String preferred = predecessor == null && settings.goal() == CampaignGoal.LEAD
                ? contenders.preferredTo(settings.priority())
                : null;
        if (predecessor != null) {
            waitFor(pathOf(predecessor));
            if (settings.goal() == CampaignGoal.LEAD && predecessor.equals(contenders.first())) {
                tenure.prepare(now, pathOf(name), timeoutMillis);
            }
        } else if (preferred != null && (tenure.lease() == null || settings.isPreemptible())) {
            tenure.end(EndReason.HANDED_OVER, "a candidate with a higher priority has joined");
            yieldTo(preferred, List.of(name));
        } else {
            String path = pathOf(name);
            watchedPath = path;
            boolean isNewLock = settings.goal() == CampaignGoal.LEAD_ONCE && tenure.lease() == null;
            boolean isGranted = tenure.grantOnCreation(path, now, sessionId, timeoutMillis);
            // Another read would only set the watch. Like the one for rivals, it is of no use to a short lock.
            isWatchPutOff = isNewLock && tenure.hasRead(path);
            if (isGranted) {
                return;
            }
            if (tenure.hasRead(path)) {
                // Done first, because this is the critical path of a failover.
                tenure.becomeEligible(now, sessionId, timeoutMillis);
            }
            if (!isWatchPutOff) {
                outbox.request(generation -> new CampaignEffect.ReadOwnNode(generation, path));
            }
            if (settings.goal() != CampaignGoal.MEMBERSHIP) {
                tenure.confirm(now, path, timeoutMillis);
            }
        }
    }

    /** Does not lead while the znode {@code path} exists. */
    void waitFor(String path) {
        tenure.end(EndReason.ZNODE_LOST, "another candidate is ahead of this one");
        watchedPath = path;
        outbox.request(generation -> new CampaignEffect.ReadPredecessor(generation, path));
        tenure.becomeIneligible();
    }

    /** Steps down so that {@code successor} leads next. Returns false, and does nothing, unless it is behind {@code name}. */
    boolean giveTo(Contenders contenders, String name, String successor) {
        if (!contenders.contains(successor)
                || contenders.allBefore(name).contains(successor)
                || successor.equals(name)) {
            return false;
        }
        tenure.end(EndReason.HANDED_OVER, "it stepped aside for " + successor);
        yieldTo(successor, contenders.allBefore(successor));
        return true;
    }

    private void yieldTo(String successor, List<String> names) {
        List<String> paths = names.stream().map(this::pathOf).toList();
        watchedPath = null;
        outbox.request(generation -> new CampaignEffect.Yield(generation, paths, pathOf(successor)));
    }

    private String pathOf(String name) {
        return settings.parent() + "/" + name;
    }
}

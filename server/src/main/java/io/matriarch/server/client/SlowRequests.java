package io.matriarch.server.client;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Queue;

/**
 * Takes request memory back from clients that send or read slowly, and keeps the sessions of waiting clients alive. A slow request is
 * parked while there is room. Only without room is its connection closed. Time is counted in scans, so that a pause of the server does not
 * count against a client. Core thread only.
 */
final class SlowRequests {
    static final int SCAN_MILLIS = 50;

    /** A request counts as stalled after this time below the rate that would complete it within the session timeout. */
    private static final int STALL_MILLIS = 1000;

    /** Each evicted sender shortens that time for senders, down to this limit, because more of its kind may be queued. */
    private static final int MIN_STALL_MILLIS = 100;

    private static final int RECOVERY_MILLIS_PER_SCAN = 5;

    /** The time that a client may occupy a lane for which others wait. */
    private static final int LANE_MILLIS = 500;

    private static final int LARGE_LANE_MILLIS = 5000;

    /** While slow senders hold memory, a fast sender passes them after this wait. They then have {@link #STALL_MILLIS} to finish. */
    private static final int PROMOTION_MILLIS = 250;

    private static final int REPORTED_WAIT_MILLIS = 2000;

    private final RequestMemory memory;
    private final Runnable scheduleScan;
    private final Map<RequestReader, Progress> watched = new LinkedHashMap<>();
    private int senderStallMillis = STALL_MILLIS;

    /** The observations of one connection since its last complete frame. */
    private final class Progress {
        final RequestReader reader;
        long frames;
        long markBytes;
        int slowMillis;
        int stalledMillis;
        int queuedMillis;

        /** The time until the next keep-alive. */
        int aliveMillis;

        Progress(RequestReader reader) {
            this.reader = reader;
        }

        /** Whether the memory that the connection holds is for a request that it has not finished sending. */
        boolean isSending() {
            return reader.incomplete() != null && (reader.account.hasSingleRequest() || !reader.account.isInLane());
        }

        boolean isSlowSender() {
            return isSending() && slowMillis >= LANE_MILLIS;
        }

        void update() {
            boolean isSameWait = reader.queued() != null && frames == reader.deliveredFrames();
            queuedMillis = isSameWait ? queuedMillis + SCAN_MILLIS : 0;
            RequestSize incomplete = isSending() ? reader.incomplete() : null;
            boolean isSlow = incomplete != null && !reader.connection.isPaused();
            if (isSlow ? frames != reader.deliveredFrames() : !reader.isOutputBlocked()) {
                frames = reader.deliveredFrames();
                slowMillis = 0;
                stalledMillis = 0;
                return;
            }
            slowMillis += SCAN_MILLIS;
            stalledMillis += SCAN_MILLIS;
            if (isSlowSender()) {
                reader.markSlow();
            }
            if (incomplete != null
                    && (reader.receivedBytes() - markBytes) * reader.connection.timeoutMillis() / senderStallMillis
                            >= incomplete.frameBytes()) {
                markBytes = reader.receivedBytes();
                stalledMillis = 0;
            }
        }

        void keepAlive() {
            aliveMillis = Math.max(0, aliveMillis - SCAN_MILLIS);
            if (aliveMillis == 0 && reader.account.isWaiting()) {
                aliveMillis = reader.connection.timeoutMillis() / 8;
                reader.connection.keepAlive();
            }
        }

        void park() {
            RequestSize incomplete = reader.incomplete();
            if (incomplete != null && isSending()) {
                reader.account.parkIncomplete(incomplete);
            } else {
                reader.account.parkOldest();
            }
        }

        boolean isStalled() {
            return stalledMillis >= (isSending() ? senderStallMillis : STALL_MILLIS);
        }

        boolean isOverdue() {
            RequestSize incomplete = reader.incomplete();
            boolean isLarge =
                    incomplete != null && isSending() && incomplete.frameBytes() > RequestMemory.MEDIUM_FRAME_BYTES;
            int largeMillis = reader.account.delaysPromotedRequest() ? STALL_MILLIS : LARGE_LANE_MILLIS;
            return isStalled() || slowMillis >= (isLarge ? largeMillis : LANE_MILLIS);
        }
    }

    /** {@code scheduleScan} requests one call of {@link #scan} after {@link #SCAN_MILLIS}. */
    SlowRequests(RequestMemory memory, Runnable scheduleScan) {
        this.memory = memory;
        this.scheduleScan = scheduleScan;
    }

    void watch(RequestReader reader) {
        watched.computeIfAbsent(reader, Progress::new);
        scheduleScan.run();
    }

    void scan() {
        watched.keySet().removeIf(reader -> !reader.needsScans());
        List<Progress> all = List.copyOf(watched.values());
        senderStallMillis =
                all.isEmpty() ? STALL_MILLIS : Math.min(STALL_MILLIS, senderStallMillis + RECOVERY_MILLIS_PER_SCAN);
        Queue<Progress> stalledParked = new ArrayDeque<>();
        boolean hasWaiting = false;
        for (Progress each : all) {
            each.update();
            each.keepAlive();
            hasWaiting |= each.reader.account.isWaiting();
            if (each.reader.account.isParked() && each.isStalled()) {
                stalledParked.add(each);
            }
        }
        attendToQueued(all);
        while (memory.parkingBytes() < 0 && !stalledParked.isEmpty()) {
            evict(stalledParked.remove());
        }
        for (Progress each : all) {
            if (hasWaiting && each.slowMillis > 0) {
                reclaim(each, stalledParked);
            }
            if (each.reader.account.isParked() && each.isOverdue() && memory.parkingBytes() < 0) {
                evict(each);
            }
        }
        memory.wake();
        all.forEach(each -> each.reader.account.retry());
        if (!all.isEmpty()) {
            scheduleScan.run();
        }
    }

    /** Lets fast senders pass slow ones, and reports long waits. */
    private void attendToQueued(List<Progress> all) {
        boolean hasSlowSenders = all.stream().anyMatch(Progress::isSlowSender);
        String holders = null;
        for (Progress each : all) {
            RequestSize request = each.reader.queued();
            if (request == null) {
                continue;
            }
            if (hasSlowSenders && each.queuedMillis >= PROMOTION_MILLIS && each.reader.connection.isFastSender()) {
                each.reader.account.promote();
            }
            if (each.queuedMillis == REPORTED_WAIT_MILLIS) {
                holders = holders == null ? describeHolders(all) : holders;
                each.reader.connection.reportDelay("its request of " + (request.frameBytes() >> 10)
                        + " KB has waited for memory for " + each.queuedMillis + " ms; " + holders);
            }
        }
    }

    private String describeHolders(List<Progress> all) {
        LongSummaryStatistics slow = all.stream()
                .filter(each -> each.slowMillis > 0 && each.reader.account.heldBytes() > 0)
                .mapToLong(each -> each.reader.account.heldBytes())
                .summaryStatistics();
        String cause = slow.getCount() == 0
                ? "the requests of other clients are still in progress"
                : slow.getCount() + " slow clients hold " + (slow.getSum() >> 10) + " KB";
        return cause + "; the limit for requests is " + (memory.limitBytes() >> 10) + " KB and grows with -Xmx";
    }

    private void reclaim(Progress slow, Queue<Progress> stalledParked) {
        slow.park();
        while (slow.reader.account.delaysOthers() && !stalledParked.isEmpty()) {
            evict(stalledParked.remove());
            slow.park();
        }
        if (slow.reader.account.delaysOthers() && slow.isOverdue()) {
            evict(slow);
        }
    }

    private void evict(Progress slow) {
        if (slow.reader.needsScans()) {
            if (slow.isSending() && slow.isStalled()) {
                senderStallMillis = Math.max(MIN_STALL_MILLIS, senderStallMillis * 3 / 4);
            }
            String problem = slow.isSending() ? "its request has been incomplete" : "it has not read its responses";
            slow.reader.connection.evict(problem + " for " + slow.slowMillis + " ms, and other clients need the "
                    + (slow.reader.account.heldBytes() >> 10)
                    + " KB of memory that it holds; the limit for requests is "
                    + (memory.limitBytes() >> 10) + " KB");
        }
    }
}

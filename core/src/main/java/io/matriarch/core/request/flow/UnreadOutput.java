package io.matriarch.core.request.flow;

import io.matriarch.core.port.Now;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the output that the host has and the client is not known to have read, and judges how fast the client reads. Output is
 * <i>awaited</i> once the host has been asked to report when it is read. At most one such notification is pending.
 */
public final class UnreadOutput {
    /** A client that takes longer to read its window is a slow reader. */
    static final int SLOW_MILLIS = 800;

    /** The host repeats its report of a stall within this time. */
    private static final int STALL_REPORT_MILLIS = 1200;

    // Sent since the last request for a notification.
    private long sentBytes;
    private long sentHeapBytes;
    private List<SharedBuffers.Pin> sentPins = List.of();

    // Sent before that request.
    private long awaitedBytes;
    private long awaitedHeapBytes;
    private List<SharedBuffers.Pin> awaitedPins = List.of();

    /** When a scan first saw the notification pending, or null if none has. */
    private @Nullable Now awaitedSince;

    /** When the host last reported that the client reads none of the awaited bytes, or null if it has not. */
    private @Nullable Now stalledAt;

    private boolean isSlowReader;

    void add(long sizeBytes, long heapBytes) {
        sentBytes += sizeBytes;
        sentHeapBytes += heapBytes;
    }

    /** Takes over the pins of a response until the client has read it. */
    void keep(List<SharedBuffers.Pin> pins) {
        if (!pins.isEmpty()) {
            sentPins = sentPins.isEmpty() ? new ArrayList<>() : sentPins;
            sentPins.addAll(pins);
        }
    }

    boolean needsNotification(long markBytes) {
        return sentBytes >= markBytes || !sentPins.isEmpty();
    }

    /** Records that a notification is requested for everything sent so far. Returns the heap use that starts to count. */
    long await() {
        awaitedBytes = sentBytes;
        awaitedHeapBytes = sentHeapBytes;
        awaitedPins = sentPins;
        sentBytes = 0;
        sentHeapBytes = 0;
        sentPins = List.of();
        return awaitedHeapBytes;
    }

    /** Whether a notification is pending. */
    public boolean isAwaited() {
        return awaitedBytes > 0;
    }

    /** Whether the client may get more while a notification is pending. */
    boolean hasRoom(long windowBytes) {
        return awaitedBytes + sentBytes < windowBytes && !isSlowReader;
    }

    /** Releases all pins. Returns the heap use that no longer counts. */
    long discard(SharedBuffers shared) {
        long heapBytes = taken(shared);
        shared.unpin(sentPins);
        sentPins = List.of();
        return heapBytes;
    }

    /** Handles the notification. Returns the heap use that no longer counts, which includes the output below the mark. */
    long taken(SharedBuffers shared) {
        if (!isAwaited()) {
            return 0;
        }
        shared.unpin(awaitedPins);
        awaitedPins = List.of();
        awaitedBytes = 0;
        awaitedSince = null;
        stalledAt = null;
        isSlowReader = false;
        return awaitedHeapBytes + sentHeapBytes;
    }

    /** This output's part of the shared buffers. */
    long shareBytes() {
        return SharedBuffers.shareBytes(sentPins) + SharedBuffers.shareBytes(awaitedPins);
    }

    // --- reading speed -------------------------------------------------------------------------------------------

    /** Starts to time the pending notification, and marks the client as a slow reader if it is late. */
    void scan(Now now) {
        if (isAwaited()) {
            awaitedSince = awaitedSince == null ? now : awaitedSince;
            isSlowReader = awaitedMillis(now) >= SLOW_MILLIS;
        }
    }

    /** Whether the client was late with its current window at the last scan. */
    public boolean isSlowReader() {
        return isSlowReader;
    }

    /** The time since a scan first saw the pending notification; 0 if none has. */
    public long awaitedMillis(Now now) {
        return awaitedSince == null ? 0 : now.millisSince(awaitedSince.nanos());
    }

    /** Handles the host's report that the client reads nothing. */
    public void stalled(Now now) {
        if (isAwaited()) {
            stalledAt = now;
        }
    }

    public boolean isStalled(Now now) {
        return stalledAt != null && now.millisSince(stalledAt.nanos()) < STALL_REPORT_MILLIS;
    }
}

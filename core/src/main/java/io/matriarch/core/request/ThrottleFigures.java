package io.matriarch.core.request;

/**
 * Throttling counters since the start or the last reset.
 *
 * @param pauses the number of times a connection was paused because of the total limit of outstanding requests
 * @param waits the number of writes that waited for other clients' writes
 * @param refused the number of requests rejected because they had waited too long
 * @param stale the number of waiting requests dropped because the client had disconnected or timed out
 * @param largeRefused the number of requests rejected by the limit for large requests
 */
public record ThrottleFigures(long pauses, long waits, long refused, long stale, long largeRefused) {
    public static final ThrottleFigures NONE = new ThrottleFigures(0, 0, 0, 0, 0);
}

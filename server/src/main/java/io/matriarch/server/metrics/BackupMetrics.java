package io.matriarch.server.metrics;

/** Metrics of the snapshot and restore commands: failures, rate-limited requests and restore time. */
public final class BackupMetrics {
    private final Counter snapshotErrors;
    private final Counter snapshotsTooSoon;
    private final Counter restoreErrors;
    private final Counter restoresTooSoon;
    private final Latency restoreTimes;

    public BackupMetrics(Metrics metrics) {
        snapshotErrors = metrics.counter("snapshot_error_count", "HTTP snapshot requests that failed");
        snapshotsTooSoon =
                metrics.counter("snapshot_rate_limited_count", "HTTP snapshot requests rejected by the rate limit");
        restoreErrors = metrics.counter("restore_error_count", "HTTP restore requests that failed");
        restoresTooSoon =
                metrics.counter("restore_rate_limited_count", "HTTP restore requests rejected by the rate limit");
        restoreTimes = metrics.latency(
                "restore_time", Detail.MEDIAN, "time from a restore request until the restored data is served, in ms");
    }

    public void failed(boolean isSnapshot) {
        (isSnapshot ? snapshotErrors : restoreErrors).increment();
    }

    public void restored(long tookNanos) {
        restoreTimes.addNanos(tookNanos);
    }

    public void rateLimited(boolean isSnapshot) {
        (isSnapshot ? snapshotsTooSoon : restoresTooSoon).increment();
    }
}

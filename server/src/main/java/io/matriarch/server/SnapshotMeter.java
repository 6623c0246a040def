package io.matriarch.server;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.metrics.Detail;
import io.matriarch.server.metrics.Latency;
import io.matriarch.server.metrics.Metrics;

/** Measures how long it takes to write a snapshot of the server's own tree, which runs concurrently with other work. */
final class SnapshotMeter implements TraceListener {
    private final Latency snapshots;
    private long begunNanos;

    SnapshotMeter(Metrics metrics) {
        snapshots = metrics.latency("snapshottime", Detail.MEDIAN, "time to write a snapshot, in ms");
    }

    @Override
    public void traced(TraceEvent event) {
        if (event instanceof TraceEvent.SnapshotTaken taken) {
            if (taken.isFinished()) {
                snapshots.addNanos(System.nanoTime() - begunNanos);
            } else {
                begunNanos = System.nanoTime();
            }
        }
    }
}

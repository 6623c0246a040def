package io.matriarch.server.metrics;

import io.matriarch.wire.client.WatchEvent;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Metrics of all client connections. Core thread only. */
public final class ClientMetrics {
    public final SecurityMeter security;
    public final OperationCounts operations;
    public final Latency reads;
    public final Latency writes;
    public final Keyed<Summary> readBytes;
    public final Tally receivedBytes;
    private final Tally responseBytes;
    private final Tally watchBytes;
    private final Map<Integer, Summary> watches;
    public final Counter handshakes;
    public final Counter returns;
    public final Counter refusals;
    public final Counter drops;
    public final Counter silent;
    private final Sizes responseSizes = new Sizes();
    /** The most recent watch event, whose recipients are still being counted; null once the count is recorded. */
    private @Nullable WatchEvent lastEvent;

    private long lastEventZxid;
    private int recipients;

    public ClientMetrics(Metrics metrics) {
        security = new SecurityMeter(metrics);
        operations = new OperationCounts(metrics);
        reads = metrics.latency("readlatency", Detail.TAIL, "latency of read requests, in ms");
        writes = metrics.latency("updatelatency", Detail.TAIL, "latency of write requests, in ms");
        readBytes = metrics.summaries(
                "read_per_namespace", Detail.MEDIAN, "bytes of path and response of reads, by top-level znode");
        receivedBytes = metrics.tally("bytes_received_count", "bytes received from clients");
        responseBytes = metrics.tally("response_bytes", "bytes of responses sent to clients");
        watchBytes = metrics.tally("watch_bytes", "bytes of watch events sent to clients");
        watches = Map.of(
                WatchEvent.NODE_CREATED, watches(metrics, "node_created_watch_count", "the creation of a znode"),
                WatchEvent.NODE_DELETED, watches(metrics, "node_deleted_watch_count", "the deletion of a znode"),
                WatchEvent.NODE_DATA_CHANGED, watches(metrics, "node_changed_watch_count", "a data change"),
                WatchEvent.NODE_CHILDREN_CHANGED,
                        watches(metrics, "node_children_watch_count", "a change of children"));
        handshakes = metrics.counter("connection_request_count", "connections that requested a session");
        returns = metrics.counter("connection_revalidate_count", "connections that requested to resume a session");
        refusals = metrics.counter("connection_rejected", "connections rejected by a connection limit or throttle");
        drops = metrics.counter("connection_drop_count", "connections that dropped without closing their session");
        silent = metrics.counter("sessionless_connections_expired", "connections closed because no handshake arrived");
        metrics.gauge("last_client_response_size", "size of the last response, in bytes", responseSizes::last);
        metrics.gauge("min_client_response_size", "size of the smallest response, in bytes", responseSizes::min);
        metrics.gauge("max_client_response_size", "size of the largest response, in bytes", responseSizes::max);
    }

    private static Summary watches(Metrics metrics, String name, String how) {
        return metrics.summary(name, Detail.MEDIAN, "watches triggered by " + how);
    }

    /** Records a sent watch event and its frame size. Events for the same change are sent consecutively. */
    public void watchEventSent(long zxid, WatchEvent event, int bytes) {
        watchBytes.add(bytes);
        if (zxid != lastEventZxid
                || lastEvent == null
                || event.type() != lastEvent.type()
                || !event.path().equals(lastEvent.path())) {
            recordWatchCount();
            lastEventZxid = zxid;
            lastEvent = event;
        }
        recipients++;
    }

    private void recordWatchCount() {
        Summary ofKind = lastEvent == null ? null : watches.get(lastEvent.type());
        if (ofKind != null) {
            ofKind.add(recipients);
        }
        lastEvent = null;
        recipients = 0;
    }

    /** Records a sent response and its frame size. */
    public void answered(int bytes) {
        if (lastEvent != null) {
            recordWatchCount();
        }
        responseBytes.add(bytes);
        responseSizes.add(bytes);
    }
}

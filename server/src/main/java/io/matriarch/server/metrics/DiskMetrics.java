package io.matriarch.server.metrics;

import io.matriarch.core.port.LogEntry;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.TxnHeader;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Metrics of the storage thread, under the names that ZooKeeper uses for its sync processor. Storage thread only. */
public final class DiskMetrics {
    private final Latency fsyncs;
    private final Latency queueing;
    private final Latency batchFsyncs;
    private final Latency queueingAndFsync;
    private final Latency writing;
    private final Summary batches;
    private final Tally writes;
    private final Keyed<Summary> writtenBytes;
    private final Counter expiries;
    private final BooleanSupplier leads;
    private final Sizes proposals = new Sizes();
    private final Counter fileLosses;
    private volatile boolean isAwaitingSnapshot;

    /**
     * Registers the metrics.
     *
     * @param leads whether this server is responsible for expiring sessions
     */
    public DiskMetrics(Metrics metrics, BooleanSupplier leads) {
        this.leads = leads;
        expiries = metrics.counter("stale_sessions_expired", "sessions that this server expired");
        fsyncs = metrics.latency("fsynctime", Detail.TAIL, "fsync latency of the transaction log, in ms");
        queueing = metrics.latency(
                "sync_processor_queue_time_ms", Detail.TAIL, "time that the oldest write of a batch was queued, in ms");
        batchFsyncs = metrics.latency(
                "sync_processor_queue_flush_time_ms", Detail.TAIL, "fsync latency of a batch of writes, in ms");
        queueingAndFsync = metrics.latency(
                "sync_processor_queue_and_flush_time_ms",
                Detail.TAIL,
                "time until the oldest write of a batch was durable, in ms");
        writing = metrics.latency(
                "sync_process_time", Detail.MEDIAN, "time to append a batch to the log before the fsync, in ms");
        batches = metrics.summary("sync_processor_batch_size", Detail.MEDIAN, "writes per fsync of the log");
        writes = metrics.tally("sync_processor_request_queued", "writes appended to the transaction log");
        writtenBytes = metrics.summaries(
                "write_per_namespace", Detail.MEDIAN, "bytes of path and data written, by top-level znode");
        fileLosses = metrics.counter(
                "matriarch_data_file_losses", "times that data files were removed or replaced while in use");
        metrics.gauge(
                "matriarch_data_files_missing",
                "1 while a lost data file has not been replaced by a new snapshot",
                () -> isAwaitingSnapshot ? 1 : 0);
    }

    public void filesLost() {
        fileLosses.increment();
    }

    public void setAwaitingSnapshot(boolean isAwaiting) {
        isAwaitingSnapshot = isAwaiting;
    }

    /** Returns the sizes of the logged transactions. */
    public Sizes proposals() {
        return proposals;
    }

    /** Records a transaction that was appended to the log. */
    public void appended(LogEntry entry) {
        writes.increment();
        Bytes txn = entry.payload();
        proposals.add(txn.length());
        if (txn.length() >= TxnHeader.SIZE_BYTES) {
            JuteReader in = new JuteReader(txn);
            TxnHeader header = TxnHeader.decode(in);
            written(header.type(), in);
            // Clients number their requests from 1. A cxid of 0 means that the leader closed the session itself.
            if (header.type() == OpCode.CLOSE_SESSION && header.cxid() == 0 && leads.getAsBoolean()) {
                expiries.increment();
            }
        }
    }

    private void written(int type, JuteReader body) {
        switch (type) {
            case OpCode.CREATE, OpCode.CREATE2, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL, OpCode.SET_DATA ->
                add(body.readString(), body.readBuffer());
            case OpCode.DELETE, OpCode.DELETE_CONTAINER -> add(body.readString(), null);
            case OpCode.MULTI -> {
                for (int parts = body.readInt(); parts > 0; parts--) {
                    int partType = body.readInt();
                    Bytes part = body.readBuffer();
                    if (part != null) {
                        written(partType, new JuteReader(part));
                    }
                }
            }
            default -> {
                // Session, ACL and error transactions write no data.
            }
        }
    }

    private void add(@Nullable String path, @Nullable Bytes data) {
        if (path == null || path.length() < 2) {
            return;
        }
        int end = path.indexOf('/', 1);
        String top = path.substring(1, end < 0 ? path.length() : end);
        writtenBytes.of(top).add(path.length() + (data == null ? 0 : data.length()));
    }

    /**
     * Records a batch that has become durable.
     *
     * @param count the number of transactions; 0 if the batch held only metadata, such as an epoch
     * @param submittedNanos when the oldest write was submitted to the storage thread
     * @param begunNanos when the storage thread started the batch
     * @param fsyncNanos when the fsync started
     * @param doneNanos when the fsync completed
     */
    public void fsyncCompleted(int count, long submittedNanos, long begunNanos, long fsyncNanos, long doneNanos) {
        fsyncs.addNanos(doneNanos - fsyncNanos);
        if (count == 0) {
            return;
        }
        batches.add(count);
        queueing.addNanos(begunNanos - submittedNanos);
        batchFsyncs.addNanos(doneNanos - fsyncNanos);
        writing.addNanos(fsyncNanos - begunNanos);
        queueingAndFsync.addNanos(doneNanos - submittedNanos);
    }
}

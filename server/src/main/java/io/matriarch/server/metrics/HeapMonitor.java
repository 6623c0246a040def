package io.matriarch.server.metrics;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.LiveHeapCheck;
import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.peer.Peer;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.tree.HeapLayout;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.link.Periodic;
import io.matriarch.wire.text.Sizes;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Gives the ledger the JVM's layout and its measured live heap, and warns while the ledger is too low. Event loop only. */
public final class HeapMonitor {
    /** Set by the launcher. In any other process, the heap may also hold an application or other servers. */
    private static final String OWNS_HEAP = "matriarch.ownsHeap";

    private static final long PERIOD_MILLIS = 500;

    private final boolean ownsHeap = Boolean.getBoolean(OWNS_HEAP);
    private final EventLoop loop;
    private final Consumer<TraceEvent> log;
    private long collections;
    private long correctionBytes;
    private volatile long liveBytes;

    /** Registers the metric and the warning. */
    public HeapMonitor(EventLoop loop, Metrics metrics, ServerWarnings warnings, Consumer<TraceEvent> log) {
        this.loop = loop;
        this.log = log;
        warnings.register(() -> correctionBytes == 0 ? List.of() : List.of(warning()));
        metrics.gauge(
                "matriarch_heap_live_bytes",
                "heap use of the JVM after its last full collection; 0 before the first",
                () -> liveBytes);
    }

    /** Starts monitoring. The management classes load slowly, so they load later and on another thread unless the tree is large. */
    @SuppressWarnings("FutureReturnValueIgnored") // the tasks end with the event loop
    public void start(Peer peer) {
        MemoryLimits limits = peer.inspection().memory();
        boolean isLarge = peer.tree().heapBytes() > limits.treeLimitBytes() / 2;
        limits.ledger().setLayout(isLarge ? JvmHeap.layout() : HeapLayout.STANDARD, peer::tree);
        LiveHeapCheck check = new LiveHeapCheck(limits);
        Runnable load = () -> {
            HeapLayout layout = JvmHeap.layout();
            JvmHeap heap = new JvmHeap();
            loop.execute(() -> limits.ledger().setLayout(layout, peer::tree));
            Periodic.run(loop, Duration.ofMillis(PERIOD_MILLIS), () -> measure(heap, check, limits.ledger()));
        };
        loop.schedule(
                () -> CompletableFuture.runAsync(load, BlockingWork.WRITER), PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void measure(JvmHeap heap, LiveHeapCheck check, HeapLedger ledger) {
        long before = collections;
        collections = heap.fullCollections();
        if (collections != before) {
            liveBytes = heap.liveBytes();
        }
        if (!ownsHeap) {
            return;
        }
        long nowMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        if (collections != before) {
            check.collected(liveBytes, nowMillis);
        }
        check.sampled(Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory(), nowMillis);
        boolean isNew = correctionBytes == 0 && ledger.correctionBytes() > 0;
        correctionBytes = ledger.correctionBytes();
        if (isNew) {
            log.accept(new TraceEvent.Warning(TraceEvent.Topic.STORAGE, warning()));
        }
    }

    private String warning() {
        return "The live heap is " + Sizes.memory(liveBytes) + ", at least " + Sizes.memory(correctionBytes)
                + " more than the server accounts for. Its memory limits are lower while that lasts."
                + " Check Java agents and plugins, or raise -Xmx.";
    }
}

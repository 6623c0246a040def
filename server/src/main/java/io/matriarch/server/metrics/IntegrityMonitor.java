package io.matriarch.server.metrics;

import io.matriarch.core.peer.IntegrityStatus;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.server.link.Periodic;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Publishes damage, digest disputes and foreign histories as metrics and as warnings for {@code ensemble status}. */
public final class IntegrityMonitor {
    private final Supplier<@Nullable PeerStatus> status;

    /** The state at the last refresh, for metrics readers on other threads. */
    private volatile @Nullable IntegrityStatus latest;

    private IntegrityMonitor(Supplier<@Nullable PeerStatus> status) {
        this.status = status;
    }

    /** Registers the metrics and warnings. {@code status} returns the core's status, and is called only on {@code loop}. */
    public static void register(
            Metrics metrics, ServerWarnings warnings, EventLoop loop, Supplier<@Nullable PeerStatus> status) {
        IntegrityMonitor monitor = new IntegrityMonitor(status);
        Periodic.run(loop, Duration.ofSeconds(1), monitor::refresh);
        warnings.register(monitor::refresh);
        metrics.gauge(
                "matriarch_awaiting_repair",
                "1 while this server's data is damaged or disputed and it does not vote",
                monitor::awaitingRepair);
        metrics.gauge(
                "matriarch_foreign_peers", "members whose data belongs to another ensemble", monitor::foreignPeers);
    }

    private List<String> refresh() {
        PeerStatus now = status.get();
        latest = now == null ? null : now.integrity();
        return now == null ? List.of() : now.integrity().warnings();
    }

    private int awaitingRepair() {
        IntegrityStatus now = latest;
        return now != null && (now.damage() != null || now.disputedZxid() != null) ? 1 : 0;
    }

    private int foreignPeers() {
        IntegrityStatus now = latest;
        return now == null ? 0 : now.foreignPeers().size();
    }
}

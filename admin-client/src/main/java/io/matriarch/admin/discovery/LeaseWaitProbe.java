package io.matriarch.admin.discovery;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.core.tree.LeaseWait;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds out, without a session, whether the servers accept no session because they wait for old leases after a restore. */
public final class LeaseWaitProbe {
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int SLOW_MILLIS = 500;

    private final Network network;
    private final List<Address> servers;

    /** Creates a probe without contacting a server. */
    public LeaseWaitProbe(Network network, List<Address> servers) {
        this.network =
                new Network(network.bindAddress(), Math.min(network.timeoutMillis(), TIMEOUT_MILLIS), network.access());
        this.servers = servers;
    }

    /** Returns a server's warning, with the length of the wait and the way to end it; null if no server reports a wait. */
    public @Nullable String find() {
        ServerQuery query = new ServerQuery(network);
        for (Address server : network.serversAt(servers)) {
            for (String warning : query.warnings(server)) {
                if (LeaseWait.isWarning(warning)) {
                    return warning;
                }
            }
        }
        return null;
    }

    /**
     * Passes the warning, if there is one, to {@code listener} on another thread. The caller cancels the result when it has its session, so
     * that healthy servers are not queried.
     */
    public CompletableFuture<Void> reportIfSlow(Consumer<String> listener) {
        Runnable report = () -> {
            String warning = find();
            if (warning != null) {
                listener.accept(warning);
            }
        };
        return CompletableFuture.runAsync(
                report, CompletableFuture.delayedExecutor(SLOW_MILLIS, TimeUnit.MILLISECONDS));
    }
}

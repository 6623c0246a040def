package io.matriarch.supervisor.sidecar;

import io.matriarch.admin.http.LocalUsers;
import io.netty.channel.Channel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Identifies the user behind each TCP connection, on a thread that renews no leases. A Unix socket relies on its file's permissions. */
final class CallerCheck implements AutoCloseable {
    private final LocalUsers users;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(new DefaultThreadFactory("sidecar-callers", true));

    CallerCheck(LocalUsers users) {
        this.users = users;
    }

    /** Passes the reason for a refusal, or null, to {@code next} on the channel's thread. The channel reads nothing until then. */
    void run(Channel channel, Consumer<@Nullable String> next) {
        if (!users.isRestricted() || !(channel.remoteAddress() instanceof InetSocketAddress caller)) {
            next.accept(null);
            return;
        }
        InetSocketAddress own = (InetSocketAddress) channel.localAddress();
        channel.config().setAutoRead(false);
        var _ = CompletableFuture.supplyAsync(() -> users.whyRefused(caller, own), thread)
                .whenCompleteAsync(
                        (refusal, failure) -> {
                            next.accept(failure == null ? refusal : "the caller cannot be identified: " + failure);
                            channel.config().setAutoRead(true);
                        },
                        channel.eventLoop());
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}

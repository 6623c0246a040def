package io.matriarch.server.internal.host;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Blocks a server's event loop to simulate SIGSTOP. May be used by any thread except the event loop. */
public final class EventLoopPauser {
    private final ServerHost host;
    /** Completed to resume the loop, with the first task that it then runs. Null while the loop is not paused. */
    private @Nullable CompletableFuture<Runnable> over;

    public EventLoopPauser(ServerHost host) {
        this.host = host;
    }

    /** Pauses the loop. Returns once it is paused or has stopped. */
    public synchronized void begin() {
        if (over != null) {
            return;
        }
        CompletableFuture<Runnable> ended = new CompletableFuture<>();
        CompletableFuture<Void> begun = new CompletableFuture<>();
        over = ended;
        host.post(() -> {
            begun.complete(null);
            ended.join().run();
        });
        CompletableFuture.anyOf(begun, host.halted()).join();
    }

    /** Resumes the loop, which runs {@code first} before anything else. Does nothing if the loop is not paused. */
    public synchronized void end(Runnable first) {
        if (over != null) {
            over.complete(first);
            over = null;
        }
    }
}

package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.Leadership;
import java.lang.System.Logger.Level;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The resources that are closed when one leadership ends. Thread-safe. */
public final class LeaseResources {
    /** The advice for work that does not stop. It names no method, because users of the starter and of {@code elect} read it too. */
    public static final String STUCK_ADVICE =
            "If the work does not stop, restart this process, and give its blocking I/O a timeout."
                    + " See \"Stopping the leader's work\" in the manual.";

    private final Set<Entry> open = new LinkedHashSet<>();

    /** Null until the leadership has ended. */
    private @Nullable Executor threads;

    private volatile CompletableFuture<Void> closed = CompletableFuture.completedFuture(null);

    private final class Entry implements Leadership.Registration, Runnable {
        private final AutoCloseable resource;

        Entry(AutoCloseable resource) {
            this.resource = resource;
        }

        @Override
        public void cancel() {
            synchronized (LeaseResources.this) {
                open.remove(this);
            }
        }

        @Override
        public void run() {
            try {
                resource.close();
            } catch (Throwable e) { // an Error in user code too
                System.getLogger("io.matriarch.candidate")
                        .log(Level.WARNING, "Cannot close a resource at the end of a leadership", e);
            }
        }
    }

    public Leadership.Registration add(AutoCloseable resource) {
        Entry entry = new Entry(resource);
        Executor closing;
        synchronized (this) {
            closing = threads;
            if (closing == null) {
                open.add(entry);
            }
        }
        if (closing != null) {
            closing.execute(entry);
        }
        return entry;
    }

    /** Closes all resources in parallel, and later ones as they are added. The result completes when the present ones are closed. */
    public CompletableFuture<Void> closeAll(Executor executor) {
        List<Entry> entries;
        synchronized (this) {
            threads = executor;
            entries = List.copyOf(open);
            open.clear();
        }
        if (entries.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        closed = CompletableFuture.allOf(entries.stream()
                .map(entry -> CompletableFuture.runAsync(entry, executor))
                .toArray(CompletableFuture<?>[]::new));
        return closed;
    }

    boolean isClosing() {
        return !closed.isDone();
    }
}

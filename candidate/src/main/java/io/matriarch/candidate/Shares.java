package io.matriarch.candidate;

import io.matriarch.candidate.internal.concurrent.KeepAlive;
import io.matriarch.candidate.internal.concurrent.ShutdownHook;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.share.ShareInstance;
import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BiConsumer;

/**
 * Distributes parts of some work, such as partitions, evenly across the instances of a service. Each part has its own election, with a lease
 * and a fencing token. When an instance joins or leaves, as few parts move as possible. One instance writes the plan that all follow; the
 * elections, not the plan, keep two instances from working on one part. Thread-safe.
 *
 * <p>Each part has one thread. Work that throws is restarted, and its part moves to another instance if it throws again. All instances
 * should pass the same list of parts. The delays and limits are in docs/reference/recipes.md.
 */
public final class Shares implements AutoCloseable {
    private final ShareInstance instance;

    /** The work for one part. */
    @FunctionalInterface
    public interface Work {
        /** Works on {@code part} until it is interrupted, which means that the part moves or the lease has ended. */
        void lead(String part, Leadership leadership) throws Exception;
    }

    private Shares(Builder builder, Work work) {
        instance = new ShareInstance(builder.session, builder.path, builder.parts, builder.overrun, work);
        KeepAlive.until(instance.whenClosed());
        if (builder.hasShutdownHook) {
            ShutdownHook.add(instance::close, instance.whenClosed());
        }
    }

    /** Returns the parts that this instance leads at this moment. */
    public Set<String> parts() {
        return instance.parts();
    }

    /** Interrupts the work and gives up all parts. Waits until the work has ended, at most a session timeout. */
    @Override
    public void close() {
        instance.close();
    }

    /** The options of {@link Shares}. */
    public static final class Builder {
        private final Session session;
        private final String path;
        private final SortedSet<String> parts;
        private final boolean hasShutdownHook;
        private BiConsumer<String, Leadership> overrun = (part, leadership) -> {};

        Builder(Session session, String path, Collection<String> names, boolean hasShutdownHook) {
            this.hasShutdownHook = hasShutdownHook;
            this.session = session;
            this.path = path;
            this.parts = ShareInstance.checkedParts(path, names);
        }

        /** Sets the callback for work that ignores its interrupt and blocks its part; see {@link CandidacyBuilder#overrun}. */
        public Builder overrun(BiConsumer<String, Leadership> callback) {
            overrun = Objects.requireNonNull(callback, "callback");
            return this;
        }

        /**
         * Starts to take part. The servers need not be reachable yet.
         *
         * @throws IllegalStateException if the session is closed
         */
        public Shares start(Work work) {
            return new Shares(this, Objects.requireNonNull(work, "work"));
        }
    }
}

package io.matriarch.console.ensemble;

import io.matriarch.console.request.ApiException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Caches an expensive value for a limited time. The value is loaded on demand, and concurrent callers share one load. */
final class CachedValue<T> {
    private final long maxAgeNanos;
    private final Callable<T> source;
    private @Nullable CompletableFuture<T> last;
    private long foundNanos;

    CachedValue(long maxAgeMillis, Callable<T> source) {
        this.maxAgeNanos = TimeUnit.MILLISECONDS.toNanos(maxAgeMillis);
        this.source = source;
    }

    /** Returns the cached value if it has not expired. Otherwise loads it, or waits for a load in progress. */
    T get() throws ApiException {
        CompletableFuture<T> mine = new CompletableFuture<>();
        CompletableFuture<T> found;
        synchronized (this) {
            CompletableFuture<T> known = last;
            boolean isGood = known != null
                    && (!known.isDone()
                            || (!known.isCompletedExceptionally() && System.nanoTime() - foundNanos < maxAgeNanos));
            found = known != null && isGood ? known : mine;
            last = found;
        }
        if (found == mine) {
            find(mine);
        }
        try {
            return found.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof ApiException refusal) {
                throw new ApiException(refusal.status(), refusal.code(), String.valueOf(refusal.getMessage()));
            }
            throw e;
        }
    }

    @SuppressWarnings("CatchingUnchecked") // every waiting caller must receive the failure
    private void find(CompletableFuture<T> mine) {
        try {
            T value = source.call();
            synchronized (this) {
                foundNanos = System.nanoTime();
            }
            mine.complete(value);
        } catch (Exception e) {
            mine.completeExceptionally(e);
        }
    }
}

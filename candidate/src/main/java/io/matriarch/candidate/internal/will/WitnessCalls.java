package io.matriarch.candidate.internal.will;

import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.Witness;
import io.matriarch.candidate.internal.concurrent.UserThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls a {@link Witness}, which may be application code, on another thread and with a timeout. Every failure becomes an IOException.
 *
 * <p>A call that times out is interrupted. Until it returns, only {@link #close} is allowed, so a witness that ignores interrupts cannot
 * accumulate threads. The calls must not overlap, except for {@link #cancel}.
 */
final class WitnessCalls {
    private final Executor threads;
    private final Duration timeout;

    /** The calls that have not returned. Guarded by this, like the other fields. */
    private int running;

    private boolean isCancelled;
    private @Nullable Call<?> cancellable;

    WitnessCalls(Executor threads, Duration timeout) {
        this.threads = threads;
        this.timeout = timeout;
    }

    /** Returns the witness that {@code opener} creates. A witness that arrives after the timeout is closed. */
    Witness open(Callable<? extends Witness> opener) throws IOException {
        return await(start(new Call<Witness>("the witness supplier", opener, this::close)));
    }

    /** Hands over the will, and returns the result of {@link Witness#whenGone}. */
    CompletableFuture<Void> take(Witness witness, LastWill will) throws IOException {
        Callable<CompletableFuture<Void>> take = () -> {
            witness.take(will);
            return witness.whenGone();
        };
        return await(start(new Call<>("the witness", take, late -> {})));
    }

    /** Closes the witness, also after {@link #cancel} or while another call hangs. */
    void close(Witness witness) {
        Callable<Witness> close = () -> {
            witness.close();
            return witness;
        };
        try {
            await(submit(new Call<>("Witness.close()", close, late -> {})));
        } catch (IOException e) {
            UserThreads.reportUncaught(e);
        }
    }

    /** Interrupts the current {@link #open} or {@link #take}, and rejects later ones. */
    void cancel() {
        Call<?> current;
        synchronized (this) {
            isCancelled = true;
            current = cancellable;
        }
        if (current != null) {
            current.abandon("was cancelled");
        }
    }

    private <T> Call<T> start(Call<T> call) throws IOException {
        synchronized (this) {
            if (isCancelled) {
                throw new IOException("the session is closed");
            }
            if (running > 0) {
                throw new IOException("an earlier call to the witness ignores its interrupt and has not returned");
            }
            cancellable = call;
        }
        return submit(call);
    }

    private <T> Call<T> submit(Call<T> call) {
        count(1);
        threads.execute(call);
        return call;
    }

    private synchronized void count(int change) {
        running += change;
    }

    private <T> T await(Call<T> call) throws IOException {
        while (true) {
            try {
                return call.result.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException | InterruptedException e) {
                // This completes the result, unless the call has just returned.
                call.abandon("did not return within " + timeout.toMillis() + " ms");
            } catch (ExecutionException e) {
                if (e.getCause() instanceof IOException reason) {
                    throw reason;
                }
                throw new IOException(call.name + " threw " + e.getCause(), e.getCause());
            }
        }
    }

    private final class Call<T> implements Runnable {
        private final String name;
        private final Callable<? extends @Nullable T> body;
        private final Consumer<T> discard;
        private final CompletableFuture<T> result = new CompletableFuture<>();

        /** The thread that is running the body. Guarded by this. */
        private @Nullable Thread thread;

        /** @param discard receives the return value if the call was abandoned */
        Call(String name, Callable<? extends @Nullable T> body, Consumer<T> discard) {
            this.name = name;
            this.body = body;
            this.discard = discard;
        }

        @Override
        public void run() {
            T value = null;
            Throwable failure = new IOException(name + " returned null");
            try {
                enter();
                value = body.call();
            } catch (Throwable e) { // Application code may also throw an Error.
                failure = e;
            }
            exit();
            if (value == null) {
                result.completeExceptionally(failure);
            } else if (!result.complete(value)) {
                discard.accept(value);
            }
        }

        private synchronized void enter() {
            thread = Thread.currentThread();
            if (result.isDone()) {
                thread.interrupt();
            }
        }

        private void exit() {
            synchronized (this) {
                thread = null;
                var _ = Thread.interrupted(); // The interrupt was meant for the body.
            }
            count(-1);
        }

        synchronized void abandon(String reason) {
            if (result.completeExceptionally(new IOException(name + " " + reason)) && thread != null) {
                thread.interrupt();
            }
        }
    }
}
